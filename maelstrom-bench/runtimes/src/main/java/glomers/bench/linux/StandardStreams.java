package glomers.bench.linux;

import glomers.bench.linux.Kernel.Pipe;
import glomers.bench.node.log.OutputLines;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A node's STDIN, STDOUT and STDERR. They are real pipes, so a node can wait for them with any
 * system call.
 */
final class StandardStreams {

  static final int STDIN = 0;
  static final int STDOUT = 1;
  static final int STDERR = 2;

  final Pipe stdin;
  final Pipe stdout;
  final Pipe stderr;

  private final Kernel kernel;
  private final OutputLines output;
  private final OutputLines errors;
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
  private boolean mayHoldInput;

  /**
   * Whether STDIN has been written to since the node last ran, so that it is known to hold input.
   */
  private boolean holdsInput;

  StandardStreams(Kernel kernel, OutputLines output, OutputLines errors) {
    this.kernel = kernel;
    this.output = output;
    this.errors = errors;
    stdin = kernel.pipe();
    stdout = kernel.pipe();
    stderr = kernel.pipe();
  }

  /** Makes the bench's ends of the pipes non-blocking, once the node has started. */
  void stopBlocking() {
    kernel.setNonBlocking(stdin.writeFd());
    kernel.setNonBlocking(stdout.readFd());
    kernel.setNonBlocking(stderr.readFd());
  }

  void addInput(byte[] line) {
    unsent.add(ByteBuffer.wrap(line));
  }

  /**
   * Writes as much queued input as fits into the STDIN pipe, and returns whether anything was
   * written.
   */
  boolean feed() {
    boolean hasWritten = false;
    while (!unsent.isEmpty() && kernel.write(stdin.writeFd(), unsent.element())) {
      hasWritten = true;
      if (!unsent.element().hasRemaining()) {
        unsent.remove();
      }
    }
    mayHoldInput |= hasWritten;
    holdsInput |= hasWritten;
    return hasWritten;
  }

  /** Records that a thread is about to run, and may read from STDIN. */
  void beginTurn() {
    holdsInput = false;
  }

  /** Returns whether a read from STDIN would return at once. */
  boolean hasInput() {
    mayHoldInput = holdsInput || mayHoldInput && kernel.isReady(stdin.readFd(), Kernel.POLLIN);
    return mayHoldInput;
  }

  /**
   * Returns whether a read from an empty STDIN blocks. The node shares this flag with the bench.
   */
  boolean isInputBlocking() {
    return (kernel.call(Syscall.FCNTL, stdin.readFd(), Kernel.F_GETFL, 0) & Kernel.O_NONBLOCK) == 0;
  }

  /**
   * Forwards the node's output to the simulation, and returns whether a pipe may have been full.
   */
  boolean drain() {
    byte[] logged = kernel.read(stderr.readFd());
    writeErrors(logged);
    byte[] sent = kernel.read(stdout.readFd());
    writeOutput(sent);
    return Math.max(logged.length, sent.length) >= SeccompFilter.MAX_ATOMIC_WRITE_BYTES / 2;
  }

  void writeErrors(byte[] bytes) {
    if (bytes.length > 0) {
      errors.write(bytes, 0, bytes.length);
    }
  }

  void writeOutput(byte[] bytes) {
    if (bytes.length > 0) {
      output.write(bytes, 0, bytes.length);
    }
  }

  void close() {
    kernel.close(stdin);
    kernel.close(stdout);
    kernel.close(stderr);
  }
}
