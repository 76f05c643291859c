package glomers.bench.linux;

import glomers.bench.linux.Processor.Instruction;
import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** A thread of a node. It is in a ptrace stop except during its turn. */
final class TracedThread {

  private static final Instruction SYSCALL = Processor.HOST.syscall();
  private static final int MAX_ATOMIC_SEQUENCE_BYTES = 64;

  final int tid;

  /**
   * The ID that {@code gettid} returns. The real ID is hidden because it differs from run to run.
   */
  final int virtualTid;

  final TracedProcess process;
  final Registers registers = Processor.HOST.newRegisters();

  /** What the thread is waiting for; null if it can run. */
  Wait wait;

  /**
   * The action to run after the kernel has executed the thread's current system call; null if there
   * is none.
   */
  Runnable afterCall;

  /** The signals that are blocked during the wait, if the call sets a mask of its own. */
  OptionalLong signalMaskOfWait = OptionalLong.empty();

  /** Whether a signal may have become deliverable since the thread last ran. */
  boolean mayHaveSignal;

  /** The time until which the scheduler does not run the thread. */
  long preemptedUntilNanos;

  /** The number of turns that the thread has had. */
  long turns;

  /** The number of turns that the thread has had without blocking. */
  int busyTurns;

  /** The futex that the kernel clears and wakes when the thread ends; 0 if there is none. */
  long exitFutex;

  private final Kernel kernel;
  private final TurnMonitor monitor = TurnMonitor.ofThread();

  /** Whether the thread has entered a system call that the kernel has not executed yet. */
  private boolean isBeforeCall;

  /** An unexpected stop that occurred during {@link #step}. The next {@link #resume} returns it. */
  private Stop unreported;

  TracedThread(Kernel kernel, int tid, int virtualTid, TracedProcess process) {
    this.kernel = kernel;
    this.tid = tid;
    this.virtualTid = virtualTid;
    this.process = process;
  }

  /** Returns an entry of the thread's directory in {@code /proc}. */
  Path proc(String name) {
    return process.proc("task/" + tid + "/" + name);
  }

  long argument(int index) {
    return registers.argument(index);
  }

  long[] arguments() {
    return IntStream.range(0, Registers.ARGUMENT_COUNT).mapToLong(this::argument).toArray();
  }

  int intArgument(int index) {
    return (int) registers.argument(index);
  }

  /** Skips the system call that the thread has entered, and makes it return the given result. */
  void setResult(long result) {
    registers.setResult(result);
  }

  /** Makes the thread wait for something that no signal interrupts. */
  void waitUninterruptibly(Wait until) {
    wait = until;
    signalMaskOfWait = OptionalLong.of(-1);
  }

  /** Returns whether the kernel executes a system call as soon as the thread resumes. */
  boolean resumesIntoCall() {
    return isBeforeCall && registers.syscallNumber() >= 0;
  }

  /**
   * Runs the thread until its next stop.
   *
   * @param request the ptrace request that says where to stop
   * @param signal the signal to deliver, or 0
   */
  Stop resume(int request, int signal) {
    if (unreported != null) {
      Stop stop = unreported;
      unreported = null;
      return stop;
    }
    registers.store(kernel, tid);
    kernel.ptrace(request, tid, 0, signal);
    return awaitStop();
  }

  Stop awaitStop() {
    monitor.begin(this);
    Stop stop = kernel.await(tid);
    monitor.end();
    isBeforeCall = stop.event() == Stop.SECCOMP;
    long result = registers.load(kernel, tid, stop);
    if (result != 0 && result != -Errno.ESRCH) {
      throw new Guest.Unsupported(
          PlainText.format(
              "The system does not let the bench read the registers of a node (errno %d)", -result),
          "The usual cause is a processor emulator, such as Rosetta in an amd64 container on a Mac."
              + " Use an arm64 container there. "
              + TracedProgram.ALTERNATIVES);
    }
    return stop;
  }

