package glomers.bench.linux;

import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Runs the threads of one node, one turn at a time, and reacts to their ptrace stops. */
final class Tracer {

  /** The virtual time that a turn takes. */
  private static final long TURN_NANOS = 1_000;

  /**
   * The simulated load time of a program. It ensures that {@code init} is already on STDIN when the
   * program starts, as on Maelstrom.
   */
  private static final long START_NANOS = 10_000_000;

  /** A thread that computes for this long without a system call is considered hung. */
  private static final long MAX_COMPUTE_MILLIS = 5_000;

  /**
   * A thread that fills a pipe this many times in one turn (about 16 MB) is also considered hung.
   */
  private static final int MAX_FULL_PIPES = 256;

  /**
   * The maximum number of single steps taken to find a hung thread's location in the program's own
   * source.
   */
  private static final int MAX_STEPS_TO_A_LINE = 2_000;

  private static final long CLONE_THREAD = 0x1_0000;
  private static final long CLONE_CHILD_CLEARTID = 0x20_0000;

  private static final Set<Syscall> STARTS_PROCESS =
      EnumSet.of(Syscall.CLONE, Syscall.FORK, Syscall.VFORK, Syscall.EXECVE);

  private final TracedNode node;
  private final Preemptions preemptions;
  private final SpinLoops spinLoops;
  private final TurnMonitor monitor = TurnMonitor.ofThread();

  /** The signal to deliver when the running thread resumes; 0 if there is none. */
  private int signal;

  /** How often the running thread has filled a pipe in this turn. */
  private int fullPipes;

  /** Whether the running thread's next seccomp stop repeats a call that was already handled. */
  private boolean isRepeatingCall;

  Tracer(TracedNode node, double preemptionShare) {
    this.node = node;
    this.preemptions = new Preemptions(node, preemptionShare);
    this.spinLoops = new SpinLoops(node.scheduler);
  }

