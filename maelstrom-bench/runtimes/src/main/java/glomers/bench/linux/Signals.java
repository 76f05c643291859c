package glomers.bench.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Handles signals among the threads of one node. The kernel delivers a signal at the start of the
 * target thread's next turn, so delivery is deterministic. No signal leaves the node.
 */
final class Signals {

  static final int SIGQUIT = 3;
  static final int SIGTRAP = 5;
  static final int SIGKILL = 9;
  static final int SIGSEGV = 11;
  static final int SIGALRM = 14;
  static final int SIGCHLD = 17;
  static final int SIGSTOP = 19;

  /** SIGCHLD, SIGCONT, SIGURG and SIGWINCH have no effect without a handler. */
  private static final long IGNORED_BY_DEFAULT = bit(SIGCHLD) | bit(18) | bit(23) | bit(28);

  // The layout of a siginfo_t.
  private static final int CODE_OFFSET = 8;
  static final int SENDER_OFFSET = 16;
  private static final int VALUE_OFFSET = 24;
  private static final int INFO_BYTES = 128;

  private static final int SI_TIMER = -2;

  private static final long BENCH_PID = ProcessHandle.current().pid();

  private final TracedNode node;
  private final Kernel kernel;
  private final TimeCalls time;

  /** The signal sets of a thread; see proc_pid_status(5). */
  private record State(long pending, long blocked, long ignored, long caught) {}

  Signals(TracedNode node, TimeCalls time) {
    this.node = node;
    this.kernel = node.kernel;
    this.time = time;
  }

  static long bit(int signal) {
    return 1L << signal - 1;
  }

  /** Handles a system call, and returns false if this class is not responsible for it. */
  boolean handle(TracedThread thread, Syscall call) {
    switch (call) {
      case KILL -> kill(thread, thread.intArgument(0), thread.intArgument(1));
      case TKILL -> killThread(thread, thread.intArgument(0), thread.intArgument(1));
      case TGKILL -> killThread(thread, thread.intArgument(1), thread.intArgument(2));
      case PAUSE -> thread.wait = Wait.until(() -> false);
      case RT_SIGSUSPEND -> {
        thread.wait = Wait.until(() -> false);
        thread.signalMaskOfWait = OptionalLong.of(readSet(thread));
        thread.mayHaveSignal = true;
      }
      case RT_SIGTIMEDWAIT -> {
        long wanted = readSet(thread);
        thread.wait =
            Wait.until(
                node.readiness.cached(() -> (state(thread).pending & wanted) != 0),
                time.deadlineAfter(thread, thread.argument(2)),
                () -> thread.setResult(-Errno.EAGAIN));
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static long readSet(TracedThread thread) {
    return thread.process.read(thread.argument(0), Long.BYTES).getLong();
  }

  /**
   * Sends a signal. A process group is approximated as its leader and all of the leader's
   * descendants.
   */
  private void kill(TracedThread sender, int pid, int signal) {
    List<TracedProcess> targets =
        node.processes.stream()
            .filter(process ->
                pid == 0
                    || pid == -1
                    || process.descendsFrom(-pid)
                    || process.pid == pid
                    || process.virtualPid == pid)
            .toList();
    sender.setResult(
        targets.isEmpty() && !sender.process.endedChildren.contains(node.realPid(pid))
            ? -Errno.ESRCH
            : 0);
    targets.forEach(target -> send(target, signal));
  }

  private void killThread(TracedThread sender, int tid, int signal) {
    sender.setResult(-Errno.ESRCH);
    for (TracedThread target : List.copyOf(node.scheduler.threads)) {
      if (target.tid == tid || target.virtualTid == tid) {
        sender.setResult(0);
        if (signal == SIGKILL) {
          node.kill(target.process);
        } else {
          kernel.call(Syscall.TGKILL, target.process.pid, target.tid, signal);
          target.mayHaveSignal = true;
          node.readiness.invalidate();
        }
      }
    }
  }

  void send(TracedProcess target, int signal) {
    if (!node.processes.contains(target)) {
      return; // the process has exited, and its ID may have been reused
    }
    if (signal == SIGKILL) {
      node.kill(target);
    } else {
      kernel.call(Syscall.KILL, target.pid, signal, 0);
      mayBePending(target);
    }
  }

  /** Sends the signal of an expired POSIX timer, with the value that its handler expects. */
  void sendFromTimer(TracedProcess target, int signal, long value) {
    if (node.processes.contains(target)) {
      MemorySegment info = kernel.buffer.asSlice(0, INFO_BYTES).fill((byte) 0);
      info.set(JAVA_INT, 0, signal);
      info.set(JAVA_INT, CODE_OFFSET, SI_TIMER);
      info.set(JAVA_LONG, VALUE_OFFSET, value);
      kernel.call(Syscall.RT_SIGQUEUEINFO, target.pid, signal, info.address());
      mayBePending(target);
    }
  }

  /** Records that a signal has been sent to a process, by the bench or by the kernel. */
  void mayBePending(TracedProcess process) {
    node.scheduler.threads.forEach(thread -> thread.mayHaveSignal |= thread.process == process);
    node.readiness.invalidate();
  }

  /** Returns whether a pending signal interrupts the wait of a thread. */
  boolean interrupts(TracedThread thread) {
    if (thread.mayHaveSignal) {
      State state = state(thread);
      long effective = state.caught | ~(state.ignored | IGNORED_BY_DEFAULT | bit(SIGSTOP));
      thread.mayHaveSignal =
          (state.pending & ~thread.signalMaskOfWait.orElse(state.blocked) & effective) != 0;
    }
    return thread.mayHaveSignal;
  }

  private static State state(TracedThread thread) {
    Map<String, Long> sets = new HashMap<>();
    try {
      for (String line : Files.readAllLines(thread.proc("status"), StandardCharsets.ISO_8859_1)) {
        if (line.startsWith("ShdPnd") || line.startsWith("Sig") && !line.startsWith("SigQ")) {
          String[] parts = line.split(":");
          sets.put(parts[0], Long.parseUnsignedLong(parts[1].strip(), 16));
        }
      }
    } catch (IOException e) {
      return new State(0, 0, 0, 0); // killed externally; its next turn detects that
    }
    return new State(
        sets.get("SigPnd") | sets.get("ShdPnd"),
        sets.get("SigBlk"),
        sets.get("SigIgn"),
        sets.get("SigCgt"));
  }

  /**
   * Replaces the real process ID of a signal's sender with a virtual ID. A signal from the bench is
   * made to look as if the process had sent it to itself, because some runtimes check the sender.
   */
  void hideSender(TracedThread thread) {
    MemorySegment info = kernel.buffer;
    kernel.ptrace(Kernel.PTRACE_GETSIGINFO, thread.tid, 0, info.address());
    int sender = info.get(JAVA_INT, SENDER_OFFSET);
    if (sender == BENCH_PID || info.get(JAVA_INT, 0) == SIGCHLD) {
      info.set(
          JAVA_INT,
          SENDER_OFFSET,
          sender == BENCH_PID ? thread.process.virtualPid : node.virtualPid(sender));
      kernel.ptrace(Kernel.PTRACE_SETSIGINFO, thread.tid, 0, info.address());
    }
  }
}
