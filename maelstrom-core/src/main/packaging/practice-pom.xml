<?xml version="1.0" encoding="UTF-8"?>
<!-- Open this folder in your IDE. The link "glomers" adds the sources of maelstrom-core.
     After you add a dependency, run "mvn clean dependency:copy-dependencies" here, so that the checks find it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>glomers</groupId>
  <artifactId>practice</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>JACKSON_VERSION</version>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>.</sourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- Eclipse and VS Code reject Maven's other folders inside a source folder, unless they are excluded. -->
          <excludes>
            <exclude>src/</exclude>
            <exclude>target/</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
