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

  <!-- Repositories require this element in the POMs that `make artifacts` writes. -->
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:https://github.com/${repository}.git</connection>
    <url>https://github.com/${repository}</url>
  </scm>

  <!--
    The bench is listed last, so that the challenges are built and tested early. Their tests use two of the bench's modules,
    checkers and simulation, so Maven builds those two before the challenges.
  -->
  <modules>
    <module>maelstrom-core/codecs</module>
    <module>maelstrom-core</module>
    <module>echo</module>
    <module>unique-ids</module>
    <module>broadcast</module>
    <module>g-counter</module>
    <module>kafka-log</module>
    <module>txn-rw-register</module>
    <module>maelstrom-bench</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <jackson.version>3.3.1</jackson.version>
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <surefire.version>3.7.0</surefire.version>

    <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>

    <!--
      The JVM options of an executable jar, and the input that trains its ahead-of-time cache. Nodes use only the C1
      compiler, because many of them share few cores, and would all run C2 just when the load begins.
    -->
    <program.jvmOptions>-XX:+UseSerialGC -Xms16m -Xmx256m -Xss512k -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining -Djdk.reflect.useNativeAccessorOnly=true</program.jvmOptions>
    <program.training>src/main/resources/META-INF/training.jsonl</program.training>
    <program.training.arguments/>
    <!-- A reader's node may not exit at the end of its input. With these options, its JVM ends the training after half a minute. -->
    <program.training.jvmOptions>-XX:SelfDestructTimer=0.5 -XX:+UnlockDiagnosticVMOptions -XX:GuaranteedSafepointInterval=1000</program.training.jvmOptions>

    <!-- Tests are short, so they use the C1 compiler and a large young generation. Only Linux knows the option for huge pages. -->
    <tests.jvmOptions>-XX:+UseSerialGC -Xmn256m -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Xshare:auto ${tests.accessOptions}</tests.jvmOptions>
    <tests.accessOptions/>
    <!-- This folder holds JUnit's settings. -->
    <maven.test.additionalClasspath>${maven.multiModuleProjectDirectory}/.mvn/tests</maven.test.additionalClasspath>
    <!-- Further options of the test JVMs. The tests read this property twice: as ${argLine} for -DargLine, and as @{argLine} for a plugin such as JaCoCo. -->
    <argLine/>
    <!-- With -Dtest=SomeTest, most modules have no matching class. The profile named-tests checks the name instead. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <!-- How many test classes run in parallel on each core. Modules whose tests wait for processes raise this number. -->
    <tests.perCore>1</tests.perCore>
    <skipTests>false</skipTests>
    <tests.skipSurefire>${skipTests}</tests.skipSurefire>
    <!-- Failsafe itself ignores -DskipTests. -->
    <skipITs>${skipTests}</skipITs>

    <!-- The remaining properties limit Surefire to unit tests. The profiles thorough and named-tests clear them. -->
    <excludedGroups>integration</excludedGroups>
    <!-- The maximum number of seeds for an assertion that must hold for every seed. Empty means no limit. -->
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
        <groupId>org.junit.jupiter</groupId>
        <artifactId>junit-jupiter</artifactId>
        <version>${junit.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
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
            <!-- Runs the annotation processor that generates the codecs. It is a dependency of core. -->
            <proc>full</proc>
            <compilerArgs>
              <!-- "processing" would warn about every annotation that no processor claims. -->
              <arg>-Xlint:all,-processing</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <!-- Many records of the tests have no codec on purpose. The note about that is meant for a program's records. -->
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDsuppressNotes</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <skipTests>${tests.skipSurefire}</skipTests>
            <argLine>${tests.jvmOptions} -Dsimulated.maxSeeds=${simulated.maxSeeds} ${argLine} @{argLine}</argLine>
            <systemPropertyVariables>
              <java.util.logging.config.file>${maven.test.additionalClasspath}/logging.properties</java.util.logging.config.file>
              <junit.jupiter.execution.parallel.config.dynamic.factor>${tests.perCore}</junit.jupiter.execution.parallel.config.dynamic.factor>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- Other modules depend on the test jars, so an empty one is built even with maven.test.skip. -->
            <skip>false</skip>
            <!-- The default entries name the build's tools, on which a jar's checksum should not depend. -->
            <archive>
              <manifest>
                <addDefaultEntries>false</addDefaultEntries>
              </manifest>
            </archive>
          </configuration>
          <executions>
            <!--
              Jars are built right after compilation, so that `mvn test` and `mvn package` give the compiler the same class path.
              Otherwise each command would recompile everything after the other.
            -->
            <execution>
              <?m2e ignore?>
              <id>default-jar</id>
              <phase>process-classes</phase>
            </execution>
            <!-- A module that shares its test classes adds the goal test-jar to this execution. -->
            <execution>
              <?m2e ignore?>
              <id>test-jar</id>
              <phase>process-test-classes</phase>
            </execution>
          </executions>
        </plugin>
        <!--
          An executable program is a fat jar that begins with a launcher script, and has an ahead-of-time cache beside it.
          To become one, a module lists the Shade and AntRun plugins, in this order, and sets program.mainClass.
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
                      <exclude>THIRD-PARTY.txt</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>${program.mainClass}</mainClass>
                    <manifestEntries>
                      <Multi-Release>true</Multi-Release>
                      <Launcher-Agent-Class>glomers.core.runtime.startup.JavaVersionCheck</Launcher-Agent-Class>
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
                  <!-- If no training replaces the previous jar's cache, JDK 25 would run the old classes in that cache. -->
                  <delete file="${project.build.directory}/${project.artifactId}.aot"/>
                  <exec executable="sh" dir="${project.basedir}" failonerror="true">
                    <arg file="${maven.multiModuleProjectDirectory}/.mvn/scripts/train.sh"/>
                    <arg file="${jar}"/>
                    <arg value="${program.training}"/>
                    <arg line="${program.training.arguments}"/>
                    <env key="JDK_JAVA_OPTIONS" value="${program.training.jvmOptions}"/>
                  </exec>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- `make javadoc`. Missing tags are allowed, because they would only repeat a name or the first sentence. -->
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
            <!-- The Makefile sets this property to the list in .mvn/api-sources.txt. -->
            <sourceFileIncludes>${api.sources}</sourceFileIncludes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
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
        <!-- Mutation testing with the unit tests. It runs only on request; CONTRIBUTING has the command. -->
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.2</version>
          <configuration>
            <mutators>DEFAULTS,REMOVE_CONDITIONALS</mutators>
            <excludedClasses>*_Codec</excludedClasses>
            <targetTests>glomers.*</targetTests>
            <failWhenNoMutations>false</failWhenNoMutations>
            <parseSurefireArgLine>false</parseSurefireArgLine>
            <argLine>${tests.jvmOptions} -Xmx1g -Dsimulated.maxSeeds=1</argLine>
          </configuration>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>1.2.3</version>
            </dependency>
          </dependencies>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <!-- Release 3.8 itself requires Maven 3.9, so Debian 12's Maven would name that version instead of the rule below. -->
        <version>3.7.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>The build needs Maven 3.10 or later, but this is Maven ${maven.version}. To install it, run .ci/install-maven FOLDER, and put FOLDER/bin first on your PATH.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                  <message>The build needs a JDK 25 or later, but Maven runs on Java ${java.version}. Set JAVA_HOME, or use make, which searches for a JDK.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- `make test` and CI reject calls that depend on the default locale, charset or time zone. -->
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>3.11</version>
        <configuration>
          <bundledSignatures>
            <bundledSignature>jdk-unsafe</bundledSignature>
          </bundledSignatures>
        </configuration>
      </plugin>
      <!-- `make format` applies the format, and `make test` checks it. -->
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
      <!-- This plugin is listed before the next, so that a module's test jar exists when its checksum is recorded. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
      </plugin>
      <!-- Maven compares file times, keeps the copies of deleted resources, and ignores changed compiler options. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>discard-stale-output</id>
            <inherited>false</inherited>
            <phase>initialize</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${maven.multiModuleProjectDirectory}/.mvn/scripts/module-output.sh</argument>
                <argument>discard</argument>
                <argument>${project.version}</argument>
                <argument>${maven.compiler.failOnWarning}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <id>record-checksums</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${maven.multiModuleProjectDirectory}/.mvn/scripts/module-output.sh</argument>
                <argument>record</argument>
                <argument>${project.version}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Only a module with tests runs Failsafe. The bench's parent POM would find those of cli, which shares its target folder. -->
    <profile>
      <id>integration-tests</id>
      <activation>
        <file>
          <exists>src/test/java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <!--
            `mvn verify` runs the integration tests, and the seeded unit tests with all their seeds. Tags select them instead of
            class names, so that one class can have tests of both tiers.
          -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <version>${surefire.version}</version>
            <configuration>
              <includes>
                <include>**/*Test.java</include>
              </includes>
              <groups>integration | seeded</groups>
              <!-- Overrides the property that Surefire reads. This expression matches only tests without a tag. -->
              <excludedGroups>none()</excludedGroups>
              <classesDirectory>${project.build.outputDirectory}</classesDirectory>
              <argLine>${tests.jvmOptions} ${argLine} @{argLine}</argLine>
              <systemPropertyVariables>
                <java.util.logging.config.file>${maven.test.additionalClasspath}/logging.properties</java.util.logging.config.file>
                <junit.jupiter.execution.parallel.config.dynamic.factor>${tests.perCore}</junit.jupiter.execution.parallel.config.dynamic.factor>
              </systemPropertyVariables>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `mvn verify -DskipUnitTests` runs only what `mvn test` leaves out. -->
    <profile>
      <id>skip-unit-tests</id>
      <activation>
        <property>
          <name>skipUnitTests</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <tests.skipSurefire>true</tests.skipSurefire>
      </properties>
    </profile>
    <!-- Makes compiler warnings fatal. `make test` selects this profile, and .ci/run sets the variable for all its builds. -->
    <profile>
      <id>strict</id>
      <activation>
        <property>
          <name>env.GLOMERS_STRICT</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
    </profile>
    <!-- `mvn test -Pthorough` runs the tests of both tiers in one pass, with all their seeds. -->
    <profile>
      <id>thorough</id>
      <properties>
        <tests.perCore>1.5</tests.perCore>
        <excludedGroups/>
        <simulated.maxSeeds/>
        <tests.skipSurefire>${skipTests}</tests.skipSurefire>
        <skipITs>true</skipITs>
      </properties>
    </profile>
    <!-- `-Dtest=SomeTest` runs all tests of that class, in either tier. -->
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
        <tests.skipSurefire>${skipTests}</tests.skipSurefire>
        <skipITs>true</skipITs>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>check-test-names</id>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${project.basedir}/.mvn/scripts/check-test-names.sh</argument>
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
            <version>3.5.0</version>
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
            <version>1.10.2</version>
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
