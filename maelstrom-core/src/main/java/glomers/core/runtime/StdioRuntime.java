package glomers.core.runtime;

import glomers.core.message.Message;
import glomers.core.message.WireSize;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.disk.FileDisk;
import glomers.core.runtime.disk.MembersFile;
import glomers.core.runtime.startup.Entropy;
import glomers.core.runtime.startup.Help;
import glomers.core.runtime.startup.StartupGate;
import glomers.core.runtime.startup.WarmUp;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.LineReader;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.runtime.wire.MessageEncoder;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Runs a node program as a process under Maelstrom. Messages are lines of JSON on STDIN and STDOUT,
 * and the log goes to STDERR.
 *
 * <p>A virtual thread reads lines into a bounded queue. A single event loop passes them to the
 * node, fires its timers, and flushes the output whenever the queue is empty. A node starts behind
 * a {@link StartupGate}. At the end of STDIN, or on SIGTERM, the loop finishes the queued input
 * before exiting. At the end of STDIN, it also keeps firing timers while a client waits for a
 * reply.
 */
public final class StdioRuntime {

  /** The output is flushed at this size even if more input is waiting. */
  private static final int MAX_OUTPUT_BYTES = 1 << 16;

  /**
   * The output is also flushed after this time, so that steady input cannot hold back heartbeats.
   */
  private static final long MAX_OUTPUT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * The capacity of the input queue, which is enough to keep both threads busy. A longer queue
   * would slow down garbage collection, because each collection copies the queued messages.
   */
  private static final int MAX_QUEUED_BYTES = 1 << 17;

  /** From this size on, the JVMs of a cluster are likely to compete for the processor. */
  private static final int LARGE_CLUSTER = 10;

  /** Leaves most of the 10 s in which Maelstrom expects {@code init_ok}. */
  private static final long WARM_UP_DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** As long as a client waits for a reply. */
  private static final int MAX_FINISH_SECONDS = 5;

  private static final int STATUS_OUTPUT_BROKEN = 1;
  private static final int STATUS_USAGE = 2;
  private static final int STATUS_NODE_FAILED = 3;

  private final long startNanos = System.nanoTime();
  private final NodeProgram<?, ?> program;
  private final List<String> arguments;
  private final MessageCodec codec;
  private final MessageEncoder output;
  private final InputStream in;
  private final OutputStream out;
  private final PrintStream err;
  private final StartupGate gate;
  private final NodeHost host;
  private final CountDownLatch finished = new CountDownLatch(1);
  private final BlockingQueue<Batch> queue = new LinkedBlockingQueue<>();

  /** The number of bytes that the reader may still queue before it blocks. */
  private final Semaphore room = new Semaphore(MAX_QUEUED_BYTES);

  /** Lines that were read together, and the bytes that they count against the queue's limit. */
  private record Batch(List<Inbound> lines, int bytes) {}

  /** Marks the end of the input. */
  private static final Batch END = new Batch(List.of(), 0);

  /** The node's disk, if it has one. All output then passes through the disk. */
  private Optional<FileDisk> disk = Optional.empty();

  /** The error that ended the reader thread or the disk's writer thread, or null. */
  private volatile Throwable failure;

