package glomers.web.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.teavm.backend.javascript.JavaScriptTarget;
import org.teavm.vm.TeaVM;
import org.teavm.vm.TeaVMBuilder;

/** Compares regular expressions that TeaVM has compiled to JavaScript with those of the JDK. */
final class IterativeRegexTest {

  /** Runs both on the JVM and in Node.js. */
  static final class Samples {

    private static final String[] ELEMENTS = {".", "\\S", "[^\"]", "\\w", "a"};
    private static final String[] QUANTIFIERS = {"", "*", "+?", "*+", "{1,2}"};
    private static final String[] TEXTS = {"ab", "a\"a b", "\né\na"};

    private Samples() {}

    public static void main(String[] arguments) {
      results().forEach(System.out::println);
    }

    /** Returns a line for each pair of elements on short strings, and for some long matches. */
    static List<String> results() {
      List<String> results = new ArrayList<>();
      for (String flags : List.of("", "(?s)")) {
        for (String first : ELEMENTS) {
          for (String quantifier : QUANTIFIERS) {
            for (String second : ELEMENTS) {
              results.add(describe(flags + first + quantifier + second, TEXTS));
            }
          }
          results.add(describe(flags + first + "*?!", "a".repeat(50_000) + "!"));
        }
      }
      return results;
    }

    private static String describe(String regex, String... texts) {
      var line = new StringBuilder(regex);
      for (String text : texts) {
        Matcher matcher = Pattern.compile(regex).matcher(text);
        line.append(matcher.find() ? " " + matcher.start() + "-" + matcher.end() : " none");
      }
      return line.toString();
    }
  }

  @Test
  void patterns_match_as_on_the_jvm(@TempDir Path folder) throws IOException {
    TeaVM compiler = new TeaVMBuilder(new JavaScriptTarget()).build();
    compiler.installPlugins();
    compiler.setEntryPoint(Samples.class.getName());
    compiler.build(folder.toFile(), "samples.js");
    assertThat(compiler.getProblemProvider().getSevereProblems()).isEmpty();

    Process node = startNode(folder);
    try (BufferedReader output = node.inputReader()) {
      assertThat(output.lines()).containsExactlyElementsOf(Samples.results());
    } finally {
      node.destroy();
    }
  }

  private static Process startNode(Path folder) {
    try {
      return new ProcessBuilder("node", "-e", "require('./samples.js').main([])")
          .directory(folder.toFile())
          .redirectErrorStream(true)
          .start();
    } catch (IOException e) {
      return abort("there is no Node.js to run compiled Java");
    }
  }
}
