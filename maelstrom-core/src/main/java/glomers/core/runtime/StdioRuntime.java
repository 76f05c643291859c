package glomers.core.runtime;

import glomers.core.message.Message;
import glomers.core.message.WireSize;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Runs a node program as a process under Maelstrom: messages as lines of JSON on STDIN and STDOUT,
 * words for people on STDERR.
 *
 * <p>A virtual thread reads lines into a bounded queue; one loop feeds the node, fires its timers
 * and writes whole lines, which go out when the queue has run dry. A node that was only initialized
 * keeps its {@link Silence}. At the end of STDIN, and on SIGTERM, what is queued is finished first.
 */
public final class StdioRuntime {

  /** How much output may gather while more input waits. */
  private static final int MAX_OUTPUT_BYTES = 1 << 16;

  /**
   * What waits was decoded already, and is copied by each collection of garbage: more than keeps
   * both threads busy would cost time instead of sparing it.
   */
  private static final int MAX_QUEUED_BYTES = 1 << 17;

  private static final int MAX_FINISH_SECONDS = 5;
  private static final int STATUS_OUTPUT_BROKEN = 1;
  private static final int STATUS_USAGE = 2;
  private static final int STATUS_NODE_FAILED = 3;

  private final NodeProgram<?, ?> program;
  private final List<String> arguments;
  private final MessageCodec codec;
  private final MessageEncoder output;
  private final InputStream in;
  private final OutputStream out;
  private final PrintStream err;
  private final Silence silence;
  private final NodeHost host;
  private final CountDownLatch finished = new CountDownLatch(1);
  private final BlockingQueue<Batch> queue = new LinkedBlockingQueue<>();

  /** What may still be read ahead, in bytes: a reader that is too fast waits. */
  private final Semaphore room = new Semaphore(MAX_QUEUED_BYTES);

  /** Lines that were read at once, and how much of the room they take. */
  private record Batch(List<Inbound> lines, int bytes) {}

  /** Behind it nothing is read any more. */
  private static final Batch END = new Batch(List.of(), 0);

  /** Where the journal is, if there is one. Then the output goes that way, too. */
  private Optional<FileDisk> disk = Optional.empty();

  /** Why the reader's or the disk's thread has ended too early, if it has. */
  private volatile Throwable failure;

  /**
   * A program on the given streams. Nothing else may write to {@code out}.
   *
   * @throws IllegalArgumentException if the arguments are no options
   */
  public StdioRuntime(
      NodeProgram<?, ?> program,
      List<String> arguments,
      InputStream in,
      OutputStream out,
      PrintStream err) {
    this.program = program;
    this.arguments = List.copyOf(arguments);
    this.codec = NodeHost.codecFor(program);
    this.output = new MessageEncoder(codec, this::release);
    this.in = in;
    this.out = out;
    this.err = err;
    this.silence = new Silence(System::nanoTime, this::gather);
    this.host = new NodeHost(program, Options.parse(arguments), new RealPlatform());
  }

  /**
   * Runs a program on the process's own streams, and ends the process when its input has ended:
   * with status 0; with 1 if its input cannot be read, nobody reads its output any more, or its
   * journal cannot be kept, 2 if its options make no sense, 3 if the node has failed.
   */
  static void main(Supplier<NodeProgram<?, ?>> program, String[] arguments) {
    OutputStream stdout = new FileOutputStream(FileDescriptor.out);
    System.setOut(System.err); // whatever a library may print must not look like a message
    try {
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
      // The host has logged where; what the node has said so far was still true.
      System.err.println("the node has ended: it " + e);
      Runtime.getRuntime().halt(STATUS_NODE_FAILED);
    } catch (RuntimeException | Error e) {
      try {
        System.err.println("the node has ended: " + e);
        e.printStackTrace();
      } finally { // there may be no memory for words
        Runtime.getRuntime().halt(STATUS_NODE_FAILED);
      }
    }
  }

  /**
   * SIGTERM is no failure: take no more input, finish what is queued, leave with status 0. A
   * program that ends itself leaves at once, with its own status: the loop may be what is ending
   * it.
   */
  private void finishOnSignal() {
    if (!isEndedBySignal()) {
      return;
    }
    queue.add(END);
    try {
      if (finished.await(MAX_FINISH_SECONDS, TimeUnit.SECONDS)) {
        Runtime.getRuntime().halt(0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Java's own handler of signals waits for this hook, so its thread is still there. */
  private static boolean isEndedBySignal() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
  }

  /**
   * Feeds the node until its input has ended and all of it has been handled.
   *
   * @throws IllegalArgumentException if the program's options make no sense
   * @throws UncheckedIOException if the input cannot be read, nobody reads the output any more, or
   *     the journal cannot be kept
   * @throws NodeFailure if the node has failed at something else than a client's request; what it
   *     had said before has gone out
   */
  public void run() {
    Thread.ofVirtual().name("stdin").start(this::read);
    try {
      for (boolean isOver = false; !isOver; ) {
        if (queue.isEmpty()) {
          output.flush();
        }
        boolean wasStarted = host.node().isPresent();
        long waitNanos = silence.nanosUntil(host.nextTimerNanos());
        Batch batch = queue.poll(waitNanos, TimeUnit.NANOSECONDS);
        if (batch != null) {
          isOver = batch == END;
          room.release(batch.bytes);
          for (Inbound line : batch.lines) {
            silence.hear(line);
            host.receive(line);
          }
        }
        silence.endIfDue();
        host.runTimers();
        if (!wasStarted && host.node().isPresent()) {
          output.flush(); // init has to be answered in time, whatever else there is to do
          rehearse();
        }
      }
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

  /**
   * Ends the loop when it has done what is queued. Otherwise the node would run on without input or
   * output.
   */
  private void fail(Throwable e) {
    failure = e;
    queue.add(END);
  }

  private void rehearse() {
    try {
      Rehearsal.run(program, arguments, codec);
    } catch (IOException | RuntimeException e) {
      err.println("the node is not warmed up: " + e);
    }
  }

  /** Reads lines and decodes them, so that half of the work is done beside the loop. */
  private void read() {
    try {
      var reader = new LineReader(in, WireSize.MAX_LINE_BYTES + 1); // enough to see one is too long
      for (byte[] lines = reader.nextLines(); lines != null; lines = reader.nextLines()) {
        var batch =
            new Batch(LineDecoder.decode(codec, lines), Math.min(lines.length, MAX_QUEUED_BYTES));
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

  /** Where whole lines go: out, or first to the disk, whose thread lets them out. */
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
    /** Without a seed of our own it would be the clock's: nodes start in the same millisecond. */
    private final RandomGenerator random = new SplittableRandom(Entropy.nextLong());

    @Override
    public long nanoTime() {
      return silence.nanoTime();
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
      silence.say(message);
    }

    @Override
    public Disk disk(String folder, String file) {
      Path path = Path.of(folder, file);
      disk =
          Optional.of(
              new FileDisk(path, StdioRuntime.this::print, StdioRuntime.this::fail, this::log));
      return disk.get();
    }

    @Override
    public void log(String line) {
      err.println(line);
    }
  }
}
