package glomers.bench.node.log;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.BlockedThread.Reason;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the waiting threads in the dump that a JVM prints when it receives SIGQUIT. The dump leaves
 * out virtual threads that are waiting. Thread-safe.
 */
public final class JvmThreadDump {
  private static final String STATE = "java.lang.Thread.State: ";
  private static final String LAST_LINE = "JNI global ref";

  /** Starts the entry of a helper thread that the JVM creates with its first virtual thread. */
  private static final String VIRTUAL_THREAD_HELPER = "\"VirtualThread-";

  /** Captures a frame's package, its class and method, its file and its line. */
  private static final Pattern FRAME =
      Pattern.compile("at ((?:[^.(]+\\.)*)([^.(]+\\.[^.(]+)\\((?:.*/)?([^:]+)(?::(\\d{1,9}))?\\)");

  private static final Pattern LIBRARY =
      Pattern.compile("(java|jdk|sun|kotlinx?|scala|clojure|glomers\\.core)\\.");

  private final List<BlockedThread> threads = new ArrayList<>();
  private final CountDownLatch completion = new CountDownLatch(1);
  private boolean hasVirtualThreads;

  /** Whether the node runs on maelstrom-core, whose virtual thread only reads the input. */
  private boolean usesCore;

  // The thread that is being read.
  private final List<Frame> ownFrames = new ArrayList<>();
  private String state = "";

  /** The library's method that the program has called, such as {@code Thread.join}. */
  private String waitingCall = "";

  /**
   * Takes over both streams of a node, because the JVM's options decide which of them gets the
   * dump. The run must have ended.
   */
  public JvmThreadDump(OutputLines output, OutputLines errors) {
    output.divertTo(this::read);
    errors.divertTo(this::read);
  }

  /** Returns whether a process is a JVM. SIGQUIT would end any other process. */
  public static boolean isJvm(ProcessHandle process) {
    return process.info().command().filter(path -> path.endsWith("/bin/java")).isPresent();
  }

  private synchronized void read(byte[] bytes) {
    String line = new String(bytes, StandardCharsets.UTF_8).strip();
    Matcher frame = FRAME.matcher(line);
    if (line.startsWith(STATE)) {
      state = line.substring(STATE.length());
    } else if (frame.matches()) {
      readFrame(frame);
    } else if (line.isEmpty()) {
      endThread();
    } else if (line.startsWith(VIRTUAL_THREAD_HELPER)) {
      hasVirtualThreads = true;
    } else if (line.startsWith(LAST_LINE)) {
      completion.countDown();
    }
  }

  private void readFrame(Matcher frame) {
    usesCore |= frame.group(1).startsWith("glomers.core.");
    if (frame.group(4) != null && !LIBRARY.matcher(frame.group(1)).lookingAt()) {
      String file = frame.group(1).replace('.', '/') + frame.group(3);
      ownFrames.add(new Frame(file, Integer.parseInt(frame.group(4)), frame.group(2)));
    } else if (ownFrames.isEmpty()) {
      waitingCall = frame.group(2);
    }
  }

  private void endThread() {
    boolean isWaiting =
        state.startsWith("BLOCKED") || state.contains("WAITING") && !state.contains("sleeping");
    // The event loop of maelstrom-core waits for input inside Nodes.run.
    if (isWaiting && !ownFrames.isEmpty() && !waitingCall.equals("Nodes.run")) {
      List<Frame> stack = ownFrames.stream().limit(Origin.MAX_FRAMES).toList();
      threads.add(BlockedThread.at(Origin.UNKNOWN.at(stack), reason(), false));
    }
    ownFrames.clear();
    state = "";
    waitingCall = "";
  }

  private Reason reason() {
    if (state.startsWith("BLOCKED") || waitingCall.startsWith("ReentrantLock.")) {
      return Reason.MUTEX;
    } else if (waitingCall.contains("Lock.")) {
      return Reason.READ_WRITE_LOCK;
    } else if (waitingCall.contains("Future")) {
      return Reason.FUTURE;
    } else if (waitingCall.matches(".*(Queue|Deque)\\..*")) {
      return Reason.QUEUE;
    }
    return waitingCall.matches(".*\\.(join|awaitTermination|close)")
        ? Reason.OTHER_THREADS
        : Reason.CONDITION;
  }

  public boolean isComplete() {
    return completion.getCount() == 0;
  }

  /** Waits until the JVM has printed all threads, or the time is up. */
  public void await(long maxMillis) {
    try {
      completion.await(maxMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the threads that wait in the program's own code. If the handlers may be virtual
   * threads, it leaves out the threads that may only be waiting for work.
   */
  public synchronized List<BlockedThread> blockedThreads() {
    if (!hasVirtualThreads || usesCore) {
      return List.copyOf(threads);
    }
    return Stream.concat(
            threads.stream().filter(thread -> !thread.reason().isNormalWhenIdle()),
            Stream.of(BlockedThread.at(Origin.UNKNOWN, Reason.UNSEEN, false)))
        .toList();
  }
}
