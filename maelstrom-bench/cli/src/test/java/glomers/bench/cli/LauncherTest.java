package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.HostTools;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the launcher script that every executable jar runs before Java starts. */
@Tag("integration")
final class LauncherTest {

  private static final Path SCRIPTS =
      Path.of("../../maelstrom-core/src/main/packaging").toAbsolutePath().normalize();

  @TempDir private Path folder;

  /** Runs a command in a shell that has sourced the scripts, and returns its output. */
  private static String says(String command, Map<String, String> environment)
      throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("/bin/sh", "-c", ". ./find-jdk.sh; " + command)
            .directory(SCRIPTS.toFile())
            .redirectErrorStream(true);
    return output(builder, environment);
  }

  private static String output(ProcessBuilder builder, Map<String, String> environment)
      throws IOException, InterruptedException {
    builder
        .environment()
        .keySet()
        .removeIf(each -> each.startsWith("LC_") || each.equals("LANG") || each.equals("CDPATH"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    String said =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }

  private static String localeAfter(String name, String value)
      throws IOException, InterruptedException {
    return says("set_locale; echo \"$LC_ALL\"", Map.of(name, value));
  }

  private static void script(Path file, String line) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + line + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static void runtime(Path home) throws IOException {
    script(home.resolve("bin/java"), "echo \"$0\"");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
  }

  @Test
  void the_launcher_selects_a_utf_8_locale_so_that_any_file_name_works()
      throws IOException, InterruptedException {
    HostTools.assumeInstalled("locale");
    // The name of the selected locale differs between systems, but its charset does not.
    String charset = "set_locale; locale charmap 2> /dev/null";
    assertThat(says(charset, Map.of("LC_ALL", "C"))).isEqualTo("UTF-8");
    assertThat(says(charset, Map.of("LANG", "C"))).isEqualTo("UTF-8");
    assertThat(says(charset, Map.of("LANG", "xx_XX.UTF-8"))).as("not installed").isEqualTo("UTF-8");
  }

  /** Linux and macOS have different names for ASCII, and macOS 14 has no locale C.UTF-8. */
  @ParameterizedTest
  @CsvSource({"ANSI_X3.4-1968, C.UTF-8", "US-ASCII, en_US.UTF-8", "UTF-8, ''"})
  void only_an_ascii_locale_is_replaced_and_by_one_that_the_system_has(
      String charset, String locale) throws IOException, InterruptedException {
    script(folder.resolve("locale"), "echo " + charset);

    assertThat(localeAfter("PATH", folder.toString())).isEqualTo(locale);
  }

  @Test
  void a_jdk_installed_by_another_tool_is_found() throws IOException, InterruptedException {
    Files.writeString(
        Files.createDirectory(folder.resolve(".m2")).resolve("toolchains.xml"),
        "<jdkHome>/missing</jdkHome>\n  <jdkHome>" + folder + "/my toolchain</jdkHome>\r\n");
    for (String place :
        new String[] {
          "my toolchain",
          ".jbang/cache/jdks/25",
          ".jdks/openjdk-25",
          ".gradle/jdks/eclipse_adoptium-25-amd64-linux.2",
          ".gradle/jdks/eclipse_adoptium-25-aarch64-os_x/jdk-25/Contents/Home",
          ".asdf/installs/java/temurin-25",
          "Library/Java/JavaVirtualMachines/openjdk-25/Contents/Home"
        }) {
      Path home = folder.resolve(place);
      runtime(home);
      // Ignore the JDKs installed on this machine, which would be found first.
      String command =
          "is_in_home() { case $1 in \"$HOME\"/*) [ -x \"$1/bin/java\" ] ;; *) false ;; esac; };"
              + " is_new_enough() { is_in_home \"$1\"; }; find_jdk; echo \"$jdk\"";
      assertThat(says(command, Map.of("HOME", folder.toString()))).isEqualTo(home.toString());
      Files.delete(home.resolve("bin/java"));
    }
  }

  @Test
  void a_java_runtime_without_a_compiler_runs_nodes_but_does_not_count_as_a_jdk()
      throws IOException, InterruptedException {
    runtime(folder);
    var home = Map.of("HOME", folder.toString());

    assertThat(says("is_new_enough \"$HOME\" && echo runs", home)).isEqualTo("runs");
    assertThat(says("is_new_enough \"$HOME\" javac || echo no JDK", home)).isEqualTo("no JDK");
  }

  @Test
  void a_missing_jdk_is_reported_with_installation_advice()
      throws IOException, InterruptedException {
    var path = Map.of("PATH", folder.toString());
    assertThat(says("ask_for_jdk This", path))
        .startsWith("This needs a JDK 25 or newer, with javac.")
        .endsWith("  https://adoptium.net/temurin/releases/?version=25");

    script(folder.resolve("dnf"), "");
    assertThat(says("ask_for_jdk This", path)).endsWith("  dnf install java-25-openjdk-devel");
  }

  @Test
  void a_bundle_uses_its_own_java_even_if_cdpath_is_set() throws IOException, InterruptedException {
    bundle("echo \"$0\"");

    assertThat(
            output(
                new ProcessBuilder("bin/program.jar").directory(folder.toFile()),
                Map.of("CDPATH", ".")))
        .isEqualTo(folder.toRealPath().resolve("java/bin/java").toString());
  }

  /** The JVM exits if the AOT cache does not fit in the heap, or if two collectors are selected. */
  @Test
  void a_custom_heap_size_or_collector_disables_the_aot_cache()
      throws IOException, InterruptedException {
    Path program = bundle("echo \"$*\"");
    Files.writeString(folder.resolve("bin/program.aot"), "");

    assertThat(optionsWith(program, "")).contains("-XX:AOTCache=").doesNotContain("-Xshare:auto");
    assertThat(optionsWith(program, "-XX:AOTMode=on"))
        .contains("-XX:AOTCache=")
        .endsWith("-XX:AOTMode=on");
    assertThat(optionsWith(program, "-Xmx600m"))
        .doesNotContain("-XX:AOTCache=")
        .endsWith("-Xmx600m");
    assertThat(optionsWith(program, "-XX:+UseG1GC"))
        .doesNotContain("-XX:AOTCache=")
        .endsWith("-XX:-UseParallelGC -XX:+UseG1GC");
  }

  /** The main class of a program that does nothing. */
  static final class Idle {
    public static void main(String[] commandLine) {}
  }

  @Test
  void the_aot_cache_holds_no_machine_code_for_the_processor_that_trained_it()
      throws IOException, InterruptedException {
    Files.createSymbolicLink(folder.resolve("java"), Path.of(System.getProperty("java.home")));
    Path program = launcher(Idle.class.getName());
    String entry = Idle.class.getName().replace('.', '/') + ".class";
    try (var jar = new JarOutputStream(Files.newOutputStream(program, StandardOpenOption.APPEND));
        InputStream in = Idle.class.getResourceAsStream("/" + entry)) {
      jar.putNextEntry(new JarEntry(entry));
      in.transferTo(jar);
    }
    var start = new ProcessBuilder(program.toString()).redirectErrorStream(true);
    output(start, Map.of("GLOMERS_TRAIN", "1"));

    String options = "-XX:AOTMode=on -Xlog:aot+codecache+init=debug:stderr";
    assertThat(output(start, Map.of("GLOMERS_TRAIN", "", "GLOMERS_JVM_OPTIONS", options)))
        .doesNotContainPattern("Loaded [1-9]\\d* AOT code entries");
  }

  @Test
  void training_tolerates_a_jvm_that_lacks_an_option() throws IOException, InterruptedException {
    var start = new ProcessBuilder(bundle("echo \"$*\"").toString());

    assertThat(output(start, Map.of("GLOMERS_TRAIN", "1")))
        .contains("-XX:AOTCacheOutput=", "-XX:+IgnoreUnrecognizedVMOptions");
  }

  @ParameterizedTest
  @CsvSource({"-Xmx1g", "-Xms64m", "-Dx=y -XX:+UseG1GC"})
  void training_is_skipped_with_its_reason_if_an_option_disables_the_aot_cache(String options)
      throws IOException, InterruptedException {
    var start = new ProcessBuilder(bundle("echo started").toString()).redirectErrorStream(true);

    assertThat(output(start, Map.of("GLOMERS_TRAIN", "1", "GLOMERS_JVM_OPTIONS", options)))
        .startsWith("Skipped the training")
        .contains("GLOMERS_JVM_OPTIONS")
        .endsWith(options);
  }

  /** Returns the JVM options that the launcher passes before the program's name. */
  private static String optionsWith(Path program, String environment)
      throws IOException, InterruptedException {
    String said =
        output(new ProcessBuilder(program.toString()), Map.of("GLOMERS_JVM_OPTIONS", environment));
    return said.substring(0, said.indexOf(" -Dglomers.program="));
  }

  /** Creates a bundle with one program, whose {@code java} is the given one-line script. */
  private Path bundle(String java) throws IOException {
    runtime(folder.resolve("java"));
    script(folder.resolve("java/bin/java"), java);
    return launcher("Main");
  }

  /** Writes the script with which an executable jar begins. */
  private Path launcher(String mainClass) throws IOException {
    Path program = folder.resolve("bin/program.jar");
    script(
        program,
        Files.readString(SCRIPTS.resolve("find-jdk.sh"))
            + "main_class='%s' jvm_options=-XX:+UseParallelGC\n".formatted(mainClass)
            + Files.readString(SCRIPTS.resolve("launch.sh")));
    return program;
  }
}
