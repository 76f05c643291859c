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

  <artifactId>maelstrom-store</artifactId>
  <name>Maelstrom store</name>
  <description>Writes and reads stored runs, in the bench's formats and in those of Maelstrom and Jepsen.</description>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-simulation</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.fressian</groupId>
      <artifactId>fressian</artifactId>
      <version>0.6.8</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-checkers</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-simulation</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
