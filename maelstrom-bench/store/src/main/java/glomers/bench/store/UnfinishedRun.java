package glomers.bench.store;

import static glomers.bench.store.RunFolder.FAULTS;
import static glomers.bench.store.RunFolder.HISTORY;
import static glomers.bench.store.RunFolder.MESSAGES;

import glomers.bench.engine.Clock;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.plan.PlanFormatException;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.seed.CheckedRun;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Streams the events of a real-time run to files on a background thread, so that {@link #finish}
 * can check the run even if the bench is killed. The files are in a subfolder of the run's folder.
 * They have the same names as the final files, and their lines are in the order of arrival.
 *
 * <p>A full disk does not abort the run. Further events are dropped, and the error is reported when
 * the final files are written.
 */
public class UnfinishedRun implements RunObserver {

  private static final String RUN = "run.json";
  private static final List<String> LINES = List.of(HISTORY, FAULTS, MESSAGES);

  private final Map<String, OutputStream> files = new HashMap<>();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("files of the run").factory());

  /** The moment at which the clients start, which is time zero. */
  private final CompletableFuture<Long> originNanos = new CompletableFuture<>();

  private volatile boolean isWriting;

  /** Creates an observer that writes nothing until {@link #beginFiles} is called. */
  protected UnfinishedRun() {}

  private static RunFolder in(RunFolder run) {
    return new RunFolder(run.path().resolve("unfinished"));
  }

  /**
   * Starts recording a run that the current process executes.
   *
   * @param title a one-line description of the test
   * @param command the command that reproduces the run
   * @throws IOException if the files cannot be created
   */
  public void beginFiles(RunFolder run, String title, String command, TestOptions options)
      throws IOException {
    ProcessHandle self = ProcessHandle.current();
    ObjectNode json = Json.object().put("title", title).put("command", command);
    json.put("process", self.pid()).put("processStart", start(self));
    // The options are stored as an empty plan.
    Plan plan =
        new Plan(
            Clock.REAL,
            options,
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            new TreeMap<>(),
            0,
            false);
    json.set("plan", Json.parse(PlanFile.write(plan)));
    Path folder = Files.createDirectories(in(run).path());
    in(run).writeText(RUN, Json.pretty(json) + "\n");
    for (String name : LINES) {
      files.put(name, Files.newOutputStream(folder.resolve(name)));
    }
    thread.execute(originNanos::join);
    isWriting = true;
  }

  private static String start(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toString).orElse("");
  }

  private void append(String name, RunFolder.Content line) {
    if (isWriting) {
      thread.execute(() -> {
        try {
          line.writeTo(isWriting ? files.get(name) : OutputStream.nullOutputStream());
        } catch (IOException | RuntimeException e) {
          isWriting = false;
        }
      });
    }
  }

  @Override
  public void began(long loopNanos) {
    originNanos.complete(loopNanos);
  }

  @Override
  public void operation(Operation operation) {
    append(HISTORY, out -> HistoryWriter.write(List.of(operation), out));
  }

  @Override
  public void fault(FaultEvent event) {
    append(FAULTS, out -> HistoryWriter.writeFaults(List.of(event), out));
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    RunFolder.Content line =
        out -> {
          var message =
              TracedMessage.of(packet, packet.copy() != 0, fate, nowNanos, originNanos.join());
          HistoryWriter.writeMessages(List.of(message), out);
        };
    if (fate != Fate.PENDING) {
      append(MESSAGES, line);
    }
  }

  /** Flushes the queued events. No further events may be recorded. */
  public void close() {
    originNanos.complete(0L);
    LINES.forEach(name -> append(name, OutputStream::close));
    thread.close();
  }

  /**
   * Checks and stores a run that was interrupted because the bench was killed.
   *
   * @param analysis creates a progress listener, given the number of operations. The listener
   *     receives each checker's name
   * @throws IOException if the files are unreadable, or the run is still in progress
   */
  public static void finish(RunFolder run, IntFunction<Consumer<String>> analysis)
      throws IOException {
    RunFolder left = in(run);
    Path file = left.path().resolve(RUN);
    if (run.hasResults() || !Files.isRegularFile(file)) {
      return;
    }
    try {
      JsonNode json = Json.parse(Files.readAllBytes(file));
      String title = json.required("title").asString();
      String command = json.required("command").asString();
      TestOptions options = PlanFile.read(json.required("plan").toString()).options();
      long process = json.required("process").asLong();
      var start =
          ProcessHandle.of(process).filter(ProcessHandle::isAlive).map(UnfinishedRun::start);
      if (start.equals(Optional.of(json.required("processStart").asString()))) {
        throw new IOException(
            PlainText.format(
                "The run in %s is still running (process %d). Wait for it to finish, or kill it.",
                run.path(), process));
      }
      String sentence =
          "the bench was killed during the run, or stopped with an error. Values written just before that may appear to be lost";
      var failure = Optional.of(new RunRecord.Failure(true, sentence));
      var record =
          RunRecord.ofEvents(options, left.history(), left.faults(), left.messages(), failure);
      new RunReport(
              title,
              command,
              false,
              CheckedRun.check(record, analysis.apply(record.history().size())))
          .write(RunFolder.at(run.path()));
    } catch (JacksonException | PlanFormatException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** Deletes the streamed files, once the final files are complete. */
  static void delete(RunFolder run) throws IOException {
    for (String name : List.of(HISTORY, FAULTS, MESSAGES, RUN, "")) {
      Files.deleteIfExists(in(run).path().resolve(name));
    }
  }
}