  private volatile boolean isSignaled;
  private volatile Thread eventLoop;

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
    this.program = program;
    this.arguments = List.copyOf(arguments);
    this.codec = MessageCodec.forProgram(program);
    this.output = codec.newEncoder(this::release);
    this.in = in;
    this.out = out;
    this.err = err;
    this.gate = new StartupGate(System::nanoTime, this::gather);
    this.host = new NodeHost(program, Options.parse(arguments), new RealPlatform());
  }

  /**
   * Runs a program on the process's standard streams until the input ends. The exit status is 0 on
   * success, 1 if the input, the output or the journal fails, 2 if the options are invalid, and 3
   * if the node fails. With {@code --help}, it only prints the program's steps and options.
   */
  static void main(Supplier<NodeProgram<?, ?>> program, String[] arguments) {
    OutputStream stdout = new FileOutputStream(FileDescriptor.out);
    PrintStream console = System.out;
    System.setOut(System.err); // a library's output must not corrupt the message stream
    try {
      if (Help.isRequested(arguments)) {
        console.print(Help.text(program.get(), arguments));
        return;
      }
      var runtime =
          new StdioRuntime(
              program.get(),
              List.of(arguments),
              new FileInputStream(FileDescriptor.in),
              stdout,
              System.err);
      Runtime.getRuntime().addShutdownHook(new Thread(runtime::finishOnSignal));
      runtime.run();
      runtime.finished.countDown();
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(STATUS_USAGE);
    } catch (UncheckedIOException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(STATUS_OUTPUT_BROKEN);
    } catch (NodeFailure e) {
      // The host has logged the stack trace, and all earlier output has been flushed.
      System.err.println("the node is exiting because it " + e);
      Runtime.getRuntime().halt(STATUS_NODE_FAILED);
    } catch (RuntimeException | Error e) {
      try {
        System.err.println("the node is exiting: " + e);
        e.printStackTrace();
      } finally { // printing may fail if the heap is exhausted
        Runtime.getRuntime().halt(STATUS_NODE_FAILED);
      }
    }
  }

  /**
   * Handles SIGTERM by finishing the queued input and exiting with status 0. If the program itself
   * called exit, the hook returns at once, because the event loop may be the caller.
   */
  private void finishOnSignal() {
    if (!isEndedBySignal()) {
      return;
    }
    isSignaled = true;
    queue.add(END);
    try {
      if (finished.await(MAX_FINISH_SECONDS, TimeUnit.SECONDS)) {
        Runtime.getRuntime().halt(0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Detects a signal by the JVM's handler thread, which waits for the shutdown hooks. */
  private static boolean isEndedBySignal() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
  }

  /**
   * Runs the event loop until the input has ended and has been handled.
   *
   * @throws IllegalArgumentException if the program's options are invalid
   * @throws UncheckedIOException if the input, the output or the journal fails
   * @throws NodeFailure if the node fails outside a client request; its earlier output is flushed
   */
  public void run() {
    eventLoop = Thread.currentThread();
    Thread.ofVirtual().name("stdin").start(this::read);
    try {
      long flushedNanos = System.nanoTime();
      for (boolean isOver = false; !isOver; ) {
        if (queue.isEmpty() || System.nanoTime() - flushedNanos >= MAX_OUTPUT_DELAY_NANOS) {
          output.flush();
          flushedNanos = System.nanoTime();
        }
        boolean wasStarted = host.node().isPresent();
        long waitNanos = gate.nanosUntil(host.nextTimerNanos());
        Batch first = queue.poll(waitNanos, TimeUnit.NANOSECONDS);
        if (first != null) {
          isOver = handleQueuedInput(first);
        }
        gate.openIfDue();
        host.runTimers();
        if (!wasStarted && host.node().isPresent()) {
          warmUp();
        }
      }
      finishRequests();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      output.flush();
      disk.ifPresent(FileDisk::close);
    }
    switch (failure) {
      case null -> {}
      case Error e -> throw e;
      case RuntimeException e -> throw e;
      case Throwable e -> throw new IllegalStateException(e);
    }
  }

  /** Fires timers after the input has ended, because a request may be waiting for one. */
  private void finishRequests() throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_FINISH_SECONDS);
    while (host.hasUnansweredRequests() && failure == null && !isSignaled) {
      long waitNanos = gate.nanosUntil(host.nextTimerNanos());
      if (waitNanos > endNanos - System.nanoTime()) {
        err.println(
            "the input ended before every request had its reply. If the node needs other nodes or"
                + " a service such as lin-kv, run it on Maelstrom or on the bench");
        return;
      }
      output.flush();
      queue.poll(waitNanos, TimeUnit.NANOSECONDS); // a signal or a failure ends the wait
      host.runTimers();
    }
  }

  /**
   * Handles a batch and all that are already queued behind it, and returns whether the input has
   * ended. If timers ran in between, a slow node could time out on a reply that is in its own
   * queue.
   */
  private boolean handleQueuedInput(Batch first) {
    List<Batch> batches = new ArrayList<>(List.of(first));
    queue.drainTo(batches);
    for (Batch batch : batches) {
      if (batch == END) {
        return true;
      }
      room.release(batch.bytes);
      for (Inbound line : batch.lines) {
        gate.onInput(line);
        host.receive(line);
      }
    }
    return false;
  }

  /** Stops the event loop after the queued input, so that the node does not run on without I/O. */
  private void fail(Throwable e) {
    failure = e;
    queue.add(END);
  }

  /**
   * Clients start as soon as all nodes have sent {@code init_ok}. A node in a large cluster
   * therefore withholds that reply until it is warm; any other node replies first, and starts
   * faster.
   */
  private void warmUp() {
    BooleanSupplier hasTimeLeft = () -> System.nanoTime() - startNanos < WARM_UP_DEADLINE_NANOS;
    boolean isThorough =
        host.context().members().size() >= LARGE_CLUSTER && hasTimeLeft.getAsBoolean();
    if (!isThorough) {
      output.flush();
    }
    try {
      WarmUp warmUp = new WarmUp(program, arguments, codec);
      warmUp.loadCode();
      if (isThorough) {
        warmUp.compileCode(hasTimeLeft);
      }
    } catch (IOException | RuntimeException e) {
      err.println("the warm-up failed: " + e);
    }
  }

  /** Reads and decodes lines, which takes about half of the work off the event loop. */
  private void read() {
    try {
      var reader = new LineReader(in, WireSize.MAX_LINE_BYTES + 1); // detects an over-long line
      for (byte[] lines = reader.nextLines(); lines != null; lines = reader.nextLines()) {
        var batch = new Batch(codec.decodeLines(lines), Math.min(lines.length, MAX_QUEUED_BYTES));
        room.acquireUninterruptibly(batch.bytes);
        queue.add(batch);
      }
      queue.add(END);
    } catch (IOException e) {
      fail(new UncheckedIOException("cannot read STDIN: " + e.getMessage(), e));
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void gather(Message<?> message) {
    output.write(message);
    output.endLine();
    if (output.size() >= MAX_OUTPUT_BYTES) {
      output.flush();
    }
  }

  /** Writes complete lines to STDOUT, or passes them to the disk to release after the next sync. */
  private void release(byte[] lines) {
    disk.ifPresentOrElse(file -> file.outputWhenSafe(lines), () -> print(lines));
  }

  private void print(byte[] lines) {
    try {
      out.write(lines);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to STDOUT: " + e.getMessage(), e);
    }
  }

  private final class RealPlatform implements Platform {
    /** The default seed comes from the clock, and nodes often start in the same millisecond. */
    private final RandomGenerator random = new SplittableRandom(Entropy.nextLong());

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
    public void transmit(Message<?> message) {
      gate.send(message);
    }

    @Override
    public Disk disk(String folder, String file) {
      Path path = Path.of(folder, file);
      disk =
          Optional.of(
              new FileDisk(path, StdioRuntime.this::print, StdioRuntime.this::fail, this::log));
      MembersFile.checkAndRecord(
          Path.of(folder), host.context().self(), host.context().members(), this::log);
      return disk.get();
    }

    @Override
    public MessageCodec codec() {
      return codec;
    }

    @Override
    public boolean isNodeThread() {
      return Thread.currentThread() == eventLoop;
    }

    @Override
    public void log(String line) {
      err.println(line);
    }
  }
}
