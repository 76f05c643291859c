<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" child.project.url.inherit.append.path="false"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>glomers</groupId>
  <artifactId>gossip-glomers</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Gossip Glomers</name>
  <description>Fly.io's distributed-systems challenges in Java, with a test bench of their own.</description>
  <url>https://github.com/${repository}</url>

  <!-- In published POMs, which `make artifacts` writes: there it is asked for. -->
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:https://github.com/${repository}.git</connection>
    <url>https://github.com/${repository}</url>
  </scm>

  <modules>
    <module>maelstrom-core/codecs</module>
    <module>maelstrom-core</module>
    <module>maelstrom-bench</module>
    <module>echo</module>
    <module>unique-ids</module>
    <module>broadcast</module>
    <module>g-counter</module>
    <module>kafka-log</module>
    <module>txn-rw-register</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <jackson.version>3.3.1</jackson.version>
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <playwright.version>1.64.0</playwright.version>
    <sigtest.version>2.6</sigtest.version>
    <archunit.version>1.5.1</archunit.version>
    <slf4j.version>2.0.20</slf4j.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <picocli.version>4.7.7</picocli.version>
    <fressian.version>0.6.8</fressian.version>
    <endive.version>1.0.0</endive.version>
    <wabt.version>1.7.5</wabt.version>
    <teavm.version>0.16.0</teavm.version>
    <commonmark.version>0.33.0</commonmark.version>
    <!-- Stands in PageWriter, too. -->
    <chart.js.version>4.5.1</chart.js.version>

    <!--
      How an executable jar is started, and trained for its ahead-of-time cache; see below. Many nodes
      share few cores, and a node has little to do: the quick compiler serves it better than the thorough
      one, whose work would be repeated in each of them just when the load begins.
    -->
    <program.jvmOptions>-XX:+UseSerialGC -Xms16m -Xmx256m -Xss512k -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining -Djdk.reflect.useNativeAccessorOnly=true</program.jvmOptions>
    <program.training>src/main/resources/META-INF/training.jsonl</program.training>
    <program.training.arguments/>

    <!--
      Tests are many short programs one after the other: a quick compiler, and memory that is rarely cleaned up. Large pages
      are Linux's alone. What is exported are the virtual threads' insides: each simulated WebAssembly node is one.
    -->
    <tests.jvmOptions>-XX:+UseSerialGC -Xmn256m -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Xshare:auto --add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED</tests.jvmOptions>
    <!-- With -Dtest=SomeTest, most modules have no matching class. The profile named-tests checks the name instead. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!--
      How many test classes run side by side, for each core. Two modules are tested at once, and more threads would only delay
      the JIT compiler. Modules whose tests wait for processes raise this number.
    -->
    <tests.perCore>0.5</tests.perCore>
    <!-- JUnit's tags of the tests to run, and of those to leave out; see the profiles. -->
    <groups/>
    <excludedGroups>thorough</excludedGroups>
    <!-- With how many seeds a test tries what has to hold with each; with all of its own if empty. -->
    <simulated.maxSeeds>1</simulated.maxSeeds>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>glomers</groupId>
        <artifactId>maelstrom-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>glomers</groupId>
        <artifactId>maelstrom-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>glomers</groupId>
        <artifactId>maelstrom-codecs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.fressian</groupId>
        <artifactId>fressian</artifactId>
        <version>${fressian.version}</version>
      </dependency>
      <dependency>
        <groupId>run.endive</groupId>
        <artifactId>runtime</artifactId>
        <version>${endive.version}</version>
      </dependency>
      <dependency>
        <groupId>run.endive</groupId>
        <artifactId>compiler</artifactId>
        <version>${endive.version}</version>
      </dependency>
      <dependency>
        <groupId>run.endive</groupId>
        <artifactId>wasi</artifactId>
        <version>${endive.version}</version>
      </dependency>
      <dependency>
        <groupId>com.dylibso.chicory</groupId>
        <artifactId>wabt</artifactId>
        <version>${wabt.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>chart.js</artifactId>
        <version>${chart.js.version}</version>
        <exclusions>
          <!-- Is in the bundle already. -->
          <exclusion>
            <groupId>org.webjars.npm</groupId>
            <artifactId>kurkle__color</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.junit.jupiter</groupId>
        <artifactId>junit-jupiter</artifactId>
        <version>${junit.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
        <scope>test</scope>
        <exclusions>
          <!-- Contains Node.js for every platform. The tests use the one on the PATH. -->
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Used as a library, so it needs none of Maven's classes. -->
      <dependency>
        <groupId>jakarta.tck</groupId>
        <artifactId>sigtest-maven-plugin</artifactId>
        <version>${sigtest.version}</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- ArchUnit asks for a logger, and complains on STDERR without one. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
        <scope>test</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module is tested the same way. -->
  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <!-- What is on the class path: core brings what writes the messages' codecs. -->
            <proc>full</proc>
            <compilerArgs>
              <!-- But for annotations that are none of a processor's business. -->
              <arg>-Xlint:all,-processing</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <argLine>${tests.jvmOptions} -Dsimulated.maxSeeds=${simulated.maxSeeds}</argLine>
            <!--
              Classes side by side, each one's tests one after the other: most of the real-time ones wait, and so
              those that take longest have an @Order and come first. No test has a time limit of its own, which a busy
              machine could exceed: one that takes half an hour hangs.
            -->
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.mode.default = same_thread
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                junit.jupiter.execution.parallel.config.strategy = dynamic
                junit.jupiter.execution.parallel.config.dynamic.factor = ${tests.perCore}
                junit.jupiter.execution.timeout.default = 30 m
                junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- Without tests, maven.test.skip, their jars are empty; but others ask for them. -->
            <skip>false</skip>
          </configuration>
        </plugin>
        <!--
          An executable program: a jar of all that it needs, with a shell script before it, and an
          ahead-of-time cache beside it. A module takes part by naming both plugins and its main class.
        -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>fat-jar</id>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <finalName>${project.artifactId}</finalName>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <artifactSet>
                  <excludes>
                    <!-- Was needed to compile. -->
                    <exclude>glomers:maelstrom-codecs</exclude>
                  </excludes>
                </artifactSet>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>META-INF/versions/*/module-info.class</exclude>
                      <exclude>module-info.class</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>${program.mainClass}</mainClass>
                    <manifestEntries>
                      <Multi-Release>true</Multi-Release>
                      <Launcher-Agent-Class>glomers.core.runtime.JavaVersionCheck</Launcher-Agent-Class>
                      <!-- For the bench, to say where a virtual thread runs: each node in another language is one. -->
                      <Add-Opens>java.base/java.lang</Add-Opens>
                      <!-- For the bench, which calls ptrace. -->
                      <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    </manifestEntries>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <!-- Several libraries have files of these names, and ask for them to come along. -->
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE</resource>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>executable</id>
              <phase>package</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <property name="jar" location="${project.build.directory}/${project.artifactId}.jar"/>
                  <property name="launcher" location="${maven.multiModuleProjectDirectory}/maelstrom-core/src/main/packaging"/>
                  <move file="${jar}" tofile="${jar}.body"/>
                  <echo file="${jar}.options" message="main_class='${program.mainClass}'${line.separator}jvm_options='${program.jvmOptions}'"/>
                  <concat destfile="${jar}" binary="true">
                    <fileset file="${launcher}/find-jdk.sh"/>
                    <fileset file="${jar}.options"/>
                    <fileset file="${launcher}/launch.sh"/>
                    <fileset file="${jar}.body"/>
                  </concat>
                  <delete file="${jar}.body"/>
                  <delete file="${jar}.options"/>
                  <chmod file="${jar}" perm="755"/>
                  <exec executable="sh" dir="${project.basedir}" failonerror="true">
                    <arg file="${launcher}/train.sh"/>
                    <arg file="${jar}"/>
                    <arg value="${program.training}"/>
                    <arg line="${program.training.arguments}"/>
                  </exec>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!--
          `make javadoc`. The first sentence says what comes back, and a parameter whose name says it all
          is not explained again: so every check but the one for missing tags.
        -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <detectJavaApiLink>false</detectJavaApiLink>
            <!-- The API, as maelstrom-bench/docs/api.md lists it. ReleasedApiTest prints this filter if the two differ. -->
            <sourceFileIncludes>
              <include>glomers/core/node/*.java</include>
              <include>glomers/core/message/*.java</include>
              <include>glomers/core/runtime/package-info.java</include>
              <include>glomers/core/runtime/Nodes.java</include>
              <include>glomers/core/runtime/Step.java</include>
              <include>glomers/core/crdt/*.java</include>
              <include>glomers/core/gossip/*.java</include>
              <include>glomers/core/log/*.java</include>
              <include>glomers/core/json/*.java</include>
              <include>glomers/codecs/*.java</include>
              <include>glomers/bench/history/package-info.java</include>
              <include>glomers/bench/history/ConnectedPeriod.java</include>
              <include>glomers/bench/history/Deaths.java</include>
              <include>glomers/bench/history/History.java</include>
              <include>glomers/bench/history/MemoryLoss.java</include>
              <include>glomers/bench/history/Operation.java</include>
              <include>glomers/bench/checker/package-info.java</include>
              <include>glomers/bench/checker/Anomaly.java</include>
              <include>glomers/bench/checker/AnomalyList.java</include>
              <include>glomers/bench/checker/AnomalyType.java</include>
              <include>glomers/bench/checker/Checker.java</include>
              <include>glomers/bench/checker/CounterChecker.java</include>
              <include>glomers/bench/checker/EchoChecker.java</include>
              <include>glomers/bench/checker/Rule.java</include>
              <include>glomers/bench/checker/RuleSet.java</include>
              <include>glomers/bench/checker/SetChecker.java</include>
              <include>glomers/bench/checker/Subject.java</include>
              <include>glomers/bench/checker/UniqueIdsChecker.java</include>
              <include>glomers/bench/checker/Verdict.java</include>
              <include>glomers/bench/checker/linear/*.java</include>
              <include>glomers/bench/checker/kafka/package-info.java</include>
              <include>glomers/bench/checker/kafka/KafkaChecker.java</include>
              <include>glomers/bench/checker/txn/package-info.java</include>
              <include>glomers/bench/checker/txn/ConsistencyModel.java</include>
              <include>glomers/bench/checker/txn/TxnChecker.java</include>
              <include>glomers/bench/checker/append/package-info.java</include>
              <include>glomers/bench/checker/append/ListAppendChecker.java</include>
              <include>glomers/bench/checker/stale/package-info.java</include>
              <include>glomers/bench/checker/stale/Freshness.java</include>
              <include>glomers/bench/json/package-info.java</include>
              <include>glomers/bench/json/Json.java</include>
              <include>glomers/bench/junit/package-info.java</include>
              <include>glomers/bench/junit/Seeds.java</include>
              <include>glomers/bench/junit/Simulated.java</include>
              <include>glomers/bench/script/*.java</include>
              <include>glomers/bench/options/package-info.java</include>
              <include>glomers/bench/options/TestOptions.java</include>
              <include>glomers/bench/flag/package-info.java</include>
              <include>glomers/bench/flag/Flag.java</include>
              <include>glomers/bench/network/package-info.java</include>
              <include>glomers/bench/network/Latency.java</include>
              <include>glomers/bench/network/LinkFaults.java</include>
              <include>glomers/bench/workload/package-info.java</include>
              <include>glomers/bench/workload/FinalPhase.java</include>
              <include>glomers/bench/workload/Workload.java</include>
              <include>glomers/bench/workload/Workloads.java</include>
              <include>glomers/bench/client/package-info.java</include>
              <include>glomers/bench/client/Attempt.java</include>
              <include>glomers/bench/client/Client.java</include>
              <include>glomers/bench/client/Invocation.java</include>
              <include>glomers/bench/client/ReplyShape.java</include>
              <include>glomers/bench/client/ValueShape.java</include>
              <include>glomers/bench/engine/package-info.java</include>
              <include>glomers/bench/engine/Chance.java</include>
              <include>glomers/bench/engine/Decisions.java</include>
            </sourceFileIncludes>
          </configuration>
        </plugin>
        <!-- `make sbom`: what the bench's jar is made of. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <outputDirectory>${project.build.directory}/sbom</outputDirectory>
            <outputName>${project.artifactId}.cdx</outputName>
            <outputFormat>json</outputFormat>
            <includeBomSerialNumber>false</includeBomSerialNumber>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!--
        `make format` and `make test`. The formatter is built on the compiler of the JDK that Maven runs
        on, so that must be one that knows the language: make sees to it, and plain mvn leaves it out.
      -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
            <formatAnnotations/>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>say-that-a-jdk-is-missing</id>
            <phase>validate</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${project.basedir}/maelstrom-core/src/main/packaging/need-jdk.sh</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>remove-stale-output</id>
            <phase>initialize</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${project.basedir}/maelstrom-core/src/main/packaging/remove-stale-output.sh</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Maven itself may run on an older Java: what compiles and tests is a JDK 25 found on this machine. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <id>find-jdk-25</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Where Maven itself runs on an older Java, compiling would take a process for each module's classes and tests. -->
    <profile>
      <id>older-java</id>
      <activation>
        <jdk>(,25)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>compile-on-new-jdk</id>
                <phase>compile</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${project.basedir}/maelstrom-core/src/main/packaging/compile-on-new-jdk.sh</argument>
                  </arguments>
                  <!-- A prefix makes Maven convert a list or a boolean to a string. -->
                  <environmentVariables>
                    <BUILD_MAVEN_HOME>${maven.home}</BUILD_MAVEN_HOME>
                    <BUILD_REPOSITORY>${settings.localRepository}</BUILD_REPOSITORY>
                    <BUILD_SETTINGS>${session.request.userSettingsFile.path}</BUILD_SETTINGS>
                    <BUILD_GLOBAL_SETTINGS>${session.request.globalSettingsFile.path}</BUILD_GLOBAL_SETTINGS>
                    <BUILD_OFFLINE>offline=${session.offline}</BUILD_OFFLINE>
                    <BUILD_GOALS>goals=${session.goals}</BUILD_GOALS>
                    <BUILD_PROFILES>profiles=${session.request.activeProfiles}</BUILD_PROFILES>
                    <BUILD_INACTIVE_PROFILES>profiles=${session.request.inactiveProfiles}</BUILD_INACTIVE_PROFILES>
                    <BUILD_PROJECTS>projects=${session.request.selectedProjects}</BUILD_PROJECTS>
                    <BUILD_EXCLUDED_PROJECTS>projects=${session.request.excludedProjects}</BUILD_EXCLUDED_PROJECTS>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- What is newer than this build has just been compiled. -->
              <useIncrementalCompilation>false</useIncrementalCompilation>
              <compilerArgs combine.children="append">
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `mvn test -Pthorough`: all tests with all their seeds, also those that search, measure, or start browsers, compilers and many processes. -->
    <profile>
      <id>thorough</id>
      <properties>
        <tests.perCore>1.5</tests.perCore>
        <excludedGroups/>
        <simulated.maxSeeds/>
      </properties>
    </profile>
    <!-- `-Dtest=SomeTest` runs all that this class has. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <simulated.maxSeeds/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>check-test-names</id>
                <phase>validate</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${project.basedir}/maelstrom-core/src/main/packaging/check-test-names.sh</argument>
                    <argument>${test}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      `make artifacts`: the libraries as others can have them, each with its sources and its Javadoc. Their POMs stand alone,
      without this workspace's. The licence and the developers are the owner's to add here.
    -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.8.0</version>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
            <executions>
              <execution>
                <id>pom</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
