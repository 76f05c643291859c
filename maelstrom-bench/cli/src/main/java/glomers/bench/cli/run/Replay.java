package glomers.bench.cli.run;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.output.RunFiles;
import glomers.bench.explain.Summary;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Watchdog;
import glomers.bench.node.log.LogSink;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.Policy;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.Runner;
import glomers.bench.runner.ScheduledRun;
import glomers.bench.runner.Series;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunVerdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * Replays a simulated run up to a given time, and prints the latest events and the state of each
 * Java node. In debug mode, the run waits for a debugger at that time and then continues, so
 * breakpoints are hit only after that time. Virtual time does not advance at a breakpoint, so
 * debugging does not change the run.
 */
final class Replay implements RunObserver, Runner.Listener {

  private static final int MAX_EVENTS = 15;
  private static final int MAX_EVENT_CHARS = 200;

  /** The options of {@code test} that select a replay. */
  static final class Options {
    @Option(names = "--until", paramLabel = "SECONDS")
    Double untilSeconds;

    @Option(names = "--debug", paramLabel = "PORT", arity = "0..1", fallbackValue = "5005")
    Integer debugPort;

    boolean areGiven() {
      return untilSeconds != null || debugPort != null;
    }
  }

  private final Terminal terminal;
  private final long untilNanos;
  private final boolean isDebugging;
  private final Deque<String> events = new ArrayDeque<>();
  private ActiveRun run;
  private RunRecord ended;

  /** The lines about the chosen moment. They are discarded if another runtime repeats the run. */
  private final List<String> screen = new ArrayList<>();

  private long originNanos = -1;
  private boolean hasReachedMoment;

  private Replay(Terminal terminal, Options options) {
    this.terminal = terminal;
    this.untilNanos = options.untilSeconds == null ? 0 : (long) (options.untilSeconds * 1e9);
    this.isDebugging = options.debugPort != null;
  }

  /**
   * Replays a test, and returns the exit status.
   *
   * @param arguments the bench's command line, for restarting the bench with the debug agent
   */
  static int run(
      RunSpec test, Policy policy, Options options, Terminal terminal, List<String> arguments)
      throws IOException {
    require(test.isSimulated(), "--until and --debug need a simulated run. Add --simulate.");
    require(
        options.untilSeconds == null || options.untilSeconds >= 0, "--until must not be negative.");
    Replay replay = new Replay(terminal, options);
    if (!replay.isDebugging) {
      Runner.run(List.of(Series.of(test)), policy, replay);
      return replay.conclude(replay.ended);
    }
    require(
        test.program().program().isPresent(),
        "--debug needs a Java node that uses maelstrom-core. For other nodes, use --until alone.");
    require(
        options.debugPort >= 0 && options.debugPort <= 65_535,
        "--debug takes a port from 0 to 65535.");
    if (!Watchdog.isDebugged()) {
      return restartWithAgent(options.debugPort, terminal, arguments);
    }
    CheckedRun whole = CheckedRun.of(test, Repetition.NEVER, CheckedRun.Detail.FULL, replay);
    replay.conclude(whole.record());
    // This warning needs another replay, which would stop at the user's breakpoints again.
    RunVerdict verdict = whole.verdict().withoutWarning(Diagnostic.UNANSWERED_CALL);
    Summary.lines(RunFiles.title(test.options()), verdict, whole.record(), terminal.hasColor())
        .forEach(terminal::println);
    return verdict.validity().exitStatus();
  }

  /**
   * Restarts the bench with the debug agent. Java nodes run inside the bench's JVM, and a JVM can
   * load the agent only at startup.
   */
  private static int restartWithAgent(int port, Terminal terminal, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(CommandText.JAVA));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.startsWith("-XX:AOT")) // incompatible with the agent
        .forEach(command::add);
    command.add("-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), CommandText.MAIN_CLASS));
    command.addAll(arguments);
    try {
      return terminal.run(new ProcessBuilder(command));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UsageException("The replay was interrupted.");
    }
  }

  private int conclude(RunRecord result) {
    if (hasReachedMoment) {
      return 0;
    }
    terminal.println(
        format(
            "The run ended at %s, before %s. Choose an earlier moment with --until.",
            Seconds.of(result.timing().endNanos()), Seconds.of(untilNanos)));
    return 1;
  }

  @Override
  public RunObserver observe(ScheduledRun scheduled) {
    events.clear();
    screen.clear();
    originNanos = -1;
    hasReachedMoment = false;
    return this;
  }

  @Override
  public void finished(RunAttempt done) {
    screen.forEach(terminal::println);
    ended = done.run().orElseThrow().record();
  }

  @Override
  public void starts(ActiveRun started) {
    run = started;
    if (isDebugging && untilNanos == 0) { // stop early, so that breakpoints in constructors are hit
      hasReachedMoment = true;
      terminal.println("Stopped before the nodes start.");
      awaitEnter();
    }
  }

  @Override
  public void began(long loopNanos) {
    originNanos = loopNanos;
    if (!hasReachedMoment) {
      run.loop().after(untilNanos, this::stop);
    }
  }

  private void stop() {
    hasReachedMoment = true;
    screen.add(
        "Stopped at " + Seconds.of(untilNanos) + (events.isEmpty() ? "." : ". The latest events:"));
    screen.addAll(events);
    run.nodeObjects()
        .forEach((name, node) -> {
          screen.add("State of " + name + " (" + node.getClass().getName() + "):");
          ObjectState.lines(node).forEach(line -> screen.add("  " + line));
        });
    if (isDebugging) {
      screen.forEach(terminal::println);
      awaitEnter();
    } else {
      run.loop().stop();
    }
  }

  private void awaitEnter() {
    terminal.println(
        "Attach a debugger to 127.0.0.1 at the port above, set breakpoints, and press Enter to continue.");
    try {
      for (int read = 0; read >= 0 && read != '\n'; ) {
        read = System.in.read();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    if (fate != Fate.PENDING && isRecording()) {
      String outcome = fate == Fate.DELIVERED ? "" : "(" + PlainText.label(fate) + ") ";
      record(packet.src() + " → " + packet.dest() + "  " + outcome + packet.body());
    }
  }

  @Override
  public void fault(FaultEvent event) {
    record("nemesis  " + event.effect());
  }

  @Override
  public LogSink openLog(String node) {
    // Strip the timestamp of a simulated node's log line, because its origin differs from that of
    // the printed times.
    return line -> record(node + " STDERR  " + line.substring(line.indexOf(' ') + 1));
  }

  private boolean isRecording() {
    return originNanos >= 0 && !hasReachedMoment;
  }

  private void record(String event) {
    if (isRecording()) {
      double seconds = (run.loop().nowNanos() - originNanos) / 1e9;
      events.addLast(format("  %7.3f s  %s", seconds, PlainText.cut(event, MAX_EVENT_CHARS)));
      if (events.size() > MAX_EVENTS) {
        events.removeFirst();
      }
    }
  }
}
