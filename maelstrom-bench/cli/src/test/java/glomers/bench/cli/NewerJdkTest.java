package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.HostTools;
import glomers.bench.project.Repository;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a Maven project and a jar whose main class is marked as compiled for a future Java. The
 * stand-in for that JDK runs an unmarked copy, so no other JDK can pass a check.
 */
@Tag("integration")
final class NewerJdkTest {

  private static final int OWN = Runtime.version().feature();
  private static final int NEWER = OWN + 40;

  private static final String NODE =
      """
      import glomers.core.message.EchoVerbs.*;
      public class EchoNode {
        public static void main(String[] options) {
          glomers.core.runtime.Nodes.run(options, Request.class, context -> request ->
              context.reply(request, new EchoOk(((Echo) request.body()).echo())));
        }
      }
      """;

  /** Skips the compiler, so that Maven only copies the marked class from the resources. */
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId> <artifactId>echo</artifactId> <version>1</version>
        <properties><maven.main.skip>true</maven.main.skip></properties>
        <build><plugins><plugin>
          <artifactId>maven-compiler-plugin</artifactId> <version>3.16.0</version>
        </plugin></plugins></build>
      </project>
      """;

  @TempDir Path directory;
  private Repository repository;

  @BeforeEach
  void writeProgramAndJdk() throws IOException {
    HostTools.assumeInstalled("mvn");
    repository = Repository.in(directory);
    repository.write("pom.xml", POM);
    Path source = repository.write("src/main/java/EchoNode.java", NODE);
    String classPath = System.getProperty("java.class.path");
    Path unmarked = directory.resolve("unmarked");
    runTool("javac", "-cp", classPath, "-d", unmarked.toString(), source.toString());

    byte[] bytes = Files.readAllBytes(unmarked.resolve("EchoNode.class"));
    ByteBuffer.wrap(bytes).putShort(6, (short) (ClassFile.latestMajorVersion() + NEWER - OWN));
    Path resources = Files.createDirectories(repository.root().resolve("src/main/resources"));
    Files.write(resources.resolve("EchoNode.class"), bytes);
    Path jar = Files.createDirectories(repository.root().resolve("target")).resolve("classes.jar");
    runTool("jar", "cfe", jar.toString(), "EchoNode", "-C", resources.toString(), ".");

    repository.write("../jdk/release", "JAVA_VERSION=\"" + NEWER + ".0.1\"\n");
    repository.writeExecutable("../jdk/bin/javac", "#!/bin/sh\nexit 1\n");
    repository.writeExecutable(
        "../jdk/bin/java",
        """
        #!/bin/sh
        case $1 in -XshowSettings*) echo "    java.home = ${0%%/bin/java}" >&2; exit ;; esac
        exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' EchoNode
        """
            .formatted(System.getProperty("java.home"), unmarked + File.pathSeparator + classPath));
  }

  private static void runTool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private BenchCli check(String program, String path) throws Exception {
    Map<String, String> environment =
        Map.of(
            "JAVA_HOME", System.getProperty("java.home"),
            "PATH", path,
            "XDG_CACHE_HOME", directory.resolve("cache").toString());
    return BenchCli.inOwnJvm(
        repository.root(), environment, "1 " + program + " --no-store --no-quick --time-limit 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "target/classes.jar"})
  void a_program_for_a_newer_java_runs_on_that_jdk(String program) throws Exception {
    String path = directory.resolve("jdk/bin") + File.pathSeparator + System.getenv("PATH");

    BenchCli bench = check(program, path);

    assertThat(bench.out() + bench.err()).contains("\nVALID");
    assertThat(bench.status()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "target/classes.jar"})
  void the_error_names_both_versions_if_that_jdk_is_missing(String program) throws Exception {
    BenchCli bench = check(program, System.getenv("PATH"));

    assertThat(bench.err())
        .containsIgnoringWhitespaces(
            "was compiled for Java " + NEWER + ", but the bench runs on Java " + OWN,
            "Set JAVA_HOME to JDK " + NEWER);
    assertThat(bench.status()).isEqualTo(254);
  }
}
