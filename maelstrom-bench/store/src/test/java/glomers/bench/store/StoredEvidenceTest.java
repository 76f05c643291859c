package glomers.bench.store;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static glomers.bench.text.PlainText.format;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.explain.Trace;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.junit.Seeds;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.text.Seconds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * A property test: every count, value and request type in the explanation of a run can be derived
 * from the history and the messages that the run's folder stores.
 */
final class StoredEvidenceTest {

  private static final Pattern TABLE_ROW =
      Pattern.compile(
          "(client|node|n\\d(?: n\\d)?) → \\S+(?: n\\d)? +(\\w+) +([\\d,]+) sent(?: \\(([\\d,]+) of them to probe)?");
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.,])\\d+(?![\\d.,]*\\d| s\\b)");
  private static final Pattern TIME = Pattern.compile("\\bat ([\\d.]+ s)\\b");
  private static final Pattern REQUEST =
      Pattern.compile("(?:its|no) (\\w+) (?:request|operation)|(\\w+) at n\\d,");

  @TempDir Path folder;

  private static Arguments bug(
      String workload, int nodes, String options, Consumer<SmallNode> node) {
    return Arguments.argumentSet(
        workload + " " + options, test(workload, nodes, "--recovery-deadline 4 " + options, node));
  }

  static List<Arguments> bugs() {
    return List.of(
        bug(
            "broadcast",
            3,
            "--nemesis partition --nemesis-interval 0.3 --loss 0.3",
            BuggyNodes::neverResends),
        bug("broadcast", 2, "--rate 5", BuggyNodes::forwardsForever),
        bug("broadcast", 2, "--rate 8", node -> node.on("broadcast", _ -> node.exit("no handler"))),
        bug("g-counter", 2, "--rate 20", BuggyNodes::addsTotalsAgain),
        bug("kafka", 1, "--generator strict --rate 30", BuggyNodes::sharesSlotsBetweenLogs),
        bug("kafka", 1, "--rate 20", BuggyNodes.logThatRefuses("list_committed_offsets")),
        bug("kafka", 1, "--rate 40", BuggyNodes.log((offset, message) -> List.of(message, offset))),
        bug(
            "txn-rw-register",
            2,
            "--consistency-models read-committed",
            BuggyNodes::keepsWritesToItself),
        bug(
            "lin-kv",
            1,
            "--concurrency 2",
            node -> node.on("read", read -> read.reply("value", 3))),
        bug("echo", 1, "--rate 5", node -> node.on("echo", _ -> {})));
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("bugs")
  void an_explanation_says_nothing_that_the_stored_run_lacks(RunSpec first) throws IOException {
    int explained = 0;
    for (long seed = 1; seed <= Seeds.times(4); seed++) {
      RunSpec test = first.withSeed(seed);
      if (Runs.shrink(test).orElse(null) instanceof Shrunk shrunk) {
        assertDerivable(CheckedRun.recorded(test));
        assertDerivable(shrunk.run());
        explained++;
      }
    }
    assertThat(explained).isPositive();
  }

  private void assertDerivable(CheckedRun run) throws IOException {
    new RunReport("title", "command", true, run).write(RunFolder.at(folder));
    StoredRun files = StoredRun.read(folder);
    List<TracedMessage> requests =
        files.messages().stream()
            .filter(one -> Packet.isClient(one.sender()) && one.sentNanos() >= 0)
            .toList();

    assertThat(requests)
        .allMatch(request -> !operationsOf(request, files).isEmpty(), "belongs to an operation");
    Stream<String> evidence =
        files.results().path("evidence").valueStream().map(JsonNode::asString);
    for (String line : Stream.concat(screen(run).lines(), evidence).toList()) {
      TABLE_ROW.matcher(line).results().forEach(row -> assertCounts(row, files));
    }
    Set<String> types = new HashSet<>(Set.of("seek", "crash")); // operations that send nothing
    requests.forEach(request -> types.add(type(request)));
    assertThat(
            REQUEST
                .matcher(screen(run))
                .results()
                .map(match -> match.group(match.group(1) == null ? 2 : 1)))
        .as(screen(run))
        .allMatch(name -> types.contains(name) || name.matches("T\\d+"));
    for (JsonNode anomaly : files.results().path("anomalies")) {
      RunReport.trace(anomaly).lines().forEach(line -> assertValues(line, files));
    }
    assertTimes(screen(run), files, run.record());

    // Only the experiments on a shrunk run need the program. All other sentences need only the
    // files.
    assertThat(screen(CheckedRun.check(files.record(run.options()), _ -> {})))
        .isEqualTo(screen(CheckedRun.check(run.record(), _ -> {})));
  }

  /** Asserts that each time in a sentence is the time of a stored event, or the end of the run. */
  private static void assertTimes(String screen, StoredRun files, RunRecord record) {
    Set<String> times =
        Stream.of(
                files.history().stream().map(Operation::invokedNanos),
                files.history().stream().map(Operation::completedNanos),
                files.messages().stream().map(TracedMessage::sentNanos),
                files.messages().stream().map(TracedMessage::endNanos),
                files.faults().stream().map(FaultEvent::timeNanos),
                Stream.of(record.timing().endNanos()))
            .flatMap(Function.identity())
            .map(Seconds::of)
            .collect(Collectors.toSet());
    assertThat(TIME.matcher(screen).results().map(match -> match.group(1)))
        .as(screen)
        .isSubsetOf(times);
  }

  private static String type(TracedMessage message) {
    return Json.parse(message.json()).at("/body/type").asString();
  }

  private static List<Operation> operationsOf(TracedMessage request, StoredRun files) {
    return files.history().stream()
        .filter(one -> request.sender().equals("c" + one.process()))
        .filter(one ->
            one.invokedNanos() <= request.sentNanos()
                && request.sentNanos() <= one.completedNanos())
        .toList();
  }

  private static void assertCounts(MatchResult row, StoredRun files) {
    boolean isFromClient = row.group(1).equals("client");
    List<TracedMessage> sent =
        files.messages().stream()
            .filter(one ->
                Packet.isClient(one.sender()) == isFromClient
                    && !one.isCopy()
                    && type(one).equals(row.group(2)))
            .toList();
    long recovery =
        sent.stream()
            .filter(one -> isFromClient && operationsOf(one, files).getLast().isRecovery())
            .count();
    assertThat(row.group(3)).as(row.group()).isEqualTo(format("%,d", sent.size()));
    assertThat(row.group(4))
        .as(row.group())
        .isEqualTo(recovery == 0 ? null : format("%,d", recovery));
  }

  /** Asserts that each number in a line of a trace is in that line's own operation or messages. */
  private static void assertValues(Trace.Line line, StoredRun files) {
    StringBuilder stored = new StringBuilder();
    line.operation()
        .ifPresent(index -> {
          Operation operation = files.history().get(index);
          assertThat(line.what().startsWith("recovery: "))
              .as(line.what())
              .isEqualTo(operation.isRecovery());
          stored
              .append(HistoryWriter.toJson(operation))
              .append(" ")
              .append(operation.output().size());
        });
    files.messages().stream()
        .filter(one -> line.messages().contains(one.id()))
        .forEach(one -> stored.append(one.json()));
    Set<String> numbers =
        Pattern.compile("\\d+")
            .matcher(stored)
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet());
    // These phrases count what the line leaves out.
    String text = line.what().replaceAll("and \\d+ more|[\\d,]+ times", "");
    if (line.arrow() != Trace.Arrow.NONE) {
      assertThat(NUMBER.matcher(text).results().map(MatchResult::group))
          .as("%s in %s", text, stored)
          .isSubsetOf(numbers);
    }
  }
}
