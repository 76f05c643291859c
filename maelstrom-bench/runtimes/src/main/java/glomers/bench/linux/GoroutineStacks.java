package glomers.bench.linux;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.program.StackFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the stacks of a Go program's parked goroutines from its memory. It relies only on the first
 * fields of {@code runtime.g}, which have not changed since Go 1.18.
 */
final class GoroutineStacks implements StackReader {

  // Offsets in runtime.g.
  private static final int STACK_END = 8;
  private static final int SAVED_STACK_POINTER = 56;
  private static final int SAVED_INSTRUCTION_POINTER = 64;

  private static final int MAX_GOROUTINES = 200_000;
  private static final int MAX_STACK_BYTES = 8_192;

  private final GoLineTable table;

  /** The address of the slice {@code runtime.allgs}. */
  private final long goroutinesAddress;

  /** The base address for the offsets of the functions' inlining trees. */
  private final long functionDataAddress;

  private GoroutineStacks(GoLineTable table, long goroutinesAddress, long functionDataAddress) {
    this.table = table;
    this.goroutinesAddress = goroutinesAddress;
    this.functionDataAddress = functionDataAddress;
  }

  /** Returns a reader, which finds nothing if the program is stripped of its symbols. */
  static StackReader of(ElfFile elf, GoLineTable table) throws IOException {
    OptionalLong goroutines = elf.symbol("runtime.allgs");
    OptionalLong data = elf.symbol(table.isFormat120() ? "go:func.*" : "go.func.*");
    return goroutines.isPresent() && data.isPresent()
        ? new GoroutineStacks(table, goroutines.getAsLong(), data.getAsLong())
        : NONE;
  }

  @Override
  public List<BlockedThread> blockedThreads(TracedProcess process, List<TracedThread> threads) {
    ByteBuffer slice = process.read(goroutinesAddress + process.loadOffset, 2 * Long.BYTES);
    long count = slice.getLong(Long.BYTES);
    if (count < 0 || count > MAX_GOROUTINES) {
      return List.of();
    }
    ByteBuffer pointers = process.read(slice.getLong(0), (int) count * Long.BYTES);
    Map<Long, Optional<GoLineTable.CallSite>> sites = new HashMap<>();
    Map<List<StackFrame>, Optional<BlockedThread>> classified = new HashMap<>();
    List<BlockedThread> blocked = new ArrayList<>();
    while (pointers.hasRemaining()) {
      classified
          .computeIfAbsent(
              stackOf(process, pointers.getLong(), sites), StackFrame::classifyGoroutine)
          .ifPresent(blocked::add);
    }
    return blocked;
  }

  /**
   * Unwinds a goroutine's stack; empty unless the goroutine is parked.
   *
   * @param sites a cache of the call sites by return address
   */
  private List<StackFrame> stackOf(
      TracedProcess process, long goroutine, Map<Long, Optional<GoLineTable.CallSite>> sites) {
    ByteBuffer fields = process.read(goroutine, SAVED_INSTRUCTION_POINTER + Long.BYTES);
    long start = fields.getLong(SAVED_STACK_POINTER);
    long returnAddress = fields.getLong(SAVED_INSTRUCTION_POINTER);
    if (start == 0) {
      return List.of(); // it is running
    }
    ByteBuffer stack =
        process.read(start, Math.clamp(fields.getLong(STACK_END) - start, 0, MAX_STACK_BYTES));
    GoLineTable.FunctionData data =
        (offset, bytes) -> process.read(functionDataAddress + process.loadOffset + offset, bytes);
    List<StackFrame> frames = new ArrayList<>();
    int position = 0;
    while (sites
            .computeIfAbsent(
                returnAddress, key -> table.callSite(key - process.loadOffset - 1, data))
            .orElse(null)
        instanceof GoLineTable.CallSite site) {
      frames.addAll(site.frames());
      if (!frames.getFirst().function().equals("runtime.gopark")) {
        return List.of();
      }
      // On arm64 a function saves its return address at the start of its frame.
      boolean isPushed = Processor.HOST.pushesReturnAddress();
      int slot = isPushed ? position + site.frameBytes() : position;
      if (slot + Long.BYTES > stack.limit() || !isPushed && site.frameBytes() == 0) {
        break;
      }
      returnAddress = stack.getLong(slot);
      position += site.frameBytes() + (isPushed ? Long.BYTES : 0);
    }
    return frames;
  }
}
