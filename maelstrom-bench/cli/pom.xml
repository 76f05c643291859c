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

  <artifactId>maelstrom-bench</artifactId>
  <name>Maelstrom bench</name>
  <description>A test bench that takes Maelstrom's own command line, on real or simulated time.</description>

  <properties>
    <program.mainClass>glomers.bench.cli.Main</program.mainClass>
    <!--
      A large nursery, which objects leave after two collections: a simulated run's history grows until the
      run ends, and would be copied each time; on large pages, where there are any: Linux alone has that
      option. Objects have short headers, so more of them fit into a core's caches. All cores collect, since
      all of them simulate. Less is put into one function than usual: a sweep of seconds has no time for the
      compiler's largest ones, and is no slower without them.
      For WebAssembly: functions that recurse as deep as in a process, and long ones compiled as well as
      short ones. The JDK keeps no list of threads, which would keep all nodes that ever waited.
    -->
    <program.jvmOptions>-XX:+UseParallelGC -XX:+UseCompactObjectHeaders -Xmx2g -Xmn600m -XX:MaxTenuringThreshold=2 -XX:-UseAdaptiveSizePolicy -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MetaspaceSize=128m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xss16m -XX:-DontCompileHugeMethods -XX:-ClipInlining -Djdk.trackAllThreads=false --add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</program.jvmOptions>
    <!-- Many wait for processes. -->
    <tests.perCore>3</tests.perCore>
    <program.training>none</program.training>
    <!-- No module depends on this one, and its jar includes a license that is unpacked only for packaging. -->
    <jar.phase>package</jar.phase>
    <skippedTests.phase>post-integration-test</skippedTests.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-simulation</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-runtimes</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-reports</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-playground</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-programs</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>4.7.7</version>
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
      <artifactId>maelstrom-reports</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-runtimes</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-programs</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-simulation</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>maelstrom-core</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>1.5.1</version>
      <scope>test</scope>
    </dependency>
    <!-- SigTest is used as a library, so it needs none of Maven's classes. -->
    <dependency>
      <groupId>jakarta.tck</groupId>
      <artifactId>sigtest-maven-plugin</artifactId>
      <version>2.6</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- ArchUnit prints a warning if it finds no logger. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.20</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/../target</directory>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <!-- ASM's licence has to come along, and stands in none of its jars but that of the sources: any version's will do. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>licence-of-asm</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.ow2.asm</groupId>
                  <artifactId>asm</artifactId>
                  <version>9.10.1</version>
                  <classifier>sources</classifier>
                  <includes>org/objectweb/asm/signature/package.html</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.MergeFileMapper>
                      <targetName>ASM-LICENSE.html</targetName>
                    </org.codehaus.plexus.components.io.filemappers.MergeFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>fat-jar</id>
            <configuration>
              <filters combine.children="append">
                <!-- Of the plots' WebJar the page takes one file and the licence. -->
                <filter>
                  <artifact>org.webjars.npm:chart.js</artifact>
                  <includes>
                    <include>**/chart.umd.min.js</include>
                    <include>**/LICENSE.md</include>
                  </includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Eclipse and VS Code cannot import a module whose build folder is outside the module. -->
    <profile>
      <id>m2e</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
      <build>
        <directory>${project.basedir}/target</directory>
      </build>
    </profile>
    <!--
      What the tests run: the real programs, and those that are broken on purpose. The real ones train the bench, too. Who
      builds without tests does without: the first verdict comes sooner, and later ones take a third of a second longer.
    -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <properties>
        <program.training>/dev/null</program.training>
        <program.training.arguments>suite src/main/packaging/training.txt --simulate --runs 4</program.training.arguments>
      </properties>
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
      <build>
        <plugins>
          <!-- Lists the tests that were skipped because a tool is missing. This module is tested last. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>list-skipped-tests</id>
                <phase>${skippedTests.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${maven.multiModuleProjectDirectory}/.ci/skipped-tests</argument>
                    <argument>${maven.build.timestamp}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>thorough</id>
      <properties>
        <skippedTests.phase>test</skippedTests.phase>
      </properties>
    </profile>
  </profiles>
</project>
