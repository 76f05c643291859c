package glomers.bench.linux;

import java.util.Arrays;

/** The general-purpose registers of a stopped x86-64 thread: {@code struct user_regs_struct}. */
final class Registers {

  static final int COUNT = 27;
  static final int ARGUMENT_COUNT = 6;

  private static final int RAX = 10;
  private static final int RCX = 11;
  private static final int RDX = 12;
  private static final int ORIG_RAX = 15;
  private static final int RIP = 16;
  private static final int CS = 17;
  private static final int RSP = 19;

  /** The indexes of rdi, rsi, rdx, r10, r8 and r9. */
  private static final int[] ARGUMENTS = {14, 13, 12, 7, 9, 8};

  private static final int CODE_SEGMENT_64_BIT = 0x33;

  final long[] values = new long[COUNT];

  /** Whether the values have to be written back before the thread resumes. */
  boolean isModified;

  long instructionPointer() {
    return values[RIP];
  }

  long stackPointer() {
    return values[RSP];
  }

  boolean is64Bit() {
    return values[CS] == CODE_SEGMENT_64_BIT;
  }

  /** Returns the number of the system call that the thread is in; negative if it is in none. */
  long syscallNumber() {
    return values[ORIG_RAX];
  }

  long argument(int index) {
    return values[ARGUMENTS[index]];
  }

  long result() {
    return values[RAX];
  }

  /** Returns a hash of the general-purpose registers and the instruction and stack pointers. */
  long hash() {
    long hash = values[RSP];
    for (int i = 0; i <= RIP; i++) {
      hash = Long.rotateLeft((hash ^ (i == ORIG_RAX ? 0 : values[i])) * 0x9e37_79b9_7f4a_7c15L, 31);
    }
    return hash;
  }

  long[] save() {
    return values.clone();
  }

  void restore(long[] saved) {
    System.arraycopy(saved, 0, values, 0, COUNT);
    isModified = true;
  }

  void jumpTo(long address) {
    set(RIP, address);
  }

  void setArgument(int index, long value) {
    set(ARGUMENTS[index], value);
  }

  /** Skips the system call that the thread is about to make, and sets its result. */
  void setResult(long result) {
    set(ORIG_RAX, -1);
    set(RAX, result);
  }

  /** Changes the result of a call that the kernel has just executed. */
  void changeResult(long result) {
    set(RAX, result);
  }

  /** Replaces the system call that the thread has entered. */
  void replaceCall(long number, long... arguments) {
    set(ORIG_RAX, number);
    long[] all = Arrays.copyOf(arguments, ARGUMENTS.length);
    for (int i = 0; i < all.length; i++) {
      setArgument(i, all[i]);
    }
  }

  /** Makes the thread execute the system call instruction at an address, with its arguments. */
  void enterCall(long number, long instruction) {
    setResult(number);
    jumpTo(instruction);
  }

  /** Sets the registers as {@code rdtsc} does, or {@code rdtscp} on processor 0. */
  void setTimestampCounter(long ticks, boolean withProcessor) {
    set(RAX, ticks & 0xffff_ffffL);
    set(RDX, ticks >>> 32);
    if (withProcessor) {
      set(RCX, 0);
    }
  }

  private void set(int index, long value) {
    values[index] = value;
    isModified = true;
  }
}