  /** Starts the node's first process, and stops it before its first instruction. */
  void launch() {
    try {
      Path directory = node.overlay.start();
      TracedThread first =
          node.addProcess(
              node.launcher.start(
                  node.cluster.command(), node.streams, node.overlay.files().folder()),
              null);
      Stop stop = first.awaitStop();
      while (!stop.hasEnded() && stop.event() != Stop.EXEC && stop.event() != Stop.EXIT) {
        stop = first.resume(Kernel.PTRACE_CONT, 0);
      }
      if (stop.event() != Stop.EXEC) {
        node.reap(first.process); // the shell has printed the reason to STDERR
        return;
      }
      ProgramSetup setup = new ProgramSetup(first);
      setup.closeInheritedDescriptors();
      setup.changeDirectory(directory);
      beginProgram(first, setup);
      setup.installFilter();
      finish(first, setup);
      node.scheduler.preempt(first, START_NANOS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void beginProgram(TracedThread thread, ProgramSetup setup) {
    try {
      thread.process.program = Files.readSymbolicLink(thread.process.proc("exe"));
      Executable executable = node.cluster.executable(thread.process.program);
      thread.process.executable = executable;
      setup.replaceClockAndRandomness(node.launcher.pathOf(node.shared.fd()), node.entropy);
      setup.trapTimestampCounter(executable.mayUseTimestampCounter());
      thread.process.loadOffset = setup.entryAddress() - executable.entryAddress();
      preemptions.beginProgram(thread.process);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void finish(TracedThread thread, ProgramSetup setup) {
    setup.finish();
    if (thread.process.executable.usesRandomDevice()) {
      RandomDevice.replaceAtEntry(thread, setup.entryAddress());
    }
  }

  void onMessage() {
    preemptions.onMessage();
  }

  /** Runs a thread until a stop at which another thread may take over. */
  void runTurn(TracedThread thread) {
    node.readiness.beginTurn(thread);
    node.streams.beginTurn();
    node.shared.advanceTo(node.shared.nowNanos() + TURN_NANOS);
    node.shared.beginTurn();
    node.scheduler.beginTurn(thread);
    monitor.beginTurn();
    fullPipes = 0;
    spinLoops.beginTurn();
    preemptions.beginTurn(thread);
    signal = 0;
    Stop stop;
    do {
      boolean stopsAtCalls = preemptions.countsCalls() || thread.afterCall != null;
      stop = thread.resume(stopsAtCalls ? Kernel.PTRACE_SYSCALL : Kernel.PTRACE_CONT, signal);
      signal = 0;
      node.wakeQueue.apply(thread.process, node.futexes);
    } while (!endsTurn(thread, stop));
    node.wakeQueue.apply(thread.process, node.futexes); // the thread may have been single-stepped
  }

  private boolean endsTurn(TracedThread thread, Stop stop) {
    if (stop.hasEnded()) {
      node.reap(thread.process);
      return true;
    }
    switch (stop.event()) {
      case Stop.SECCOMP -> {
        if (isRepeatingCall) {
          isRepeatingCall = false;
          return false;
        }
        return node.calls.handle(thread);
      }
      case Stop.FORK, Stop.VFORK, Stop.CLONE -> adoptChild(thread, stop);
      case Stop.EXEC -> {
        ProgramSetup setup = new ProgramSetup(thread);
        beginProgram(thread, setup);
        finish(thread, setup);
      }
      case Stop.EXIT -> {
        if (thread.registers.syscallNumber() == Syscall.EXIT.number
            && thread.tid != thread.process.pid) {
          node.reap(thread);
        } else {
          node.reap(thread.process);
        }
      }
      default -> {
        if (stop.isAtSyscall() && thread.afterCall != null) {
          thread.afterCall.run();
          thread.afterCall = null;
          return false;
        }
        return stop.isAtSyscall()
            ? !isRepeatingCall && thread.registers.isEnteringCall() && preemptions.onCall(thread)
            : onSignal(thread, stop.signal());
      }
    }
    return true;
  }

  private void adoptChild(TracedThread parent, Stop stop) {
    int tid = (int) node.kernel.ptraceWord(Kernel.PTRACE_GETEVENTMSG, parent.tid, 0);
    long flags = parent.registers.syscallNumber() == Syscall.CLONE.number ? parent.argument(0) : 0;
    TracedThread child =
        (flags & CLONE_THREAD) == 0
            ? node.addProcess(tid, parent.process)
            : node.addThread(tid, parent.process);
    child.awaitStop();
    if (child.process != parent.process) {
      parent.afterCall = () -> parent.registers.changeResult(child.process.virtualPid);
    }
    child.exitFutex =
        (flags & CLONE_CHILD_CLEARTID) == 0
            ? 0
            : parent.argument(Processor.HOST.abi().cloneChildTid());
    if (stop.event() == Stop.VFORK) {
      child.process.suspendsParent = true;
      parent.waitUninterruptibly(Wait.until(() -> !child.process.suspendsParent));
    }
  }

  /** Handles a signal that a thread is about to receive, and returns whether its turn is over. */
  private boolean onSignal(TracedThread thread, int received) {
    if (received == Signals.SIGSTOP) {
      return onInterrupt(thread);
    }
    if (received == Signals.SIGTRAP && thread.process.breakpoints.isHitBy(thread)) {
      return thread.process.breakpoints.fire(thread);
    }
    if (received == Signals.SIGSEGV && emulateTimestampCounter(thread)) {
      node.scheduler.countBusyTurn(thread);
      return true;
    }
    if (received != 0) {
      node.signals.hideSender(thread);
      signal = received;
    }
    return false;
  }

  private boolean emulateTimestampCounter(TracedThread thread) {
    int instruction = thread.process.readInt(thread.registers.instructionPointer());
    return thread.registers.emulateTimestampRead(instruction, node.shared.nowNanos());
  }

  /** Finds out why the {@link TurnMonitor} had to interrupt a thread. */
  private boolean onInterrupt(TracedThread thread) {
    long call = thread.registers.interruptedCall(monitor.takeSleepInterrupt());
    if (call >= 0) {
      return onBlocked(thread, call);
    }
    if (monitor.computedMillis() >= MAX_COMPUTE_MILLIS) {
      giveUp(thread);
    }
    spinLoops.inspect(thread);
    return false;
  }

  private boolean onBlocked(TracedThread thread, long number) {
    if (Syscall.of(number).filter(STARTS_PROCESS::contains).isPresent()) {
      isRepeatingCall = true; // the interrupt came late, and delayed a fork
      return false;
    }
    if (number != Syscall.WRITE.number) {
      throw new Guest.Unsupported(
          PlainText.format(
              "%s blocked in the system call %s, which the bench does not simulate",
              node.name(), Syscall.nameOf(number)),
          Guest.Unsupported.USE_PROCESSES);
    }
    if (++fullPipes > MAX_FULL_PIPES) {
      throw new Guest.Breakdown(
          "kept writing to STDOUT or STDERR without waiting for anything, and was stopped");
    }
    // A pipe is full. The kernel restarts the write when the thread continues.
    node.drainOutput();
    boolean hasOtherReader =
        node.descriptor(thread, thread.intArgument(0)).kind() == Descriptor.Kind.STREAM;
    if (hasOtherReader) {
      node.readiness.invalidate();
      node.scheduler.preempt(thread, Scheduler.POLLING_PAUSE_NANOS);
    }
    return hasOtherReader;
  }

  private void giveUp(TracedThread thread) {
    Optional<String> line = Optional.empty();
    for (int steps = 0; line.isEmpty() && steps < MAX_STEPS_TO_A_LINE && thread.step(); steps++) {
      line =
          thread.process.executable.lineAt(
              thread.registers.instructionPointer() - thread.process.loadOffset);
    }
    String where = line.map(" in "::concat).orElse("");
    if (node.threadsOf(thread.process).size() == 1) {
      throw Guest.Breakdown.ofHang(where, "");
    }
    throw new Guest.Unsupported(
        PlainText.format(
            "%s computed%s for %d s without a system call",
            node.name(), where, MAX_COMPUTE_MILLIS / 1_000),
        "Either the loop never ends, or it waits for another thread while it changes its own variables,"
            + " which the bench cannot interrupt repeatably."
            + " Make the loop block or sleep, check a challenge with --processes, or test without --simulate.");
  }
}
