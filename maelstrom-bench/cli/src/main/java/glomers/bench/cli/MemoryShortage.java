package glomers.bench.cli;

import java.io.PrintWriter;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Reports that the bench is out of memory, and suggests what to do. */
final class MemoryShortage {

  private static final int MEBIBYTE = 1 << 20;

  /** Shorter for tests, which would burn a core for ten seconds to see it. */
  private static final long LOOK_MILLIS = Long.getLong("glomers.collectorLookMillis", 2_000);

  private static final long MEBIBYTES = Runtime.getRuntime().maxMemory() / MEBIBYTE;

  private static final String SENTENCE =
      ("maelstrom-bench ran out of its %,d MiB of memory. Lower --rate, --time-limit or"
              + " --concurrency, or set GLOMERS_JVM_OPTIONS=-Xmx%dm.")
          .formatted(MEBIBYTES, 2 * MEBIBYTES);

  private static final AtomicBoolean IS_TOLD = new AtomicBoolean();

  /** Given up when memory runs out, so that there is some to say so. */
  private static volatile byte[] reserve = {};

  private MemoryShortage() {}

  /** Whether this is why something broke down. Needs no memory. */
  static boolean isCauseOf(Throwable failure) {
    return failure instanceof OutOfMemoryError || failure != null && isCauseOf(failure.getCause());
  }

  /** Says it, unless another thread, which has no memory left either, has said so already. */
  static void tellOnce(PrintWriter err) {
    reserve = null;
    if (IS_TOLD.compareAndSet(false, true)) {
      err.println(SENTENCE);
    }
  }

  /**
   * Ends the process when any of its threads has no memory left: without the one that reads a
   * node's output, say, the others would wait for ever. Ends it, too, when it does hardly anything
   * any more but look for memory, which can go on for hours before there is none at all.
   *
   * @param status the process's exit status then
   */
  static void endsTheProcess(int status, PrintWriter err) {
    reserve = new byte[MEBIBYTE];

    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      if (isCauseOf(failure)) {
        tellOnce(err);
        System.exit(status); // its hook kills the nodes
      }
      err.println("Exception in thread \"" + thread.getName() + "\"");
      failure.printStackTrace(err);
    });
    Thread.ofPlatform()
        .daemon()
        .name("memory watch")
        .start(() -> {
          awaitOverload();
          tellOnce(err);
          System.exit(status);
        });
  }

  /**
   * Waits until nearly all time goes into collecting garbage, for five looks in a row, with a heap
   * that is full all the same: there is too little memory to get anywhere.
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
