package glomers.bench.node.jvm;

import glomers.bench.node.log.OutputLines;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * The {@code System.out} and {@code System.err} of one simulated Java node. As in a process, {@code
 * System.out} writes to STDOUT until {@code Nodes.run} redirects it. Not thread-safe.
 */
final class JavaStreams {
  private final ByteArrayOutputStream stdout = new ByteArrayOutputStream();
  private final OutputLines stderr;
  private PrintStream out = new PrintStream(stdout, false, StandardCharsets.UTF_8);
  private PrintStream err;
  private boolean isForwarding;

  JavaStreams(Consumer<String> log) {
    stderr =
        new OutputLines("STDERR", line -> log.accept(new String(line, StandardCharsets.UTF_8)));
    err = new PrintStream(stderr, false, StandardCharsets.UTF_8);
  }

  PrintStream out() {
    return out;
  }

  PrintStream err() {
    return err;
  }

  void setOut(PrintStream stream) {
    out = stream;
  }

  void setErr(PrintStream stream) {
    err = stream;
  }

  /**
   * Writes what the JDK or a shared library has printed for this node. The program's own stream may
   * print through the JDK again, for example to a logger; that output goes directly to STDERR.
   */
  void forward(PrintStream stream, byte[] bytes, int offset, int length) {
    if (isForwarding) {
      stderr.write(bytes, offset, length);
      return;
    }
    isForwarding = true;
    try {
      stream.write(bytes, offset, length);
    } finally {
      isForwarding = false;
    }
  }

  boolean hasStdout() {
    return stdout.size() > 0;
  }

  /** Removes and returns what the program has printed to STDOUT. */
  byte[] takeStdout() {
    byte[] printed = stdout.toByteArray();
    stdout.reset();
    return printed;
  }

  void endLogLine() {
    stderr.endOpen();
  }
}
