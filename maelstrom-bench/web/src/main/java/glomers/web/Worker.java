package glomers.web;

import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.play.PlayApp;
import glomers.bench.play.PlayApp.Playable;
import glomers.broadcast.BroadcastProgram;
import glomers.core.runtime.Nodes;
import glomers.counter.CounterProgram;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
import glomers.txn.TxnProgram;
import glomers.uniqueids.UniqueIdsProgram;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.teavm.jso.JSExport;

/** Serves the playground's requests in the browser, in place of the {@code play} command. */
public final class Worker {

  private static final PlayApp APP =
      new PlayApp(
          List.of(
              playable("broadcast", BroadcastProgram::main),
              playable("echo", EchoProgram::main),
              playable("g-counter", CounterProgram::main),
              playable("kafka", KafkaProgram::main),
              playable("txn-rw-register", TxnProgram::main),
              playable("unique-ids", UniqueIdsProgram::main)),
          "",
          Optional.empty());

  private Worker() {}

  private static Playable playable(String workload, Nodes.Main<RuntimeException> main) {
    return new Playable(
        workload,
        TestOptions.defaults(workload, 3).withSeed(1),
        List.of(),
        arguments -> ProgramSource.of(Nodes.programOf(main, arguments.toArray(String[]::new))),
        (_, _) -> Map.of());
  }

  /** Returns the response to a request of the page. Both are JSON. */
  @JSExport
  public static String answer(String request) {
    return new String(APP.answer(request.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
  }

  // A browser without WebAssembly GC runs the editor with this JavaScript build.

  @JSExport
  public static void begin(String test) {
    EditorWorker.begin(test);
  }

  @JSExport
  public static String play(String request) {
    return EditorWorker.play(request);
  }

  @JSExport
  public static String check(int seed) {
    return EditorWorker.check(seed);
  }

  @JSExport
  public static String shrink(int seed) {
    return EditorWorker.shrink(seed);
  }

  @JSExport
  public static String flawOfLine(String line) {
    return EditorWorker.flawOfLine(line);
  }
}
