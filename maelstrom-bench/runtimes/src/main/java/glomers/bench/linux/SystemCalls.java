package glomers.bench.linux;

import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;

/**
 * Dispatches the system call that a thread has entered. A handler sets the result itself, makes the
 * thread wait, or does neither, in which case the kernel executes the call. A call without a
 * handler is refused, because it could block, read real time or modify the host.
 */
final class SystemCalls {

  private final TracedNode node;
  private final TimeCalls time;
  private final FileCalls files;
  private final StreamCalls streams;
  private final PathCalls paths;
  private final ProcessCalls processes;
  private final GuardedCalls guarded;

  SystemCalls(TracedNode node, TimeCalls time) {
    this.node = node;
    this.time = time;
    this.files = new FileCalls(node);
    this.streams = new StreamCalls(node, time, files);
    this.paths = new PathCalls(node);
    this.processes = new ProcessCalls(node);
    this.guarded = new GuardedCalls(node);
  }

  /** Handles the call that a thread has entered, and returns whether that ends its turn. */
  boolean handle(TracedThread thread) {
    long number = thread.registers.syscallNumber();
    Syscall call = Syscall.of(number).orElse(null);
    if (call != null && call.filter == Syscall.Filter.CHECK) {
      guarded.handle(thread, call);
      return false;
    }
    if (call == null || !handle(thread, call)) {
      throw new Guest.Unsupported(
          PlainText.format(
              "%s made the system call %s%s, which the bench does not simulate",
              node.name(), Syscall.nameOf(number), detail(thread)),
          Guest.Unsupported.USE_PROCESSES);
    }
    return true;
  }

  private boolean handle(TracedThread thread, Syscall call) {
    if (call == Syscall.EXECVE) {
      processes.requireSingleThread(thread);
    }
    boolean isHandled =
        call == Syscall.FUTEX
            ? node.futexes.handle(thread)
            : streams.handle(thread, call)
                || time.handle(thread, call)
                || processes.handle(thread, call)
                || paths.handle(thread, call)
                || files.handle(thread, call)
                || node.signals.handle(thread, call)
                || node.timers.handle(thread, call);
    if (mayBePolling(thread, call)) {
      node.scheduler.countBusyTurn(thread);
    }
    return isHandled;
  }

  /**
   * Returns whether repeating a call may indicate a polling loop. Calls that do real work return
   * false, even if a thread makes thousands in a row.
   */
  private boolean mayBePolling(TracedThread thread, Syscall call) {
    return switch (call) {
      case OPEN,
          OPENAT,
          CLOSE,
          STAT,
          LSTAT,
          NEWFSTATAT,
          STATX,
          READLINK,
          LSEEK,
          GETDENTS64,
          ACCESS,
          FACCESSAT,
          FACCESSAT2,
          READLINKAT,
          PWRITE64,
          PWRITEV,
          GETRANDOM,
          GETCPU ->
          false;
      case READ, WRITE, WRITEV ->
          switch (node.descriptor(thread, thread.intArgument(0)).kind()) {
            case OWN_FILE, MACHINE_FILE, RANDOM, STDOUT, STDERR -> false;
            default -> true;
          };
      default -> true;
    };
  }

  /** Describes the unsupported use of a system call that is only partly simulated. */
  private static String detail(TracedThread thread) {
    return switch (Syscall.of(thread.registers.syscallNumber()).orElse(null)) {
      case BIND, CONNECT, SENDTO, SENDMSG -> " with a network address";
      case FUTEX -> " with operation " + thread.intArgument(1);
      case TIMER_CREATE -> " to notify a thread";
      case SETITIMER, GETITIMER -> " for processor time";
      case null, default -> "";
    };
  }
}
