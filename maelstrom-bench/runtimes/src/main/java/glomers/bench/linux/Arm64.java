package glomers.bench.linux;

import glomers.bench.linux.Processor.Instruction;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The arm64 architecture, in which every instruction is four bytes long. */
final class Arm64 implements Processor {

  static final int INSTRUCTION_BYTES = 4;

  private static final Instruction SVC = new Instruction(0xd400_0001, INSTRUCTION_BYTES);
  private static final Instruction BRK = new Instruction(0xd420_0000, INSTRUCTION_BYTES);
  private static final Abi ABI =
      new Abi(183, 0xc000_00b7, 294, 0x8000, 4, "__kernel_clock_gettime");

  private static final int EXCLUSIVE_MASK = 0x3fc0_0000;
  private static final int LOAD_EXCLUSIVE = 0x0840_0000;
  private static final int STORE_EXCLUSIVE = 0x0800_0000;

  @Override
  public Abi abi() {
    return ABI;
  }

  @Override
  public boolean pushesReturnAddress() {
    return false;
  }

  @Override
  public int dwarfStackPointer() {
    return 31;
  }

  @Override
  public Registers newRegisters() {
    return new Arm64Registers();
  }

  @Override
  public Instruction syscall() {
    return SVC;
  }

  @Override
  public Instruction breakpoint() {
    return BRK;
  }

  @Override
  public byte[] clockGettime(int distance, boolean rounds) {
    // x10 = x10 / tick * tick
    int[] rounding = rounds ? new int[] {0xf940_0d2b, 0x9acb_094a, 0x9b0b_7d4a} : new int[0];
    int[] reading = {
      0x1000_0009 | distance / INSTRUCTION_BYTES << 5, // adr x9, words
      0xf940_092a,
      0x9101_914a,
      0xf900_092a, // x10 = advance += 100
      0xd284_e20b,
      0xeb0b_015f,
      0x5400_0208 + (rounding.length << 5), // if (x10 > 10,000) goto slow
      0xf940_012b,
      0x8b0b_014a,
      0xf900_012a, // x10 = now += x10
      0x5280_000b | TimeCalls.WALL_CLOCKS << 5,
      0x1ac0_256b,
      0x3600_006b + (rounding.length << 5), // if (a wall clock)
      0xf940_052b,
      0x8b0b_014a, //   x10 += wallOffset
    };
    int[] storing = {
      0x5299_400b,
      0x72a7_734b,
      0x9acb_094c,
      0x9b0b_a98a, // divide by 1,000,000,000
      0xa900_282c,
      0xd280_0000,
      0xd65f_03c0, // store the timespec; return 0
      0xd280_0e28,
      0xd400_0001,
      0xd65f_03c0 // slow: return syscall(clock_gettime)
    };
    ByteBuffer bytes =
        ByteBuffer.allocate(
            (reading.length + rounding.length + storing.length) * INSTRUCTION_BYTES);
    bytes.order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().put(reading).put(rounding).put(storing);
    return bytes.array();
  }

  @Override
  public OptionalLong callDistance(ByteBuffer code, int offset) {
    if (offset % INSTRUCTION_BYTES != 0) {
      return OptionalLong.empty();
    }
    int instruction = code.getInt(offset);
    return instruction >>> 26 == 0b10_0101 // bl
        ? OptionalLong.of(distance(instruction, 0, 26))
        : OptionalLong.empty();
  }

  /**
   * Finds the exits of an atomic sequence, which runs from {@code ldxr} to {@code stxr} and its
   * retry branch. A ptrace stop inside the sequence makes the store fail, so single-stepping
   * through it would loop forever.
   */
  @Override
  public List<Integer> atomicSequenceExits(ByteBuffer code) {
    if ((code.getInt(0) & EXCLUSIVE_MASK) != LOAD_EXCLUSIVE) {
      return List.of();
    }
    List<Integer> targets = new ArrayList<>();
    for (int at = 0; at + INSTRUCTION_BYTES < code.limit(); at += INSTRUCTION_BYTES) {
      int instruction = code.getInt(at);
      int next = at + INSTRUCTION_BYTES;
      if ((instruction & EXCLUSIVE_MASK) == STORE_EXCLUSIVE) {
        boolean retries = conditionalBranch(code.getInt(next)).orElse(0) == -next;
        int end = retries ? next + INSTRUCTION_BYTES : next;
        targets.removeIf(target -> target >= 0 && target <= end);
        targets.add(end);
        return targets;
      } else if (alwaysBranches(instruction)) {
        break;
      } else if (conditionalBranch(instruction).isPresent()) {
        targets.add(at + conditionalBranch(instruction).getAsInt());
      }
    }
    return List.of();
  }

  private static boolean alwaysBranches(int instruction) {
    return (instruction & 0x7c00_0000) == 0x1400_0000 // b, bl
        || (instruction & 0xfe00_0000) == 0xd600_0000; // br, blr, ret
  }

  /** Returns the distance to the target of a conditional branch; empty for other instructions. */
  private static OptionalInt conditionalBranch(int instruction) {
    if (instruction >>> 24 == 0x54 || (instruction & 0x7e00_0000) == 0x3400_0000) { // b.cond, cbz
      return OptionalInt.of(distance(instruction, 5, 19));
    }
    return (instruction & 0x7e00_0000) == 0x3600_0000 // tbz
        ? OptionalInt.of(distance(instruction, 5, 14))
        : OptionalInt.empty();
  }

  /** Extracts a signed field that counts instructions, and converts it to a distance in bytes. */
  private static int distance(int instruction, int lowestBit, int bits) {
    return (instruction << Integer.SIZE - lowestBit - bits >> Integer.SIZE - bits)
        * INSTRUCTION_BYTES;
  }
}
