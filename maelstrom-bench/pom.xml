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

  <artifactId>maelstrom-bench-modules</artifactId>
  <packaging>pom</packaging>
  <name>Maelstrom bench: its modules</name>

  <modules>
    <module>checkers</module>
    <module>simulation</module>
    <module>runtimes</module>
    <module>course</module>
    <module>store</module>
    <module>reports</module>
    <module>playground</module>
    <module>programs</module>
    <module>cli</module>
  </modules>

  <profiles>
    <!-- `make artifacts`: keeps the earlier coordinates of `runtimes` resolving. -->
    <profile>
      <id>release</id>
      <modules>
        <module>runtimes/relocation.xml</module>
      </modules>
    </profile>
    <!-- `make site`. -->
    <profile>
      <id>site</id>
      <modules>
        <module>web</module>
      </modules>
    </profile>
  </profiles>
</project>
