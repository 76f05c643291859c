package glomers.bench.node.jvm;

import glomers.bench.network.Packet;
import glomers.bench.node.JavaGuest;
import glomers.bench.node.log.OutputLines;
import glomers.bench.node.origin.Origin;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.wire.MessageCodec;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * An incarnation of a {@link LoadedProgram}, which runs in its own {@link JavaEnvironment}. While
 * the node sleeps, its input, its output and its timers wait, as they do in a process.
 */
final class LoadedGuest extends JavaGuest {

  private static final String STDOUT_ADVICE =
      "\n  Until Nodes.run is called, System.out is the stream of messages. Print to System.err.";

  private final JavaEnvironment environment;
  private final OutputLines stdout;
  private final Queue<Runnable> unsent = new ArrayDeque<>();
  private final Queue<Packet> unread = new ArrayDeque<>();

  /** The rest of the event loop's current iteration. */
  private final Queue<Runnable> batch = new ArrayDeque<>();

  LoadedGuest(
      NodeProgram<?, ?> program,
      MessageCodec codec,
      List<String> arguments,
      World world,
      JavaEnvironment environment) {
    super(program, codec, arguments, world);
    this.environment = environment;
    this.stdout = new OutputLines("STDOUT", line -> world.output().take(line, () -> STDOUT_ADVICE));
    environment.failedStages.follow(this::currentRequest);
  }

  @Override
  public void receive(Packet packet) {
    unread.add(packet);
    runTimers();
  }

  /** Alternates between all queued input and the due timers, as a process's event loop does. */
  @Override
  public void runTimers() {
    work(); // finishes what a sleep has interrupted
    if (isAwake()) {
      unread.forEach(packet -> batch.add(() -> deliver(packet)));
      unread.clear();
      batch.add(this::runDueWork);
      work();
    }
  }

  private void runDueWork() {
    environment.background.runDue(nanoTime());
    super.runTimers();
  }

  private void work() {
    while (isAwake() && !unsent.isEmpty()) {
      unsent.remove().run();
    }
    while (isAwake() && !batch.isEmpty()) {
      run(batch.remove());
      flushStdout();
    }
  }

  /** Ends the run without a verdict if the program uses a member that this release lacks. */
  private void run(Runnable step) {
    try {
      environment.run(step);
    } catch (IncompatibleClassChangeError | NoClassDefFoundError e) {
      if (String.valueOf(e.getMessage()).replace('/', '.').contains("glomers.core.")) {
        throw Unsupported.withoutFallback(
            "The program failed with " + e, LoadedProgram.REBUILD_ADVICE);
      }
      throw e;
    }
  }

  /** Passes on what the program itself has printed to STDOUT. */
  private void flushStdout() {
    if (environment.streams.hasStdout()) {
      byte[] printed = environment.streams.takeStdout();
      stdout.write(printed, 0, printed.length);
    }
  }

  private boolean isAwake() {
    return environment.remainingSleepNanos() == 0;
  }

  @Override
  public long nextTimerNanos() {
    return isAwake()
        ? Math.min(super.nextTimerNanos(), environment.background.nextTimeNanos())
        : environment.nanoTime();
  }

  @Override
  protected void send(String src, String dest, byte[] json, Origin origin) {
    flushStdout();
    if (stdout.open().length > 0) { // the message continues the program's unterminated line
      stdout.write(json, 0, json.length);
      stdout.endOpen();
    } else if (isAwake()) {
      super.send(src, dest, json, origin);
    } else {
      unsent.add(() -> super.send(src, dest, json, origin));
    }
  }

  @Override
  public Optional<String> waitsFor() {
    return environment.call(super::waitsFor);
  }

  @Override
  public long nanoTime() {
    return environment.nanoTime();
  }

  @Override
  public long wallClockMillis() {
    return TimeUnit.NANOSECONDS.toMillis(environment.wallClockNanos());
  }

  @Override
  public boolean isNodeThread() {
    return !environment.background.isRunning();
  }

  @Override
  public void logHiddenException() {
    environment.failedStages.logFirstUnanswered(this::log);
  }

  @Override
  public void end() {
    environment.close();
  }

  @Override
  protected boolean hasDueBackgroundTask() {
    return environment.background.nextTimeNanos() <= nanoTime() + GuestConcurrency.MIN_DELAY_NANOS;
  }
}
