package glomers.bench.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets threads wake each other without a stop, which saves about a quarter of all stops on x86-64.
 *
 * <p>A woken thread cannot run before the end of the present turn anyway. So the first {@code
 * FUTEX_WAKE} at an instruction patches that instruction to append later ones to a queue in {@link
 * SharedMemory}, and the bench applies the queue at the next stop. A queued call reports that it
 * woke nobody, which callers must tolerate because a waiter can always have timed out.
 *
 * <p>{@code sched_yield} is only a hint, and is diverted too: it stops a thread when the queue is
 * full.
 */
final class WakeQueue {

  private static final int CODE = SharedMemory.PAGE_BYTES / 2;
  private static final int CODE_BYTES = SharedMemory.PAGE_BYTES / 2;
  private static final int QUEUE = SharedMemory.PAGE_BYTES + CODE;
  private static final int ENTRY_BYTES = 2 * Long.BYTES;
  private static final int QUEUE_BYTES = 64 * ENTRY_BYTES;

  private final MemorySegment code;
  private final MemorySegment queue;
  private final Set<Site> examined = new HashSet<>();
  private int usedCodeBytes;

  private record Site(TracedProcess process, long address) {}

  WakeQueue(SharedMemory shared) {
    code = shared.slice(CODE, CODE_BYTES);
    queue = shared.slice(QUEUE, Long.BYTES + QUEUE_BYTES);
  }

  /** Patches the call that a thread has entered, if that is possible. */
  void divert(TracedThread thread) {
    if (!(Processor.HOST instanceof Amd64)) {
      return; // other processors may not see code that the bench writes through its own mapping
    }
    TracedProcess process = thread.process;
    long call = thread.registers.instructionPointer() - Amd64.SYSCALL.bytes();
    long patch = call - Amd64.JUMP_BYTES;
    long target = process.sharedAddress + CODE + usedCodeBytes;
    if (Math.abs(target - call) > Integer.MAX_VALUE / 2 || !examined.add(new Site(process, call))) {
      return;
    }
    byte[] before = process.read(patch - 1, Amd64.JUMP_BYTES + 1).array();
    byte[] displaced = Arrays.copyOfRange(before, 1, before.length);
    byte[] stub =
        Amd64.queueCall(
            displaced, QUEUE - CODE - usedCodeBytes, QUEUE_BYTES, (int) (call - target));
    if (Amd64.canDivert(before) && usedCodeBytes + stub.length <= CODE_BYTES) {
      MemorySegment.copy(stub, 0, code, JAVA_BYTE, usedCodeBytes, stub.length);
      usedCodeBytes += stub.length;
      thread.patchCode(patch, Amd64.jump((int) (target - patch)), Amd64.JUMP_BYTES);
    }
  }

  /** Applies and removes what a thread of a process has queued. */
  void apply(TracedProcess process, Futexes futexes) {
    long length = Math.clamp(queue.get(JAVA_LONG, 0), 0, QUEUE_BYTES);
    for (long entry = Long.BYTES; entry < length; entry += ENTRY_BYTES) {
      futexes.wake(process, queue.get(JAVA_LONG, entry), queue.get(JAVA_INT, entry + Long.BYTES));
    }
    queue.set(JAVA_LONG, 0, 0);
  }
}
