<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>glomers</groupId>
    <artifactId>maelstrom-bench-modules</artifactId>
    <version>1.0.0-SNAPSHOT</version>
  </parent>

  <artifactId>maelstrom-simulation</artifactId>
  <name>Maelstrom simulation</name>
  <description>A cluster on real or virtual time: network, faults, services, clients, workloads, nodes.</description>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-core</artifactId>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-checkers</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-checkers</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
      <version>2.22.0</version>
    </dependency>
    <!-- Whoever writes tests with it has it. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <version>${junit.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Histories and nodes for the tests of the other modules. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-jar</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
