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

  <properties>
    <!-- The bench schedules the virtual threads of WebAssembly nodes itself, and calls ptrace. -->
    <tests.accessOptions>--add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED</tests.accessOptions>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <!-- Releases 1.65 and 1.66 report the whole page as crashed when LostWorkTest exhausts the memory of a frame. -->
        <version>1.64.0</version>
        <scope>test</scope>
        <exclusions>
          <!-- Contains Node.js for every platform. The tests use the one on the PATH. -->
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Core's test classes include ConciseFailures, which the tests of these modules load. -->
  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-core</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <profiles>
    <!-- `make site`. -->
    <profile>
      <id>site</id>
      <modules>
        <module>web</module>
      </modules>
    </profile>
  </profiles>
</project>
