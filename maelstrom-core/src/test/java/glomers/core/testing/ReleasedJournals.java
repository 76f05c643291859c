package glomers.core.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.StdioRuntime;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Scanner;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks the journals that released versions wrote, which every later release must open. They are
 * in a module's {@code src/test/resources/journals}. For {@code n1.journal}, the file {@code
 * n1.jsonl} holds the requests and replies of a single released node that started from it.
 */
public final class ReleasedJournals {

  private static final Path JOURNALS = Path.of("src/test/resources/journals");
  private static final JsonMapper JSON = new JsonMapper();

  private ReleasedJournals() {}

  /** Starts a node on a copy of its journal, and checks that it gives the recorded replies. */
  public static void assertAnswers(Nodes.Main<RuntimeException> main, String node, Path folder)
      throws IOException, InterruptedException {
    copy(node + ".journal", folder);
    copy(node + ".archive", folder);
    assertAnswersAgain(main, node, folder);
  }

  /**
   * Starts a node on a copy of its journal, and then cuts or zeroes the end of that journal from
   * random bytes on. Checks that the node refuses each damaged file, and leaves it unchanged.
   */
  public static void assertRefusesLostEnd(
      Nodes.Main<RuntimeException> main, String node, Path folder, long seeds)
      throws IOException, InterruptedException {
    assertAnswers(main, node, folder);
    Path journal = folder.resolve(node + ".journal");
    byte[] intact = Files.readAllBytes(journal);
    for (long seed = 1; seed <= seeds; seed++) {
      byte[] cut = Arrays.copyOf(intact, new SplittableRandom(seed).nextInt(intact.length));
      for (byte[] damaged : List.of(cut, Arrays.copyOf(cut, intact.length))) {
        Files.write(journal, damaged);
        assertThatThrownBy(() -> assertAnswersAgain(main, node, folder), "seed %d", seed)
            .hasStackTraceContaining("Recovering from damage");
        assertThat(journal).hasBinaryContent(damaged);
      }
    }
  }

  /** Copies a file if the release wrote one. A large file is stored compressed. */
  private static void copy(String name, Path folder) throws IOException {
    if (Files.exists(JOURNALS.resolve(name))) {
      Files.copy(JOURNALS.resolve(name), folder.resolve(name));
    } else if (Files.exists(JOURNALS.resolve(name + ".gz"))) {
      try (var in = new GZIPInputStream(Files.newInputStream(JOURNALS.resolve(name + ".gz")))) {
        Files.copy(in, folder.resolve(name));
      }
    }
  }

  /** Starts a node on the files that are already in the folder, and checks the same replies. */
  public static void assertAnswersAgain(Nodes.Main<RuntimeException> main, String node, Path folder)
      throws IOException, InterruptedException {
    List<String> options = List.of(Journal.OPTION, folder.toString());
    NodeProgram<?, ?> program = Nodes.programOf(main, options.toArray(String[]::new));
    var toNode = new PipedOutputStream();
    var in = new PipedInputStream(toNode);
    var fromNode = new PipedInputStream();
    var out = new PipedOutputStream(fromNode);
    var err = new PrintStream(OutputStream.nullOutputStream());
    var running =
        new FutureTask<Void>(() -> {
          try (out) { // a crash must end the wait for a reply
            new StdioRuntime(program, options, in, out, err).run();
            return null;
          }
        });
    Thread.ofPlatform().daemon().start(running);
    try (toNode) {
      Scanner lines = new Scanner(fromNode, StandardCharsets.UTF_8);
      String init = "{\"type\":\"init\",\"node_id\":\"%1$s\",\"node_ids\":[\"%1$s\"]}";
      ask(JSON.readTree(init.formatted(node)), node, toNode, lines);
      for (String pair : Files.readAllLines(JOURNALS.resolve(node + ".jsonl"))) {
        JsonNode request = JSON.readTree(pair).get(0);
        JsonNode reply = ask(request, node, toNode, lines);
        JSON.readTree(pair)
            .get(1)
            .forEachEntry((key, value) ->
                assertThat(reply.get(key)).as("%s of %s", key, reply).isEqualTo(value));
      }
    } catch (NoSuchElementException | IOException e) {
      awaitExit(running);
      throw e;
    }
    awaitExit(running);
  }

  private static void awaitExit(FutureTask<Void> node) throws InterruptedException {
    try {
      node.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the node crashed", e.getCause());
    }
  }

  private static JsonNode ask(JsonNode body, String node, PipedOutputStream toNode, Scanner lines)
      throws IOException {
    String line = "{\"src\":\"c9\",\"dest\":\"%s\",\"body\":{\"msg_id\":1,%s}\n";
    toNode.write(
        line.formatted(node, body.toString().substring(1)).getBytes(StandardCharsets.UTF_8));
    toNode.flush();
    return JSON.readTree(lines.nextLine()).get("body");
  }
}
