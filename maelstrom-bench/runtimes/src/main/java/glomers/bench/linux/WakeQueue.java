package glomers.bench.linux;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets threads wake each other without a ptrace stop, which saves about a quarter of all stops on
 * x86-64.
 *
 * <p>Wake-ups can be deferred, because a woken thread cannot run until the current turn ends. The
 * first {@code FUTEX_WAKE} from a call site patches that site, so that later calls are appended to
 * a queue in {@link SharedMemory}. The bench processes the queue at the next stop. A queued call
 * reports that it woke no threads. Callers must already tolerate that result, because a waiter may
 * have timed out.
 *
 * <p>{@code sched_yield} is queued too, because it is only a hint. It causes a stop only when the
 * queue is full.
 */
final class WakeQueue {

  private static final int CODE = SharedMemory.PAGE_BYTES / 2;
  private static final int CODE_BYTES = SharedMemory.PAGE_BYTES / 2;
  private static final int QUEUE = SharedMemory.PAGE_BYTES + CODE;
  private static final int ENTRY_BYTES = 2 * Long.BYTES;
  private static final int QUEUE_BYTES = 64 * ENTRY_BYTES;

  private final ByteBuffer code;
  private final ByteBuffer queue;
  private final Set<Site> examined = new HashSet<>();
  private int usedCodeBytes;

  private record Site(TracedProcess process, long address) {}

  WakeQueue(SharedMemory shared) {
    code = shared.slice(CODE, CODE_BYTES);
    queue = shared.slice(QUEUE, Long.BYTES + QUEUE_BYTES);
  }

  /** Patches the call site of the system call that a thread has entered, if possible. */
  void divert(TracedThread thread) {
    if (!(Processor.HOST instanceof Amd64)) {
      return; // other architectures may not see code written through the bench's mapping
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
      code.put(usedCodeBytes, stub);
      usedCodeBytes += stub.length;
      thread.patchCode(patch, Amd64.jump((int) (target - patch)), Amd64.JUMP_BYTES);
    }
  }

  /** Performs the wake-ups that a process has queued, and empties the queue. */
  void apply(TracedProcess process, Futexes futexes) {
    int length = Math.clamp(queue.getLong(0), 0, QUEUE_BYTES);
    for (int entry = Long.BYTES; entry < length; entry += ENTRY_BYTES) {
      futexes.wake(process, queue.getLong(entry), queue.getInt(entry + Long.BYTES));
    }
    queue.putLong(0, 0);
  }
}
