package glomers.bench.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests where a crash is placed, on stack traces that real toolchains have printed. None of their
 * source files exists here, as for a binary that was built elsewhere.
 *
 * <p>A trace starts with {@code == description | place}. It was recorded in {@link #PROJECT}, with
 * the toolchain of its description. The other layouts differ only in a folder, which is replaced.
 */
final class RecordedTracesTest {

  private static final String PROJECT = "/home/learner/glomers";

  /** Matches the folder of each recorded toolchain that is installed in its official layout. */
  private static final String TOOLCHAIN = "/usr/local/go|/rustc/\\w+|/usr/local(?=/lib/python)";

  private record Trace(String description, String place, String text) {
    @Override
    public String toString() {
      return description;
    }
  }

  private record Layout(String language, String toolchain) {}

  private static final List<Layout> LAYOUTS =
      List.of(
          new Layout("go", "/opt/homebrew/Cellar/go/1.26.2/libexec"),
          new Layout("go", "/usr/local/opt/go@1.26/libexec"),
          new Layout("go", "/usr/lib/golang"),
          new Layout(
              "go", "/Users/learner/go/pkg/mod/golang.org/toolchain@v0.0.1-go1.26.2.darwin-arm64"),
          new Layout("rust", "/private/tmp/rust-20251211-7744-a4uzq2/rustc-1.92.0-src"),
          new Layout("rust", "/builddir/build/BUILD/rust-1.83.0-build/rustc-1.83.0-src"),
          new Layout("rust", "/usr/src/debug/rust/rustc-1.88.0-src"),
          new Layout("rust", "/Users/learner/.rustup/toolchains/stable/lib/rustlib/src/rust"),
          new Layout(
              "python",
              "/opt/homebrew/Cellar/python@3.15/3.15.0/Frameworks/Python.framework/Versions/3.15"),
          new Layout("python", "/Library/Frameworks/Python.framework/Versions/3.15"),
          new Layout("python", "/Users/learner/.pyenv/versions/3.15.0"));

  /** The folders above a project whose names also occur in the paths of libraries. */
  private static final List<String> PARENTS =
      List.of(
          "/home/learner/vendor",
          "/home/learner/vendor/fly.io",
          "/home/learner/_deps",
          "/home/learner/node_modules",
          "/home/learner/site-packages",
          "/home/learner/lib/python",
          "/home/learner/cargo/git",
          "/home/learner/rustc-1.92.0-src",
          "/home/learner/src/go",
          "/home/learner/src/net",
          "/home/learner@v2",
          "/home/learner/course@v1.0.0",
          "/usr/local/share",
          "/usr/lib");

  private static Stream<Trace> traces(String language) {
    try (InputStream in = RecordedTracesTest.class.getResourceAsStream(language + ".txt")) {
      return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^== "))
          .skip(1)
          .map(section -> section.split(" \\| |\n", 3))
          .map(parts -> new Trace(parts[0], parts[1], parts[2]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Stream<Trace> traces() {
    return Stream.of("go", "rust", "python", "javascript").flatMap(RecordedTracesTest::traces);
  }

  static Stream<Trace> tracesOfOtherLayouts() {
    return LAYOUTS.stream()
        .flatMap(layout ->
            traces(layout.language)
                .filter(trace -> trace.text.matches("(?s).*(" + TOOLCHAIN + ").*"))
                .map(trace ->
                    new Trace(
                        trace + " in " + layout.toolchain,
                        trace.place,
                        trace.text.replaceAll(TOOLCHAIN, layout.toolchain))));
  }

  private static String place(String trace, String program) {
    var finder = new ExceptionFinder();
    finder.setProgram(program);
    trace.lines().forEach(finder::look);
    String exception = finder.first().orElseThrow();
    return exception.matches(".* at \\S+:\\d+") ? exception.replaceFirst(".* at ", "") : "none";
  }

  @ParameterizedTest
  @MethodSource({"traces", "tracesOfOtherLayouts"})
  void a_crash_is_placed_at_the_innermost_line_of_the_program(Trace trace) {
    assertThat(place(trace.text, PROJECT + "/node")).isEqualTo(trace.place);
    assertThat(place(trace.text, "/usr/local/bin/node")).isEqualTo(trace.place);
  }

  @ParameterizedTest
  @MethodSource("traces")
  void the_folders_above_a_project_do_not_matter(Trace trace) {
    for (String parent : PARENTS) {
      String moved = trace.text.replace(PROJECT, parent + "/glomers");

      assertThat(place(moved, parent + "/glomers/node")).as(parent).isEqualTo(trace.place);
    }
  }

  static Stream<Trace> goTraces() {
    return traces("go");
  }

  @ParameterizedTest
  @MethodSource("goTraces")
  void a_go_binary_may_be_installed_outside_its_project(Trace trace) {
    for (String parent : List.of("/home/learner/vendor", "/home/learner@v2", "/usr/local/share")) {
      String moved = trace.text.replace(PROJECT, parent + "/glomers");

      assertThat(place(moved, "/home/learner/go/bin/node")).as(parent).isEqualTo(trace.place);
    }
  }
}
