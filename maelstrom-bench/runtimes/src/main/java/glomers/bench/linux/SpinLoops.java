package glomers.bench.linux;

import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Handles loops that wait for another thread without a system call, such as Go's {@code for {
 * select { default: } }}.
 *
 * <p>A thread is spinning if it reaches the same instruction twice with identical registers. The
 * bench interrupts such a thread at a nondeterministic instruction, and then steps it to a fixed
 * instruction of the loop. Because all iterations are identical, the resulting state is the same in
 * every run. A breakpoint is left at that instruction, so that the loop is recognized immediately
 * the next time.
 *
 * <p>Identical registers alone prove little, because an interpreter such as the JVM's keeps a
 * loop's counter in memory. A loop therefore counts as spinning only if two interrupts of one turn
 * find the thread in it.
 */
final class SpinLoops {

  /** The longest iteration that is recognized, in instructions. */
  private static final int MAX_STEPS = 600;

  /**
   * A loop that hits the breakpoint this many times in one turn is treated as doing real work
   * rather than spinning.
   */
  private static final int MAX_HITS = 10_000;

  private final Scheduler scheduler;

  /** The hashes of the registers at each hit of a breakpoint in this turn. */
  private final Set<Long> hits = new HashSet<>();

  /** The hash of the registers in the loop that this turn's latest interrupt found. */
  private OptionalLong suspected = OptionalLong.empty();

  SpinLoops(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  void beginTurn() {
    suspected = OptionalLong.empty();
    if (!hits.isEmpty()) {
      hits.clear();
    }
  }

  /** Single-steps an interrupted thread, and sets a breakpoint in its loop if it spins. */
  void inspect(TracedThread thread) {
    Registers registers = thread.registers;
    Set<Long> seen = new HashSet<>();
    while (seen.add(registers.hash())) {
      if (seen.size() > MAX_STEPS || !thread.step()) {
        return;
      }
    }
    // Choose the lowest address in the outermost frame, which is the program's own loop.
    long start = registers.hash();
    long chosen = start;
    long stack = registers.stackPointer();
    long address = registers.instructionPointer();
    for (int steps = 0; steps == 0 || registers.hash() != start; steps++) {
      if (steps > MAX_STEPS || !thread.step()) {
        return;
      }
      int order = Long.compare(stack, registers.stackPointer());
      order = order != 0 ? order : Long.compare(registers.instructionPointer(), address);
      if (order < 0 || order == 0 && registers.hash() < chosen) {
        chosen = registers.hash();
        stack = registers.stackPointer();
        address = registers.instructionPointer();
      }
    }
    if (!suspected.equals(OptionalLong.of(chosen))) {
      suspected = OptionalLong.of(chosen);
      return;
    }
    for (int steps = 0; registers.hash() != chosen; steps++) {
      if (steps > MAX_STEPS || !thread.step()) {
        return;
      }
    }
    thread.process.breakpoints.set(thread, address, this::onHit);
  }

  private boolean onHit(TracedThread thread) {
    long address = thread.registers.instructionPointer();
    boolean isSpinning = !hits.add(thread.registers.hash());
    if (hits.size() < MAX_HITS) {
      thread.step();
      thread.process.breakpoints.set(thread, address, this::onHit);
    }
    if (isSpinning) {
      scheduler.preempt(thread, Scheduler.POLLING_PAUSE_NANOS);
    }
    return isSpinning;
  }
}
