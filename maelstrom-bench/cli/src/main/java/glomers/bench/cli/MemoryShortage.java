package glomers.bench.cli;

import glomers.bench.text.PlainText;
import java.io.PrintWriter;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Reports that the bench is out of memory, and suggests what to do. */
final class MemoryShortage {

  private static final int MEBIBYTE = 1 << 20;

  /** The interval between garbage collection checks. Tests shorten it to save processor time. */
  private static final long LOOK_MILLIS = Long.getLong("glomers.collectorLookMillis", 2_000);

  private static final long MEBIBYTES = Runtime.getRuntime().maxMemory() / MEBIBYTE;

  /** The commands that read files instead of running nodes. */
  private static final Set<String> READERS =
      Set.of("check", "analyze", "report", "merge", "limits", "serve");

  /** Formatted in advance, because formatting needs memory. */
  private static volatile String sentence = sentenceFor("");

  private static final AtomicBoolean IS_REPORTED = new AtomicBoolean();

  /**
   * A memory reserve that is released when memory runs out, so that the error message can still be
   * printed.
   */
  private static volatile byte[] reserve = {};

  private MemoryShortage() {}

  private static String sentenceFor(String command) {
    String advice =
        READERS.contains(command)
            ? "Use a smaller input"
            : "Lower --rate, --time-limit, --concurrency or --node-count";
    return PlainText.format(
        "maelstrom-bench ran out of its %,d MiB of memory. %s, or set GLOMERS_JVM_OPTIONS=-Xmx%dm.",
        MEBIBYTES, advice, 2 * MEBIBYTES);
  }

  /** Returns whether an {@link OutOfMemoryError} caused the failure. Does not allocate. */
  static boolean isCauseOf(Throwable failure) {
    return failure instanceof OutOfMemoryError || failure != null && isCauseOf(failure.getCause());
  }

  /** Prints the error message once, even if several threads run out of memory. */
  static void reportOnce(PrintWriter err) {
    reserve = null;
    if (IS_REPORTED.compareAndSet(false, true)) {
      err.println(sentence);
    }
  }

  /**
   * Installs handlers that terminate the process when memory runs out.
   *
   * <p>An {@link OutOfMemoryError} in any thread is fatal, because other threads could wait forever
   * for that thread. Garbage collection thrashing is fatal too, because it can last for hours
   * before the JVM throws the error.
   *
   * @param status the exit status to use
   */
  static void endsTheProcess(String command, int status, PrintWriter err) {
    sentence = sentenceFor(command);
    reserve = new byte[MEBIBYTE];

    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      if (isCauseOf(failure)) {
        reportOnce(err);
        System.exit(status); // the shutdown hook kills the nodes
      }
      err.println("Exception in thread \"" + thread.getName() + "\"");
      failure.printStackTrace(err);
    });
    Thread.ofPlatform()
        .daemon()
        .name("memory watch")
        .start(() -> {
          awaitOverload();
          reportOnce(err);
          System.exit(status);
        });
  }

  /**
   * Blocks until the JVM is thrashing: in five consecutive intervals, garbage collection takes
   * nearly all the time and the heap stays full.
   */
  private static void awaitOverload() {
    long collectedMillis = 0;
    long lastNanos = System.nanoTime();
    for (int overloadedLooks = 0; overloadedLooks < 5; ) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
      long nanos = System.nanoTime();
      long millis =
          ManagementFactory.getGarbageCollectorMXBeans().stream()
              .mapToLong(GarbageCollectorMXBean::getCollectionTime)
              .sum();
      Runtime heap = Runtime.getRuntime();
      boolean isFull = heap.totalMemory() - heap.freeMemory() >= 0.8 * heap.maxMemory();
      boolean isOverloaded =
          (millis - collectedMillis) * 1e6 >= 0.9 * (nanos - lastNanos) && isFull;
      overloadedLooks = isOverloaded ? overloadedLooks + 1 : 0;
      collectedMillis = millis;
      lastNanos = nanos;
    }
  }
}
