package glomers.bench.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Finds out whether a call on a descriptor would block, for a thread that has entered that call.
 *
 * <p>The bench polls a copy of the descriptor. If the system does not allow copying it, the bench
 * injects a poll into the thread, which is slower but gives the same result.
 */
final class Readiness {

  private static final String SIGNALFD = "anon_inode:[signalfd]";
  private static final String EPOLL = "anon_inode:[eventpoll]";
  private static final String FLAGS = "flags:";

  /** Frequent calls that cannot close a descriptor. */
  private static final Set<Syscall> KEEP_DESCRIPTORS =
      EnumSet.of(Syscall.READ, Syscall.WRITE, Syscall.EPOLL_WAIT, Syscall.EPOLL_PWAIT);

  private final TracedNode node;
  private final Kernel kernel;

  /** Counts the events after which a descriptor may have become ready. */
  private long changes;

  /**
   * The epoll instance that was polled last; null if there is none. Its copy is kept, because most
   * runtimes have a thread that always waits on one. A kept copy of a pipe would hide its closing.
   */
  private Descriptor kept;

  private int keptCopy;

  Readiness(TracedNode node) {
    this.node = node;
    this.kernel = node.kernel;
  }

  /** Records that the kernel may have made some descriptor ready. */
  void invalidate() {
    changes++;
  }

  /** Discards the results that a thread's turn may make stale. */
  void beginTurn(TracedThread thread) {
    // Short writes cause no stop, so with several processes any turn may make another process's
    // descriptor ready.
    if (thread.resumesIntoCall() || node.processes.size() > 1) {
      invalidate();
    }
    if (thread.resumesIntoCall()
        && !KEEP_DESCRIPTORS.contains(Syscall.of(thread.registers.syscallNumber()).orElse(null))) {
      releaseCopy();
    }
  }

  void releaseCopy() {
    if (kept != null) {
      kernel.close(keptCopy);
      kept = null;
    }
  }

  /** Wraps a condition so that its result is cached until the next {@link #invalidate}. */
  BooleanSupplier cached(BooleanSupplier condition) {
    return new BooleanSupplier() {
      private long evaluatedAt = -1;
      private boolean holds;

      @Override
      public boolean getAsBoolean() {
        if (evaluatedAt != changes) {
          evaluatedAt = changes;
          holds = condition.getAsBoolean();
        }
        return holds;
      }
    };
  }

  boolean isReady(TracedThread thread, int fd, int events) {
    Descriptor descriptor = node.descriptor(thread, fd);
    if (descriptor.kind() == Descriptor.Kind.CLOSED) {
      return true; // the call will fail at once
    }
    if (descriptor.kind() == Descriptor.Kind.STDIN && events == Kernel.POLLIN) {
      return node.streams.hasInput();
    }
    if (descriptor == kept) {
      return kernel.isReady(keptCopy, events);
    }
    // Do not copy a signalfd: it would report the bench's signals instead of the node's.
    int copy = descriptor.name().equals(SIGNALFD) ? -1 : thread.process.copyDescriptor(fd);
    if (copy < 0) {
      ByteBuffer request =
          ByteBuffer.allocate(3 * Long.BYTES) // a pollfd, and a timeout of zero
              .order(ByteOrder.LITTLE_ENDIAN)
              .putInt(fd)
              .putShort((short) events);
      long address = node.share(thread, 0, request.array());
      return thread.executeFirst(Syscall.PPOLL, address, 1, address + Long.BYTES) > 0;
    }
    boolean isReady = kernel.isReady(copy, events);
    if (descriptor.name().equals(EPOLL)) {
      releaseCopy();
      kept = descriptor;
      keptCopy = copy;
    } else {
      kernel.close(copy);
    }
    return isReady;
  }

  /** Returns the flags with which a descriptor was opened, such as {@code O_NONBLOCK}. */
  long flags(TracedThread thread, int fd) {
    int copy = thread.process.copyDescriptor(fd);
    if (copy >= 0) {
      long flags = kernel.call(Syscall.FCNTL, copy, Kernel.F_GETFL, 0);
      kernel.close(copy);
      return flags;
    }
    try {
      return Files.readAllLines(thread.process.proc("fdinfo/" + fd)).stream()
          .filter(line -> line.startsWith(FLAGS))
          .mapToLong(line -> Long.parseLong(line.substring(FLAGS.length()).strip(), 8))
          .sum();
    } catch (IOException e) {
      return 0; // the descriptor is not open, so the call will fail
    }
  }

  boolean isBlocking(TracedThread thread, int fd) {
    return (flags(thread, fd) & Kernel.O_NONBLOCK) == 0;
  }
}
