package glomers.bench.linux;

import glomers.bench.linux.Processor.Instruction;
import java.util.Map;

/** The registers of an x86-64 thread: {@code struct user_regs_struct}. */
final class Amd64Registers extends Registers {

  private static final int COUNT = 27;
  private static final int RBP = 4;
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
  private static final Instruction RDTSC = new Instruction(0x310f, 2);
  private static final Instruction RDTSCP = new Instruction(0xf9_010f, 3);

  Amd64Registers() {
    super(COUNT);
  }

  @Override
  protected long read(Kernel kernel, int tid, Stop stop) {
    long result = kernel.ptrace(Kernel.PTRACE_GETREGS, tid, 0, kernel.buffer.address());
    if (result == 0) {
      kernel.words.get(0, values);
    }
    return result;
  }

  @Override
  protected void write(Kernel kernel, int tid) {
    kernel.words.put(0, values);
    kernel.ptrace(Kernel.PTRACE_SETREGS, tid, 0, kernel.buffer.address());
  }

  @Override
  long instructionPointer() {
    return values[RIP];
  }

  @Override
  void jumpTo(long address) {
    set(RIP, address);
  }

  @Override
  long stackPointer() {
    return values[RSP];
  }

  @Override
  Map<Integer, Long> forUnwinding() {
    return Map.of(6, values[RBP], 7, values[RSP]);
  }

  @Override
  boolean is64Bit() {
    return values[CS] == CODE_SEGMENT_64_BIT;
  }

  @Override
  long breakpointAddress() {
    return values[RIP] - 1;
  }

  @Override
  long hash() {
    long hash = values[RSP];
    for (int i = 0; i <= RIP; i++) {
      hash = mix(hash, i == ORIG_RAX ? 0 : values[i]);
    }
    return hash;
  }

  @Override
  long syscallNumber() {
    return values[ORIG_RAX];
  }

  @Override
  protected void setSyscallNumber(long number) {
    set(ORIG_RAX, number);
  }

  @Override
  boolean isEnteringCall() {
    return result() == -Errno.ENOSYS; // the kernel presets this result
  }

  @Override
  long interruptedCall(boolean wasAsleep) {
    boolean restarts = result() <= -Errno.ERESTARTSYS && result() > -Errno.ERESTARTSYS - 8;
    return restarts ? syscallNumber() : -1;
  }

  @Override
  long argument(int index) {
    return values[ARGUMENTS[index]];
  }

  @Override
  void setArgument(int index, long value) {
    set(ARGUMENTS[index], value);
  }

  @Override
  long result() {
    return values[RAX];
  }

  @Override
  void changeResult(long result) {
    set(RAX, result);
  }

  @Override
  void enterCall(long number, long instruction) {
    setResult(number);
    jumpTo(instruction);
  }

  @Override
  boolean emulateTimestampRead(int instruction, long nanos) {
    Instruction read = RDTSCP.starts(instruction) ? RDTSCP : RDTSC;
    if (!read.starts(instruction)) {
      return false;
    }
    set(RAX, nanos & 0xffff_ffffL);
    set(RDX, nanos >>> 32);
    if (read.equals(RDTSCP)) {
      set(RCX, 0); // the processor's number
    }
    jumpTo(instructionPointer() + read.bytes());
    return true;
  }
}
