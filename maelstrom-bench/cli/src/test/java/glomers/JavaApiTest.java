package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tdk.signaturetest.Setup;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code docs/api.md} lists a self-contained API. SigTest extracts its signatures. */
@Tag("integration")
final class JavaApiTest {

  /** A row of the page's table: artifact, package, and types. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `maelstrom-\\w+` \\| `([\\w.]+)` \\| ([^|]+) \\|");

  private static final Pattern OUR_TYPE =
      Pattern.compile("\\bglomers(\\.[a-z]\\w*)+\\.[A-Z][\\w$]*");

  @TempDir static Path directory;

  private static Path current;

  @BeforeAll
  static void writeCurrentSignatures() throws IOException {
    current = directory.resolve("current.sig");
    Setup setup = new Setup();
    StringWriter log = new StringWriter();
    setup.run(arguments(current), new PrintWriter(log), null);
    assertThat(setup.isPassed()).as("%s", log).isTrue();
  }

  @Test
  void the_api_mentions_no_internal_type() throws IOException {
    List<String> listed = listedTypes();
    assertThat(typesIn(current))
        .as("These types appear in signatures of the API. List them in docs/api.md, or hide them.")
        .filteredOn(type -> listed.stream().noneMatch(entry -> covers(entry, type)))
        .isEmpty();
  }

  @Test
  void every_listed_type_exists() throws IOException {
    List<String> types = typesIn(current);
    assertThat(listedTypes())
        .isNotEmpty()
        .allMatch(entry -> types.stream().anyMatch(type -> covers(entry, type)));
  }

  @Test
  void javadoc_is_generated_for_the_api_alone() throws IOException {
    String filter =
        listedTypes().stream()
            .flatMap(entry -> Stream.of(entry.replaceFirst("\\w+$", "package-info"), entry))
            .distinct()
            .map(entry -> entry.replace('.', '/') + ".java\n")
            .collect(Collectors.joining());

    assertThat(Path.of("../../.mvn/api-sources.txt"))
        .as("the sources that docs/api.md lists")
        .hasContent(filter);
  }

  /** Returns the qualified names of the page's types. */
  private static List<String> listedTypes() throws IOException {
    return ROW.matcher(Files.readString(Path.of("../docs/api.md")))
        .results()
        .flatMap(row ->
            Arrays.stream(row.group(2).replace("`", "").split(", "))
                .map(name -> row.group(1) + "." + name))
        .toList();
  }

  private static boolean covers(String entry, String type) {
    return entry.equals(type.replaceFirst("\\$.*", ""));
  }

  /** Returns SigTest's arguments for the listed types, on a class path without test classes. */
  private static String[] arguments(Path file) throws IOException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.matches(".*(test-classes|-tests\\.jar|sigtest-maven-plugin.*)"))
            .collect(Collectors.joining(File.pathSeparator));
    List<String> arguments =
        new ArrayList<>(List.of("-BootCP", "-Classpath", classPath, "-FileName", file.toString()));
    for (String entry : listedTypes()) {
      arguments.addAll(List.of("-Package", entry));
    }
    return arguments.toArray(String[]::new);
  }

  /** Returns this project's types that a signature file declares or mentions. */
  private static List<String> typesIn(Path signatures) throws IOException {
    String text = Files.readString(signatures);
    return OUR_TYPE.matcher(text).results().map(MatchResult::group).distinct().sorted().toList();
  }
}
