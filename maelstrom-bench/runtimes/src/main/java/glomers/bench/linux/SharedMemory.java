package glomers.bench.linux;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Memory that the bench shares with all processes of a node.
 *
 * <p>The first page is a vDSO, the library through which Linux programs read the clock without a
 * system call. The bench's vDSO reads the node's virtual clock, which is on the second page. The
 * remaining pages hold the arguments of system calls that the bench makes a thread execute. The
 * {@link WakeQueue} uses the second halves of the first two pages.
 */
final class SharedMemory {

  static final int PAGE_BYTES = Kernel.ofThread().libc("getpagesize");
  static final int BYTES = 4 * PAGE_BYTES;

  // Offsets in the vDSO.
  private static final int PROGRAM_HEADERS = 0x40;
  private static final int DYNAMIC = 0x100;
  private static final int HASH_TABLE = 0x180;
  private static final int SYMBOLS = 0x1a0;
  private static final int STRINGS = 0x200;
  private static final int VERSIONS = 0x280;
  private static final int CLOCK_GETTIME = 0x300;

  private static final String FUNCTION_NAME = Processor.HOST.abi().clockGettimeName();
  private static final String NAMES = "\0" + FUNCTION_NAME + "\0linux-vdso.so.1\0";
  private static final int SYMBOL_BYTES = 24;

  private static final int NOW = PAGE_BYTES;
  private static final int WALL_OFFSET = NOW + Long.BYTES;
  private static final int LATEST_ADVANCE = WALL_OFFSET + Long.BYTES;
  private static final int WALL_TICK = LATEST_ADVANCE + Long.BYTES;
  private static final int ARGUMENTS = 2 * PAGE_BYTES;

  private final Kernel kernel;
  private final int fd;
  private final long address;
  private final ByteBuffer memory;

  SharedMemory(Kernel kernel, long wallOffsetNanos, long wallTickNanos) {
    this.kernel = kernel;
    kernel.buffer.setString(0, "maelstrom-bench");
    long created = kernel.call(Syscall.MEMFD_CREATE, kernel.buffer.address(), 1, 0); // MFD_CLOEXEC
    fd = (int) Kernel.require(created, "create shared memory");
    kernel.call(Syscall.FTRUNCATE, fd, BYTES, 0);
    MemorySegment mapped = kernel.map(fd, BYTES);
    address = mapped.address();
    memory = mapped.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    writeVdso(memory, wallTickNanos > 1);
    memory.putLong(WALL_TICK, wallTickNanos);
    setWallOffset(wallOffsetNanos);
  }

  /** Writes the smallest shared library that glibc, musl and Go accept; see elf(5). */
  private static void writeVdso(ByteBuffer elf, boolean rounds) {
    elf.putInt(ElfFile.MAGIC).putInt(0x01_0102).putLong(0); // 64 bits, little-endian, version 1
    elf.putShort((short) 3).putShort((short) Processor.HOST.abi().elfMachine()).putInt(1); // ET_DYN
    elf.putLong(0).putLong(PROGRAM_HEADERS).putLong(0).putInt(0);
    elf.putShort((short) 64).putShort((short) 56).putShort((short) 2); // two program headers
    elf.position(PROGRAM_HEADERS);
    putSegment(elf, 1, 0, PAGE_BYTES); // PT_LOAD
    putSegment(elf, 2, DYNAMIC, HASH_TABLE - DYNAMIC); // PT_DYNAMIC
    elf.position(DYNAMIC);
    elf.putLong(4).putLong(HASH_TABLE); // DT_HASH
    elf.putLong(5).putLong(STRINGS); // DT_STRTAB
    elf.putLong(6).putLong(SYMBOLS); // DT_SYMTAB
    elf.putLong(10).putLong(NAMES.length()); // DT_STRSZ
    elf.putLong(11).putLong(SYMBOL_BYTES); // DT_SYMENT
    elf.putLong(14).putLong(FUNCTION_NAME.length() + 2); // DT_SONAME
    elf.putLong(0x6fff_fffc).putLong(VERSIONS); // DT_VERDEF: empty, but Go crashes without it
    elf.position(HASH_TABLE).putInt(1).putInt(2).putInt(1); // one bucket, with symbol 1
    byte[] function = Processor.HOST.clockGettime(NOW - CLOCK_GETTIME, rounds);
    elf.position(SYMBOLS + SYMBOL_BYTES).putInt(1).putShort((short) 0x12).putShort((short) 1);
    elf.putLong(CLOCK_GETTIME).putLong(function.length); // a global function
    elf.put(STRINGS, NAMES.getBytes(StandardCharsets.US_ASCII));
    elf.put(CLOCK_GETTIME, function);
  }

  private static void putSegment(ByteBuffer elf, int type, int offset, int bytes) {
    elf.putInt(type).putInt(5).putLong(offset).putLong(offset).putLong(offset);
    elf.putLong(bytes).putLong(bytes).putLong(Long.BYTES);
  }

  int fd() {
    return fd;
  }

  /** Returns the node's monotonic time. */
  long nowNanos() {
    return memory.getLong(NOW);
  }

  /** Returns how far the wall clock is ahead of the monotonic clock. */
  long wallOffsetNanos() {
    return memory.getLong(WALL_OFFSET);
  }

  /** Returns the time that the wall clock shows. */
  long wallNanos() {
    long nanos = nowNanos() + wallOffsetNanos();
    return nanos - nanos % memory.getLong(WALL_TICK);
  }

  void advanceTo(long nanos) {
    memory.putLong(NOW, Math.max(nanos, nowNanos()));
  }

  /**
   * Sets how far the wall clock is ahead of the monotonic clock. Clock faults change this offset.
   */
  void setWallOffset(long nanos) {
    memory.putLong(WALL_OFFSET, nanos);
  }

  void beginTurn() {
    memory.putLong(LATEST_ADVANCE, 0);
  }

  /**
   * Stores an argument of a system call, and returns its offset in this memory.
   *
   * @param slot 0 or 1; each holds one page
   */
  int putArgument(int slot, byte[] bytes) {
    int offset = ARGUMENTS + slot * PAGE_BYTES;
    memory.put(offset, bytes, 0, Math.min(bytes.length, PAGE_BYTES));
    return offset;
  }

  ByteBuffer slice(int offset, int bytes) {
    return memory.slice(offset, bytes).order(memory.order());
  }

  void close() {
    kernel.call(Syscall.MUNMAP, address, BYTES, 0);
    kernel.close(fd);
  }
}
