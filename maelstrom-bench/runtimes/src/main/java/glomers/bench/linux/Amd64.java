package glomers.bench.linux;

import glomers.bench.linux.Processor.Instruction;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;

/**
 * The x86-64 architecture, including the machine code that the bench injects into traced programs.
 */
final class Amd64 implements Processor {

  static final Instruction SYSCALL = new Instruction(0x050f, 2);
  static final int JUMP_BYTES = 5;

  private static final Instruction INT3 = new Instruction(0xcc, 1);
  private static final Abi ABI = new Abi(62, 0xc000_003e, 334, 0x2_0000, 3, "__vdso_clock_gettime");

  @Override
  public Abi abi() {
    return ABI;
  }

  @Override
  public boolean pushesReturnAddress() {
    return true;
  }

  @Override
  public int dwarfStackPointer() {
    return 7;
  }

  @Override
  public Registers newRegisters() {
    return new Amd64Registers();
  }

  @Override
  public Instruction syscall() {
    return SYSCALL;
  }

  @Override
  public Instruction breakpoint() {
    return INT3;
  }

  @Override
  public List<Integer> atomicSequenceExits(ByteBuffer code) {
    return List.of(); // each atomic operation is one instruction
  }

  @Override
  public byte[] clockGettime(int distance, boolean rounds) {
    return assemble(
        "4c8d05" + int32(distance - 7), // lea r8, [rip + words]
        "4983401064 498b4010", // rax = advance += 100
        "483d10270000 77" + (rounds ? "33" : "28"), // if (rax > 10,000) goto slow
        "490300 498900", // rax = now += rax
        "b9" + int32(TimeCalls.WALL_CLOCKS) + "0fa3f9", // if (clock is a wall clock)
        rounds ? "730f" : "7304",
        "49034008", //   rax += wallOffset
        rounds ? "31d2 49f77018 490faf4018" : "", //   rax = rax / tick * tick
        "31d2 b900ca9a3b 48f7f1", // divide by 1,000,000,000
        "488906 48895608 31c0 c3", // store the timespec; return 0
        "b8e4000000 0f05 c3"); // slow: return syscall(clock_gettime)
  }

  /**
   * Returns whether a system call can be diverted by overwriting the preceding instruction with a
   * jump. The overwritten instruction must be exactly as long as a jump, and must be
   * position-independent.
   *
   * @param code the {@link #JUMP_BYTES} bytes before the system call instruction, preceded by one
   *     more byte
   */
  static boolean canDivert(byte[] code) {
    String instruction = HexFormat.of().formatHex(code, 1, code.length);
    boolean mayBePrefixed = (code[0] & 0xf0) == 0x40;
    return instruction.matches("b8(ca|18)000000") && !mayBePrefixed // mov eax, futex or sched_yield
        || instruction.equals("4c8b4c2408"); // mov r9, [rsp + 8], in glibc's syscall()
  }

  @Override
  public OptionalLong callDistance(ByteBuffer code, int offset) {
    return code.get(offset) == (byte) 0xe8 && offset + JUMP_BYTES <= code.limit()
        ? OptionalLong.of(code.getInt(offset + 1) + (long) JUMP_BYTES)
        : OptionalLong.empty();
  }

  /**
   * Encodes a relative jump as a little-endian integer. The distance is measured from the jump's
   * own address.
   */
  static long jump(int distance) {
    return 0xe9 | Integer.toUnsignedLong(distance - JUMP_BYTES) << Byte.SIZE;
  }

  /**
   * Returns machine code that appends a system call to a queue instead of executing it, as long as
   * the queue has room. The code queues {@code FUTEX_WAKE} and {@code sched_yield}; the latter is
   * stored with the address 0.
   *
   * @param displaced the instruction that was overwritten by the jump to this code
   * @param toQueue the distance to the queue, which holds its length in bytes, followed by an
   *     address and a count per call
   * @param toCall the distance to the system call instruction
   */
  static byte[] queueCall(byte[] displaced, int toQueue, int queueBytes, int toCall) {
    return assemble(
        HexFormat.of().formatHex(displaced),
        "83f818 7411", // if (call == sched_yield) goto queue
        "3dca000000 753d", // if (call != futex) goto slow
        "89f1 83e17f 83f901 7533", // if ((operation & 127) != FUTEX_WAKE) goto slow
        "488d0d" + int32(toQueue - 34), // queue: lea rcx, [rip + toQueue]
        "4c8b19 4981fb" + int32(queueBytes) + "7320", // if (length >= queueBytes) goto slow
        "4883e818 480f45c7", // address = call == sched_yield ? 0 : the futex
        "4a89441908 4a89541910", // append the address and the count
        "4983c310 4c8919", // length += 16
        "31c0 e9" + int32(toCall + SYSCALL.bytes() - 78), // return 0 to the next instruction
        "e9" + int32(toCall - 83)); // slow: make the system call
  }

  /**
   * Returns the machine code of a function that takes no arguments and returns 32 bits from {@code
   * getrandom}.
   */
  static byte[] randomInt() {
    return assemble(
        "50 4889e7 be04000000 31d2", // the arguments: a word on the stack, 4, no flags
        "b83e010000 0f05", // getrandom
        "58 c3"); // return that word
  }

  private static String int32(int value) {
    return HexFormat.of()
        .formatHex(ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(value).array());
  }

  private static byte[] assemble(String... lines) {
    return HexFormat.of().parseHex(String.join("", lines).replace(" ", ""));
  }
}