  /**
   * Executes one instruction, or one atomic sequence. Returns false if the thread is at a
   * breakpoint or a system call, or if the step caused an unexpected stop. The next {@link #resume}
   * returns such a stop.
   */
  boolean step() {
    long address = registers.instructionPointer();
    if (unreported != null || process.breakpoints.isSet(address)) {
      return false;
    }
    ByteBuffer code = process.read(address, MAX_ATOMIC_SEQUENCE_BYTES);
    if (SYSCALL.starts(code.getInt(0))) {
      return false;
    }
    Map<Long, Instruction> exits = new HashMap<>();
    for (int offset : Processor.HOST.atomicSequenceExits(code)) {
      exits.computeIfAbsent(address + offset, exit -> patchCode(exit, Processor.HOST.breakpoint()));
    }
    Stop stop;
    do {
      stop = resume(exits.isEmpty() ? Kernel.PTRACE_SINGLESTEP : Kernel.PTRACE_CONT, 0);
    } while (stop.signal() == Signals.SIGSTOP); // ignore late interrupts
    exits.forEach(this::patchCode);
    unreported = stop.signal() == Signals.SIGTRAP ? null : stop;
    return unreported == null;
  }

  /**
   * Executes a system call in place of the one that the thread has entered, and returns its result.
   * The original call returns that result too, unless {@link #setResult} sets another.
   */
  long substitute(Syscall call, long... arguments) {
    return inject(registers.instructionPointer() - SYSCALL.bytes(), call, arguments);
  }

  /** Executes a system call before the one that the thread has entered, and returns its result. */
  long executeFirst(Syscall call, long... arguments) {
    long number = registers.syscallNumber();
    long result = substitute(call, arguments);
    registers.enterCall(number, registers.instructionPointer() - SYSCALL.bytes());
    resumeUntil(Kernel.PTRACE_CONT, 0);
    return result;
  }

  /**
   * Executes a system call that cannot block, and then restores all registers except the result
   * register.
   *
   * @param instruction the address of a system call instruction
   */
  long inject(long instruction, Syscall call, long... arguments) {
    long[] saved = registers.save();
    registers.replaceCall(call.number, arguments);
    if (!isBeforeCall) {
      registers.enterCall(call.number, instruction);
    }
    resumeUntil(Kernel.PTRACE_SYSCALL, isBeforeCall ? 1 : 2);
    long result = registers.result();
    registers.restore(saved);
    registers.setResult(result);
    return result;
  }

  /**
   * Resumes the thread until it has reached the given number of system call stops. If that number
   * is 0, resumes it until a seccomp stop. Signals that arrive in the meantime are postponed and
   * resent afterwards.
   */
  private void resumeUntil(int request, int syscallStops) {
    long postponed = 0;
    int stopsLeft = syscallStops;
    do {
      Stop stop = resume(request, 0);
      if (stop.hasEnded() || stop.event() == Stop.EXIT) {
        throw new Guest.Breakdown("was killed from outside the simulation");
      }
      stopsLeft -= stop.isAtSyscall() ? 1 : 0;
      postponed |= stop.signal() == 0 ? 0 : Signals.bit(stop.signal());
    } while (syscallStops == 0 ? !isBeforeCall : stopsLeft > 0);
    for (postponed &= ~Signals.bit(Signals.SIGSTOP); postponed != 0; postponed &= postponed - 1) {
      kernel.call(Syscall.TGKILL, process.pid, tid, Long.numberOfTrailingZeros(postponed) + 1);
    }
  }

  /** Replaces an instruction, and returns the bytes that were there. */
  Instruction patchCode(long address, Instruction instruction) {
    long original = patchCode(address, instruction.code(), instruction.bytes());
    return new Instruction((int) original, instruction.bytes());
  }

  /** Replaces the low bytes of a word of code, and returns the original word. */
  long patchCode(long address, long code, int bytes) {
    long original = kernel.ptraceWord(Kernel.PTRACE_PEEKTEXT, tid, address);
    long mask = -1L >>> (Long.SIZE - Byte.SIZE * bytes);
    kernel.ptrace(Kernel.PTRACE_POKETEXT, tid, address, original & ~mask | code & mask);
    return original;
  }

  /** Waits for an exiting thread to terminate, and returns its final status. */
  Stop reap() {
    Stop stop;
    do {
      kernel.ptrace(Kernel.PTRACE_CONT, tid, 0, 0);
      stop = kernel.await(tid);
    } while (!stop.hasEnded());
    return stop;
  }
}
