package glomers.bench.node.process;

import glomers.bench.network.Packet;
import glomers.bench.node.ExitPhrase;
import glomers.bench.node.Guest;
import glomers.bench.node.NodeOutput;
import glomers.bench.node.log.JvmThreadDump;
import glomers.bench.node.log.OutputLines;
import glomers.bench.node.origin.BlockedThread;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs any program as an operating-system process that exchanges JSON lines, with one thread for
 * each standard stream.
 */
final class ProcessGuest implements Guest {

  private static final long MAX_KILL_MILLIS = 5_000;
  private static final long MAX_DRAIN_MILLIS = 500;
  private static final long MAX_DUMP_MILLIS = 2_000;
  private static final byte[] END = {};

  private final List<String> command;
  private final Path directory;
  private final NodeOutput output;

  /**
   * Starts and signals the node's processes in order. These calls are slow, and must not block the
   * event loop.
   */
  private final Executor control;

  private final BlockingQueue<byte[]> input = new LinkedBlockingQueue<>();
  private final OutputLines errors = new OutputLines("STDERR", this::log);
  private final OutputLines messages;
  private final NewlineWatch newlines;

  /**
   * The node's process. It is null until the process has started, and stays null if the start
   * fails.
   */
  private volatile Process process;

  private Thread errorReader;

  private boolean isOver;
  private boolean isPaused;

  private ProcessGuest(List<String> command, Path directory, NodeOutput output, Executor control) {
    this.command = command;
    this.directory = directory;
    this.output = output;
    this.control = control;
    this.messages =
        new OutputLines("STDOUT", line -> post(() -> output.take(line, errors::paragraph)));
    this.newlines = new NewlineWatch(messages, output, errors::paragraph);
  }

  /** Returns a factory for one node's processes. The command must start with an absolute path. */
  static Function<World, Guest> starter(Path file, List<String> command, Path directory) {
    // The thread ends when it is idle, because a search starts thousands of nodes.
    Executor control =
        new ThreadPoolExecutor(
            0,
            1,
            100,
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("control").factory());
    return world -> {
      world.output().setProgram(file);
      return new ProcessGuest(command, directory, world.output(), control);
    };
  }

  @Override
  public void start() {
    control.execute(this::launch);
  }

  private void launch() {
    try {
      process = NodeProcesses.start(new ProcessBuilder(command).directory(directory.toFile()));
    } catch (IOException e) {
      post(() -> output.crashed(output.name() + " could not be started: " + e.getMessage()));
      return;
    }
    thread("stdin", this::writeInput);
    errorReader = thread("stderr", () -> read(process.getErrorStream(), errors, () -> {}));
    thread("stdout", this::readMessages);
  }

  /**
   * Queues a message for the process. The queue is unbounded, so a slow process never blocks the
   * event loop.
   */
  @Override
  public void receive(Packet packet) {
    input.add(packet.toLine());
  }

  @Override
  public void runTimers() {}

  @Override
  public long nextTimerNanos() {
    return Long.MAX_VALUE;
  }

  @Override
  public String lastOutput() {
    return OutputLines.lastOutput(errors, messages, output.exception())
        + "\n  Its working directory was "
        + (directory.equals(ProcessProgram.sharedDirectory())
            ? directory + ", as on Maelstrom."
            : "a new temporary directory.");
  }

  @Override
  public void setPaused(boolean isPaused) {
    this.isPaused = isPaused;
    newlines.setPaused(isPaused);
    control.execute(() -> signal(isPaused ? "STOP" : "CONT", processes()));
  }

  @Override
  public void awaitSystem() {
    CompletableFuture.runAsync(() -> {}, control).join();
  }

  @Override
  public void checkIsUp() {
    if (process != null && !process.isAlive()) {
      output.crashed(output.ending(ExitPhrase.of(process.exitValue())) + lastOutput());
    }
  }

  @Override
  public void end() {
    isOver = true;
    newlines.stop();
    control.execute(this::kill);
  }

  @Override
  public List<BlockedThread> blockedThreads() {
    List<ProcessHandle> jvms = processes().stream().filter(JvmThreadDump::isJvm).toList();
    // A JVM that has sent nothing may still be starting, and may not handle the signal yet.
    if (jvms.isEmpty() || isPaused || messages.lineCount() == 0) {
      return List.of();
    }
    var dump = new JvmThreadDump(messages, errors);
    signal("QUIT", List.of(jvms.getLast())); // any earlier JVM is a launcher
    dump.await(MAX_DUMP_MILLIS);
    return dump.blockedThreads();
  }

  /** Returns the process and its descendants. */
  private List<ProcessHandle> processes() {
    return process == null
        ? List.of()
        : Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
  }

  private static void signal(String signal, List<ProcessHandle> targets) {
    if (targets.isEmpty()) {
      return;
    }
    String pids =
        targets.stream().map(target -> "" + target.pid()).collect(Collectors.joining(" "));
    try {
      // Use the shell's built-in kill, because the kill program may not be installed.
      ProgramFile.status("sh", "-c", "kill -" + signal + " " + pids);
    } catch (IOException e) {
      throw new IllegalStateException("cannot send signals, because sh is not installed", e);
    }
  }

  /** Sends SIGKILL to the process and its descendants. Earlier output is still logged. */
  private void kill() {
    if (process != null) {
      NodeProcesses.kill(process);
      awaitEnd(MAX_KILL_MILLIS);
      process.destroyForcibly(); // closes the streams that a grandchild may keep open
    }
  }

  /** Waits until the process has exited and its STDERR has been logged. */
  private void awaitEnd(long maxMillis) {
    try {
      process.waitFor(maxMillis, TimeUnit.MILLISECONDS);
      errorReader.join(MAX_DRAIN_MILLIS); // a grandchild may keep the stream open
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    input.add(END);
  }

  private void log(byte[] line) {
    String text = new String(line, StandardCharsets.UTF_8);
    output.log(text, text);
  }

  private Thread thread(String stream, Runnable body) {
    return Thread.ofPlatform().daemon().name(output.name() + " " + stream).start(body);
  }

  /**
   * Schedules an action on the event loop, which is skipped if this process has been killed by
   * then.
   */
  private void post(Runnable action) {
    output.loop.post(() -> {
      if (!isOver) {
        action.run();
      }
    });
  }

  private void writeInput() {
    try (OutputStream stdin = process.getOutputStream()) {
      for (byte[] line = input.take(); line != END; line = input.take()) {
        stdin.write(line);
        if (input.isEmpty()) {
          stdin.flush();
        }
      }
    } catch (IOException e) {
      // The process has exited. The thread that reads its output reports that.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Reads a stream to its end.
   *
   * @param onPause called whenever no more input is available
   */
  private static void read(InputStream stream, OutputLines lines, Runnable onPause) {
    try (stream) {
      byte[] chunk = new byte[1 << 16];
      int count;
      while ((count = stream.read(chunk)) >= 0) {
        lines.write(chunk, 0, count);
        if (stream.available() == 0) {
          onPause.run();
        }
      }
    } catch (IOException e) {
      // The stream was closed because the process was killed.
    }
    lines.endOpen();
  }

  private void readMessages() {
    read(process.getInputStream(), messages, this::expectNewline);
    awaitEnd(Long.MAX_VALUE);
    post(this::checkIsUp);
  }

  private void expectNewline() {
    if (messages.open().length > 0) {
      post(newlines::check);
    }
  }
}
