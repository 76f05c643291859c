package glomers.core.runtime;

import glomers.core.message.Message;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.disk.MembersFile;
import glomers.core.runtime.startup.Entropy;
import glomers.core.runtime.startup.StartupGate;
import glomers.core.runtime.startup.WarmUp;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The event loop of a node's process. It passes each message from a {@link StdinReader} to the
 * {@link NodeHost}, fires the node's timers, and flushes the {@link StdoutWriter}. The log goes to
 * STDERR.
 */
public final class StdioRuntime {

  /** How long the node may take to finish its work at the end: as long as a client waits. */
  public static final int MAX_FINISH_SECONDS = 5;

  /** A busy loop still flushes this often, so that steady input cannot hold back heartbeats. */
  private static final long MAX_OUTPUT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final long startNanos = System.nanoTime();
  private final NodeProgram<?, ?> program;
  private final List<String> arguments;
  private final MessageCodec codec;
  private final StdinReader input;
  private final StdoutWriter output;
  private final PrintStream err;
  private final NodeHost host;

  /** Holds back the node's timers and its messages to peers until the cluster has started. */
  private final StartupGate gate;

  /** The error that ended the reader's thread or the disk's thread, or null. */
  private volatile Throwable failure;

  private volatile boolean isStopped;
  private volatile Thread loopThread;

  /**
   * Creates a runtime on the given streams. Nothing else may write to {@code out}.
   *
   * @throws IllegalArgumentException if the arguments are not valid options
   */
  public StdioRuntime(
      NodeProgram<?, ?> program,
      List<String> arguments,
      InputStream in,
      OutputStream out,
      PrintStream err) {
    this(program, arguments, in, out, err, System::nanoTime);
  }

  /** Creates a runtime whose node and startup gate use the given monotonic clock. */
  StdioRuntime(
      NodeProgram<?, ?> program,
      List<String> arguments,
      InputStream in,
      OutputStream out,
      PrintStream err,
      LongSupplier clock) {
    this.program = program;
    this.arguments = List.copyOf(arguments);
    this.codec = MessageCodec.forProgram(program);
    this.input = new StdinReader(in, codec, this::fail);
    this.output = new StdoutWriter(out, codec);
    this.err = err;
    this.gate = new StartupGate(clock, output::write, codec.bodies()::snapshot);
    this.host = new NodeHost(program, Options.parse(arguments), new RealPlatform());
  }

  /**
   * Runs the event loop until the input has ended and has been handled.
   *
   * @throws IllegalArgumentException if the program's options are invalid
   * @throws UncheckedIOException if the input, the output or the journal fails
   * @throws NodeFailure if the node fails outside a client request; its earlier output is flushed
   */
  public void run() {
    loopThread = Thread.currentThread();
    input.start();
    try {
      loop();
      finishRequests();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      output.close();
    }
    rethrowFailure();
  }

  private void loop() throws InterruptedException {
    long flushedNanos = System.nanoTime();
    while (!input.hasEnded()) {
      if (input.isEmpty() || System.nanoTime() - flushedNanos >= MAX_OUTPUT_DELAY_NANOS) {
        output.flush();
        flushedNanos = System.nanoTime();
      }
      boolean hadNode = host.node().isPresent();

      // All queued input comes first, or a slow node could time out on a reply in its own queue.
      input.drain(nanosUntilNextTimer(), this::receive);
      gate.openIfDue();
      host.runTimers();

      if (!hadNode && host.node().isPresent()) {
        int clusterSize = host.context().members().size();
        WarmUp.afterInit(program, arguments, codec, clusterSize, startNanos, output::flush, err);
      }
    }
  }

  private void receive(Inbound line) {
    gate.onInput(line);
    host.receive(line);
  }

  private long nanosUntilNextTimer() {
    return gate.nanosUntil(host.nextTimerNanos());
  }

  /** Fires timers after the input has ended, because a request may be waiting for one. */
  private void finishRequests() throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_FINISH_SECONDS);
    while (host.hasUnansweredRequests() && !isStopped) {
      long waitNanos = nanosUntilNextTimer();
      if (waitNanos > endNanos - System.nanoTime()) {
        err.println(
            "the input ended before every request had its reply. If the node needs other nodes or"
                + " a service such as lin-kv, run it on Maelstrom or on the bench");
        return;
      }
      output.flush();
      input.drain(waitNanos, _ -> {}); // only waits; stop() ends the wait early
      host.runTimers();
    }
  }

  /** Stops the event loop after the queued input. Any thread may call this method. */
  public void stop() {
    isStopped = true;
    input.end();
  }

  /** Stops the event loop, so that the node does not run on without its input or its disk. */
  private void fail(Throwable e) {
    failure = e;
    stop();
  }

  private void rethrowFailure() {
    switch (failure) {
      case null -> {}
      case Error e -> throw e;
      case RuntimeException e -> throw e;
      case Throwable e -> throw new IllegalStateException(e);
    }
  }

  /** The node's view of the process: real output, clocks, randomness and files. */
  private final class RealPlatform implements Platform {
    /** The default seed comes from the clock, and nodes often start in the same millisecond. */
    private final RandomGenerator random = new SplittableRandom(Entropy.nextLong());

    @Override
    public void transmit(Message<?> message) {
      gate.send(message); // a reply passes straight through to the StdoutWriter
    }

    @Override
    public long nanoTime() {
      return gate.nanoTime();
    }

    @Override
    public long wallClockMillis() {
      return System.currentTimeMillis();
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public Disk disk(String folder, String file) {
      Disk disk = output.openDisk(Path.of(folder, file), StdioRuntime.this::fail, this::log);
      MembersFile.checkAndRecord(
          Path.of(folder), host.context().self(), host.context().members(), this::log);
      return disk;
    }

    @Override
    public MessageCodec codec() {
      return codec;
    }

    @Override
    public boolean isNodeThread() {
      return Thread.currentThread() == loopThread;
    }

    @Override
    public void log(String line) {
      err.println(line);
    }
  }
}
