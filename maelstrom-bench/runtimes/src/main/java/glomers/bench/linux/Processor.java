package glomers.bench.linux;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/**
 * What tracing needs to know about a processor architecture, apart from {@link Syscall} numbers.
 */
sealed interface Processor permits Amd64, Arm64 {

  Processor HOST = System.getProperty("os.arch").equals("aarch64") ? new Arm64() : new Amd64();

  /**
   * The constants of Linux that differ between architectures.
   *
   * @param elfMachine the value of {@code e_machine} in an ELF header
   * @param auditArchitecture how seccomp identifies the architecture of a call
   * @param lastOldSyscall the highest system call number before Linux 5.1. Programs are expected to
   *     fall back if newer calls are missing
   * @param openNoFollow the value of {@code O_NOFOLLOW}
   * @param cloneChildTid the index of the argument {@code child_tid} of {@code clone}
   * @param clockGettimeName the name of {@code clock_gettime} in the vDSO
   */
  record Abi(
      int elfMachine,
      int auditArchitecture,
      int lastOldSyscall,
      int openNoFollow,
      int cloneChildTid,
      String clockGettimeName) {}

  /** An instruction of at most four bytes, as a little-endian integer. */
  record Instruction(int code, int bytes) {

    /** Returns whether a word of code starts with this instruction. */
    boolean starts(int word) {
      return (word ^ code) << Integer.SIZE - Byte.SIZE * bytes == 0;
    }
  }

  Abi abi();

  Registers newRegisters();

  /** Returns whether a call pushes its return address, rather than keep it in a register. */
  boolean pushesReturnAddress();

  /** Returns the stack pointer's DWARF register number. */
  int dwarfStackPointer();

  Instruction syscall();

  Instruction breakpoint();

  /**
   * Returns the machine code of a {@code clock_gettime} that reads the virtual clock from memory.
   * Each read within a turn advances the clock by 100 ns more than the previous read did, because
   * some runtimes loop until the clock has advanced far enough. After 100 reads, the function makes
   * the real system call, which lets other threads run.
   *
   * @param distance the distance from the function to four 64-bit words: the monotonic time, the
   *     offset of the wall clock, the latest advance, and the wall clock's tick
   * @param rounds whether to round the wall clock down to its tick. Plans count instructions, so
   *     other runs must not execute that code
   */
  byte[] clockGettime(int distance, boolean rounds);

  /**
   * Returns the distance from an offset to the target of the call instruction there; empty if the
   * bytes at the offset cannot be a call.
   */
  OptionalLong callDistance(ByteBuffer code, int offset);

  /**
   * Returns the exits of the atomic sequence at the start of some code. A thread must not be
   * stopped inside such a sequence. The list is empty if the code does not start with an atomic
   * sequence.
   *
   * @return offsets from the start of the code
   */
  List<Integer> atomicSequenceExits(ByteBuffer code);
}
