package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.project.Repository;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the start of Gradle if the user's JDK is 17, with a wrapper that prints its arguments and
 * fails.
 */
@Tag("integration")
final class GradleJdkTest {
  private static final String OWN_HOME = System.getProperty("java.home");

  @TempDir Path directory;

  private String start(String build) throws Exception {
    return start(build, "");
  }

  private String start(String build, String properties) throws Exception {
    return start(build, properties, directory.resolve("jdk17").toString());
  }

  private String start(String build, String properties, String javaHome) throws Exception {
    Repository repository = Repository.in(directory);
    repository.write("build.gradle.kts", build);
    repository.write(
        "src/main/java/Echo.java", "class Echo { void main() { IO.print(\"echo_ok\"); } }");
    repository.write("gradle.properties", properties);
    repository.write("gradle/wrapper/gradle-wrapper.jar", "");
    repository.writeExecutable(
        "gradlew", "#!/bin/sh\necho \"on $JAVA_HOME with $* and $BENCH_JDK\"\nexit 1\n");
    repository.write("../jdk17/release", "JAVA_VERSION=\"17.0.15\"\n");
    Map<String, String> environment =
        Map.of(
            "JAVA_HOME",
            javaHome,
            "PATH",
            directory.resolve("stubs") + File.pathSeparator + System.getenv("PATH"),
            "GRADLE_USER_HOME",
            directory.toString(),
            "XDG_CACHE_HOME",
            directory.resolve("cache").toString());
    return BenchCli.inOwnJvm(repository.root(), environment, "1 --no-store").err();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kotlin { jvmToolchain(21) }",
        "java { toolchain.languageVersion = JavaLanguageVersion.of(21); sourceCompatibility = JavaVersion.VERSION_21 }"
      })
  void a_toolchain_does_not_move_gradle_to_another_jdk(String build) throws Exception {
    assertThat(start(build)).contains("/jdk17 with");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.gradle.java.installations.fromEnv=JDK20,JDK21\n",
        "  org.gradle.java.installations.fromEnv: JDK20,\\\r\n    JDK21\r\n"
      })
  void gradle_is_offered_the_jdk_of_the_bench_beside_the_toolchains_of_the_user(String properties)
      throws Exception {
    assertThat(start("kotlin { jvmToolchain(" + Runtime.version().feature() + ") }", properties))
        .contains("/jdk17 with", "installations.fromEnv=JDK20,JDK21,BENCH_JDK", "and " + OWN_HOME);
  }

  /** The folder {@code jre21} has no compiler, and JDK 8 names a subfolder as its home. */
  @ParameterizedTest
  @CsvSource({"jdk17, jre21", "jdk17/jre, jre21", "jre21, jdk17"})
  void without_java_home_gradle_runs_on_the_jdk_behind_the_stubs_on_the_path(
      String homeOfJava, String homeOfJavac) throws Exception {
    String stub = "#!/bin/sh\necho '    java.home = %s' >&2\n";
    Repository repository = Repository.in(directory);
    repository.writeExecutable("../stubs/java", stub.formatted(directory.resolve(homeOfJava)));
    repository.writeExecutable("../stubs/javac", stub.formatted(directory.resolve(homeOfJavac)));
    repository.write("../jre21/release", "JAVA_VERSION=\"21.0.7\"\n");
    repository.write("../jdk17/bin/javac", "");

    assertThat(start("plugins { java }", "", "")).contains("/jdk17 with");
  }

  @Test
  void without_a_toolchain_gradle_runs_on_a_jdk_that_can_compile_the_project() throws Exception {
    assertThat(start("// jvmToolchain(17)\njava { sourceCompatibility = JavaVersion.VERSION_21 }"))
        .contains(OWN_HOME + " with");
  }
}
