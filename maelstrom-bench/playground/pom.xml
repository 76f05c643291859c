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

  <artifactId>maelstrom-playground</artifactId>
  <name>Maelstrom playground</name>
  <description>The page on which a player decides the fate of each message and node.</description>

  <properties>
    <!-- Many tests wait for a browser or a server. -->
    <tests.perCore>3</tests.perCore>
  </properties>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-reports</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-reports</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!--
        The playground describes each step with text from its lesson. The root folder is not declared as an
        ordinary resource folder, because Eclipse and VS Code then fail to import the project.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>lessons</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/glomers/bench/lessons</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../..</directory>
                  <includes>
                    <include>echo/README.md</include>
                    <include>unique-ids/README.md</include>
                    <include>broadcast/README.md</include>
                    <include>g-counter/README.md</include>
                    <include>kafka-log/README.md</include>
                    <include>kafka-log/raft.md</include>
                    <include>txn-rw-register/README.md</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The playground's tests run the solutions. A build without tests does not need them. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>echo</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>unique-ids</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>broadcast</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>broadcast</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>g-counter</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>kafka-log</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>glomers</groupId>
          <artifactId>txn-rw-register</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
