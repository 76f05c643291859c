package glomers.bench.linux;

import glomers.bench.node.Guest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;

/** Handles the system calls about threads, processes and the processors that they run on. */
final class ProcessCalls {

  /** The number of processors that a node sees, regardless of the host. */
  private static final int CORES = 2;

  static final int WNOHANG = 1;
  private static final int P_PID = 1;

  private final TracedNode node;

  ProcessCalls(TracedNode node) {
    this.node = node;
  }

  /** Handles a system call, and returns false if this class is not responsible for it. */
  boolean handle(TracedThread thread, Syscall call) {
    TracedProcess process = thread.process;
    switch (call) {
      case SCHED_YIELD -> {
        node.wakeQueue.divert(thread);
        node.scheduler.yieldTurn();
        thread.setResult(0);
      }
      case GETPID, GETPGID, GETSID -> thread.setResult(process.virtualPid);
      case GETPPID -> thread.setResult(process.parent == null ? 1 : process.parent.virtualPid);
      case GETTID -> thread.setResult(thread.virtualTid);
      case GETRANDOM ->
          thread.setResult(node.fillRandomly(thread, thread.argument(0), thread.argument(1)));
      case SCHED_GETAFFINITY -> {
        process.writeLongs(thread.argument(2), (1L << CORES) - 1);
        thread.setResult(Long.BYTES);
      }
      case GETCPU -> {
        process.writeInt(thread.argument(0), 0);
        process.writeInt(thread.argument(1), 0);
        thread.setResult(0);
      }
      case SCHED_SETAFFINITY, SCHED_SETPARAM, SCHED_SETSCHEDULER, SETPRIORITY, SETPGID ->
          thread.setResult(0);
      case SET_TID_ADDRESS -> thread.exitFutex = thread.argument(0);
      case CLONE, FORK, VFORK, EXIT_GROUP -> {}
      case EXIT -> {
        // The kernel reports the main thread's exit only after all other threads have exited.
        if (thread.tid == process.pid) {
          thread.waitUninterruptibly(Wait.until(() -> node.threadsOf(process).size() == 1));
        }
      }
      case WAIT4 -> wait4(thread);
      case WAITID -> waitid(thread);
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Rejects an {@code execve} in a multithreaded process, because the kernel would terminate the
   * other threads outside the bench's control.
   */
  void requireSingleThread(TracedThread thread) {
    if (node.threadsOf(thread.process).size() > 1) {
      throw new Guest.Unsupported(
          node.name()
              + " called execve while it had several threads, which the bench does not simulate",
          "Set --bin to the program that it starts.");
    }
  }

  private void wait4(TracedThread thread) {
    long id = thread.argument(0);
    thread.registers.setArgument(0, node.realPid((int) id));
    awaitChild(thread, thread.intArgument(0), thread.argument(2));
    thread.afterCall =
        () -> {
          long child = node.virtualPid((int) thread.registers.result());
          thread.registers.setArgument(0, id);
          thread.registers.changeResult(child);
        };
  }

  private void waitid(TracedThread thread) {
    long id = thread.argument(1);
    long info = thread.argument(2);
    thread.registers.setArgument(1, node.realPid((int) id));
    awaitChild(
        thread, thread.intArgument(0) == P_PID ? thread.intArgument(1) : -1, thread.argument(3));
    thread.afterCall =
        () -> {
          thread.registers.setArgument(1, id);
          if (info != 0 && thread.registers.result() == 0) {
            long sender = info + Signals.SENDER_OFFSET;
            thread.process.writeInt(sender, node.virtualPid(thread.process.readInt(sender)));
          }
        };
  }

  private void awaitChild(TracedThread thread, int pid, long options) {
    TracedProcess parent = thread.process;
    IntPredicate isWanted = child -> pid <= 0 || child == pid;
    parent.endedChildren.removeIf(child -> !Files.exists(Path.of("/proc/" + child))); // reaped
    if ((options & WNOHANG) == 0) {
      thread.wait =
          Wait.until(() ->
              parent.endedChildren.stream().anyMatch(isWanted::test)
                  || node.processes.stream()
                      .noneMatch(child -> child.parent == parent && isWanted.test(child.pid)));
    }
  }
}
