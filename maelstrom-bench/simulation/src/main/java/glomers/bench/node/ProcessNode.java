package glomers.bench.node;

import glomers.bench.network.Packet;
import glomers.bench.text.Seconds;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A node that is a process of the operating system: any program that speaks lines of JSON on its
 * standard streams.
 */
public final class ProcessNode extends ServerNode {

  /** How long the newline behind a message may be on its way. */
  private static final long MAX_OPEN_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long MAX_KILL_MILLIS = 5_000;
  private static final long MAX_DRAIN_MILLIS = 500;
  private static final byte[] END = {};

  private final List<String> command;
  private Incarnation incarnation;
  private boolean isPaused;

  /**
   * What is done to the node's processes, one thing after the other. The system takes its time with
   * each, and the loop has all other nodes to serve meanwhile.
   */
  private final ExecutorService deeds =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("deeds").factory());

  /**
   * A node that is not started yet.
   *
   * @param command the words that start it, the first of them an absolute path
   */
  public ProcessNode(List<String> command, NodeOutput output) {
    super(output);
    this.command = command;
  }

  @Override
  public void start() {
    incarnation = new Incarnation();
    deeds.execute(incarnation::start);
  }

  @Override
  public String kill() {
    later(Incarnation::kill);
    incarnation = null;
    isPaused = false;
    return "";
  }

  @Override
  public void awaitSystem() {
    CompletableFuture.runAsync(() -> {}, deeds).join();
  }

  @Override
  public void pause() {
    isPaused = true;
    later(receiver -> receiver.signal("STOP"));
  }

  @Override
  public void resume() {
    isPaused = false;
    later(receiver -> receiver.signal("CONT"));
  }

  /** Does something to the present process, if there is one, when it has been started. */
  private void later(Consumer<Incarnation> deed) {
    Incarnation receiver = incarnation;
    deeds.execute(() -> {
      if (receiver != null && receiver.process != null) {
        deed.accept(receiver);
      }
    });
  }

  @Override
  public boolean isThere() {
    return incarnation != null;
  }

  /** Queues a message for the process, however far behind it is. */
  @Override
  public void receive(Packet packet) {
    if (incarnation != null) {
      incarnation.input.add(packet.toLine());
    }
  }

  @Override
  public void checkIsUp() {
    if (incarnation != null && incarnation.process != null && !incarnation.process.isAlive()) {
      ended();
    }
  }

  private void ended() {
    String how =
        " exited with status "
            + incarnation.process.exitValue()
            + " at "
            + Seconds.of(loop.nowNanos());
    String sentence =
        output.name() + how + exception().map(": "::concat).orElse("") + "." + lastWords();
    incarnation = null;
    output.crashed(sentence);
  }

  @Override
  public String lastWords() {
    return incarnation == null
        ? ""
        : OutputLines.lastWords(incarnation.errors, incarnation.messages);
  }

  /** One process and the three threads that serve its streams. */
  private final class Incarnation {
    private final BlockingQueue<byte[]> input = new LinkedBlockingQueue<>();
    private final OutputLines errors = new OutputLines("STDERR", this::log);
    private final OutputLines messages =
        new OutputLines("STDOUT", line -> post(() -> output.take(line, errors::paragraph)));

    /** Null until it has been started, and for ever if it cannot be. */
    private volatile Process process;

    private Thread errorReader;

    void start() {
      try {
        process =
            new ProcessBuilder(command)
                .directory(Path.of(System.getProperty("java.io.tmpdir")).toFile())
                .start();
      } catch (IOException e) {
        post(() -> {
          incarnation = null;
          output.crashed(output.name() + " could not be started: " + e.getMessage());
        });
        return;
      }
      thread("stdin", this::writeInput);
      errorReader = thread("stderr", () -> read(process.getErrorStream(), errors, () -> {}));
      thread("stdout", this::readMessages);
    }

    /** To the process and what it has started. */
    void signal(String signal) {
      StringBuilder pids = new StringBuilder().append(process.pid());
      process.descendants().forEach(child -> pids.append(' ').append(child.pid()));
      try {
        // The shell's own kill: a separate program of that name need not be installed.
        ProgramFile.status("sh", "-c", "kill -" + signal + " " + pids);
      } catch (IOException e) {
        throw new IllegalStateException("cannot send signals: there is no sh", e);
      }
    }

    private void log(byte[] line) {
      String text = new String(line, StandardCharsets.UTF_8);
      output.log(text, text);
    }

    private Thread thread(String stream, Runnable body) {
      return Thread.ofPlatform().daemon().name(output.name() + " " + stream).start(body);
    }

    /** Has the loop do something, unless this process is the node no more by then. */
    private void post(Runnable action) {
      loop.post(() -> {
        if (incarnation == this) {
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
        // The process is gone, which the reader of its output is about to tell.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    /**
     * Reads a stream to its end.
     *
     * @param onPause called when nothing more comes for now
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
        // The stream was closed under us: the process was killed.
      }
      lines.endOpen();
    }

    private void readMessages() {
      read(process.getInputStream(), messages, this::expectNewline);
      awaitEnd(Long.MAX_VALUE);
      post(ProcessNode.this::ended);
    }

    /** Waits until the process has ended and all that it told people is logged. */
    private void awaitEnd(long maxMillis) {
      try {
        process.waitFor(maxMillis, TimeUnit.MILLISECONDS);
        errorReader.join(MAX_DRAIN_MILLIS); // a grandchild may keep the stream open
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      input.add(END);
    }

    /** Some write a message and its newline one after the other. */
    private void expectNewline() {
      byte[] open = messages.open();
      Runnable complain =
          () -> {
            if (incarnation == this && !isPaused && Arrays.equals(messages.open(), open)) {
              output.takeOpen(open, errors::paragraph);
            }
          };
      if (NodeOutput.holdsMessage(open)) {
        post(() -> loop.after(MAX_OPEN_NANOS, complain));
      }
    }

    /** SIGKILL, to the process and what it has started; what it said before is logged. */
    void kill() {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      // Not by its own method, which closes its streams with what is still in them.
      process.toHandle().destroyForcibly();
      awaitEnd(MAX_KILL_MILLIS);
      process.destroyForcibly(); // for the streams, which a grandchild may keep open
    }
  }
}
