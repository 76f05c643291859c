package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.checker.txn.ConsistencyModel;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.program.HostTools;
import glomers.bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the bench's documentation is complete, its example works, and all links resolve. */
final class ReadmeTest {

  private static final Path README = Path.of("../README.md");

  /** The pages in this folder link to addresses of the website, which has its own tests. */
  private static final Path WEBSITE = Path.of("../../maelstrom-bench/web");

  private static final Pattern LINK =
      Pattern.compile("]\\((?!http|[./]+/releases\\))([^)#]*)(?:#([^)]*))?\\)");

  @TempDir Path directory;

  @Test
  void the_docs_mention_every_bench_option_workload_and_consistency_model() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path page : allPages().filter(page -> page.startsWith("../../maelstrom-bench")).toList()) {
      text.append(Files.readString(page));
    }
    assertThat(
            new CommandLine(new TestFlags())
                .getCommandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .map(OptionSpec::longestName))
        .hasSizeGreaterThan(20)
        .allSatisfy(option -> assertThat(text).contains("`" + option));
    assertThat(Workloads.names()).allSatisfy(name -> assertThat(text).contains(name));
    assertThat(ConsistencyModel.values())
        .allSatisfy(model -> assertThat(text).contains("`" + model.modelName() + "`"));
  }

  @ParameterizedTest
  @MethodSource("allPages")
  void all_links_resolve(Path page) throws IOException {
    Matcher links = LINK.matcher(Files.readString(page));
    int count = 0;
    while (links.find()) {
      Path target = links.group(1).isEmpty() ? page : page.resolveSibling(links.group(1));
      assertThat(target).exists();
      if (links.group(2) != null) {
        assertThat(anchors(target)).contains(links.group(2));
      }
      count++;
    }
    assertThat(count).isPositive();
  }

  /** Returns the pages that links lead to from the main README, which omits a reader's notes. */
  static Stream<Path> allPages() throws IOException {
    Set<Path> pages = new TreeSet<>();
    addReachable(Path.of("../../README.md"), pages);
    return pages.stream();
  }

  private static void addReachable(Path page, Set<Path> pages) throws IOException {
    if (page.toString().endsWith(".md")
        && Files.exists(page)
        && !page.startsWith(WEBSITE)
        && pages.add(page)) {
      for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
        addReachable(page.resolveSibling(link.group(1)).normalize(), pages);
      }
    }
  }

  /** Returns the anchors that are generated from a page's headings. */
  private static List<String> anchors(Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .filter(line -> line.matches("#+ .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .toList();
  }

  @Tag("integration")
  @Test
  void the_python_node_in_the_readme_passes_without_faults()
      throws IOException, InterruptedException {
    assumePythonWithMatch();
    Matcher block =
        Pattern.compile("```python\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(README));
    assertThat(block.find()).isTrue();
    Path node = Files.writeString(directory.resolve("node.py"), block.group(1));
    assertThat(node.toFile().setExecutable(true)).isTrue();
    BenchCli bench =
        BenchCli.runProcesses(
            "test -w broadcast --node-count 3 --time-limit 3 --rate 20 --no-store --bin " + node);
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).contains("\nVALID  broadcast, 3 nodes");
  }

  /** Skips the test unless Python 3.10 or newer is installed, which {@code match} requires. */
  static void assumePythonWithMatch() throws IOException, InterruptedException {
    HostTools.assumeInstalled("python3");
    String check = "import sys; sys.exit(sys.version_info < (3, 10))";
    assumeTrue(
        new ProcessBuilder("python3", "-c", check).start().waitFor() == 0,
        "there is no Python 3.10 or newer");
  }
}
