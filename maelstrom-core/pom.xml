<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>glomers</groupId>
    <artifactId>gossip-glomers</artifactId>
    <version>1.0.0-SNAPSHOT</version>
  </parent>

  <artifactId>maelstrom-core</artifactId>
  <name>Maelstrom core</name>
  <description>The library for nodes: messages, the Node contract, the runtime, CRDTs and logs.</description>

  <dependencies>
    <!-- Generates codecs at compile time, in this module and in every module that depends on it. -->
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-codecs</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- JavaVersionCheck must run on the old JVMs that it rejects. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <excludes>
                <exclude>**/JavaVersionCheck.java</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>java-version-check</id>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release>11</release>
              <proc>none</proc>
              <useIncrementalCompilation>false</useIncrementalCompilation>
              <includes>
                <include>**/JavaVersionCheck.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The challenges' tests use this module's test fixtures, such as ForwardingContext. -->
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
