package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.PrimitiveValue;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.EventSet;
import glomers.bench.json.Json;
import glomers.bench.terminal.CommandText;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays a run of the README's node, which counts its requests in a field. */
@Tag("integration")
final class ReplayTest {

  private static final Pattern COUNT = Pattern.compile("  count = (\\d+)");

  @TempDir Path directory;

  private String command;

  @BeforeEach
  void take_the_node_from_the_readme() throws IOException {
    Matcher block =
        Pattern.compile("<!-- file: (\\w+\\.java) -->\n```java\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Path.of("../../maelstrom-core/README.md")));
    assertThat(block.find()).isTrue();
    Path source = Files.writeString(directory.resolve(block.group(1)), block.group(2));
    command =
        "test -w unique-ids --node-count 1 --time-limit 9 --rate 10 --simulate --seed 1 --bin "
            + source;
  }

  private static int count(String output) {
    Matcher matcher = COUNT.matcher(output);
    assertThat(matcher.find()).as(output).isTrue();
    return Integer.parseInt(matcher.group(1));
  }

  @Test
  void the_state_at_a_given_time_matches_the_history_of_the_full_run() throws IOException {
    BenchCli.run(command + " --store " + directory);
    long completed =
        Files.readAllLines(directory.resolve("latest/history.jsonl")).stream()
            .filter(line -> Json.parse(line).path("completedNanos").asLong() <= 4_000_000_000L)
            .count();
    BenchCli replay = BenchCli.run(command + " --until 4");
    assertThat(replay.status()).isZero();
    assertThat(replay.out()).contains("Stopped at 4 s", "n0 → c0  {\"type\":\"generate_ok\"");
    assertThat(count(replay.out())).isPositive().isEqualTo(completed);
  }

  @Test
  void a_stop_time_after_the_end_of_the_run_is_reported() {
    BenchCli replay = BenchCli.run(command + " --until 100");
    assertThat(replay.status()).isEqualTo(1);
    assertThat(replay.out()).containsPattern("The run ended at 9[.\\d]* s, before 100 s");
  }

  @Test
  void a_debugger_stops_at_the_first_request_after_the_stop_time() throws Exception {
    List<String> words =
        new ArrayList<>(List.of(CommandText.JAVA, "-XX:TieredStopAtLevel=1", "-cp"));
    words.addAll(List.of(System.getProperty("java.class.path"), Main.class.getName()));
    words.addAll(List.of((command + " --until 4 --debug 0").split(" ")));
    Process bench = new ProcessBuilder(words).redirectErrorStream(true).start();
    try (BufferedReader output = bench.inputReader()) {
      StringBuilder printed = new StringBuilder();
      for (String line; (line = output.readLine()) != null && !line.startsWith("Attach"); ) {
        printed.append(line).append('\n');
      }
      Matcher port = Pattern.compile("at address: (\\d+)").matcher(printed);
      assertThat(port.find()).as(printed.toString()).isTrue();
      VirtualMachine jvm = attach(port.group(1));
      ReferenceType node = jvm.classesByName("Counting$1").getFirst();
      jvm.eventRequestManager()
          .createBreakpointRequest(node.methodsByName("onRequest").getFirst().location())
          .enable();
      bench.getOutputStream().write('\n');
      bench.getOutputStream().flush();

      BreakpointEvent hit = null;
      while (hit == null) {
        EventSet events = jvm.eventQueue().remove();
        hit = events.iterator().next() instanceof BreakpointEvent breakpoint ? breakpoint : null;
      }
      ObjectReference self = hit.thread().frame(0).thisObject();
      assertThat(((PrimitiveValue) self.getValue(node.fieldByName("count"))).intValue())
          .isEqualTo(count(printed.toString()));
      assertThat(hit.thread().frame(0).visibleVariables())
          .as("local variables have names")
          .isNotEmpty();
      jvm.dispose();

      assertThat(output.lines()).anyMatch(line -> line.startsWith("VALID"));
      assertThat(bench.waitFor()).isZero();
    } finally {
      bench.descendants().forEach(ProcessHandle::destroyForcibly);
      bench.destroyForcibly();
    }
  }

  private static VirtualMachine attach(String port) throws Exception {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(one -> one.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    var arguments = connector.defaultArguments();
    arguments.get("hostname").setValue("127.0.0.1");
    arguments.get("port").setValue(port);
    return connector.attach(arguments);
  }
}
