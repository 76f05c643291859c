package glomers.bench.run;

import glomers.bench.client.Invocation;
import glomers.bench.client.RpcClient;
import glomers.bench.engine.Chance;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The workers of a run, which invoke planned or randomly generated operations. */
final class Clients {

  /**
   * If the event loop wakes up late by at most this much, the clients catch up with their schedule.
   * After a longer delay, the schedule restarts from the current time.
   */
  private static final long MAX_CATCH_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final ActiveRun run;
  private final List<Worker> workers = new ArrayList<>();

  /** The operations that were invoked or are waiting for their clients, recorded for the plan. */
  final List<PlannedOperation> asked = new ArrayList<>();

  /** Whether the time limit has passed, after which only planned operations start. */
  private boolean isOver;

  /** The number of operations that have been invoked but have not completed. */
  private int open;

  /** The planned operations that are not yet due. */
  private List<PlannedOperation> planned = List.of();

  private boolean isDone;

  Clients(ActiveRun run) {
    this.run = run;
    run.spec.nodesByClient().forEach(this::open);
  }

  private Worker open(int id, String node) {
    Worker worker = new Worker(run, id, node);
    workers.add(worker);
    return worker;
  }

  void start() {
    Optional<Plan> plan = run.spec.plan();
    run.loop.after(run.endNanos, this::end);
    if (plan.isPresent()) {
      planned = plan.get().operations();
      scheduleNext();
    } else if (run.options.load().rate() != 0) {
      run.loop.after(0, new Stagger()::invokeNext);
    }
  }

  /** Invokes no further operations. */
  void stop() {
    planned = List.of();
    isOver = true;
    run.loop.after(1, this::end);
  }

  private void end() {
    isOver = true;
    finishIfDone();
  }

  /** Invokes the planned operations on schedule, or as soon as their clients are free. */
  private void scheduleNext() {
    if (!planned.isEmpty()) {
      run.loop.after(
          Math.max(0, planned.getFirst().atNanos() - run.elapsedNanos()), this::invokeFirst);
    }
  }

  private void invokeFirst() {
    if (!planned.isEmpty()) {
      PlannedOperation next = planned.getFirst();
      planned = planned.subList(1, planned.size());
      asked.add(next);
      workers.stream()
          .filter(worker -> worker.id == next.client())
          .forEach(worker -> invoke(worker, next.invocation(), () -> {}));
      scheduleNext();
    }
  }

  private void invoke(Worker worker, Invocation invocation, Runnable onEnd) {
    open++;
    worker.invoke(
        invocation,
        0,
        operation -> {
          open--;
          run.workload.completed(operation);
          onEnd.run();
          finishIfDone();
        });
  }

  private void finishIfDone() {
    if (isOver && open == 0 && planned.isEmpty() && !isDone) {
      isDone = true;
      run.mainPhaseDone();
    }
  }

  /** Returns each worker's {@link Worker#recentClients}. */
  List<RpcClient> recent() {
    return workers.stream().flatMap(worker -> worker.recentClients().stream()).toList();
  }

  /**
   * Returns all workers, beginning with one for each node. Adds a worker for any node that has
   * none, so that every node gets a final read.
   */
  List<Worker> forFinalPhase() {
    Set<Worker> ordered = new LinkedHashSet<>();
    for (int place = 0; place < run.options.nodes().size(); place++) {
      String node = run.options.nodes().get(place);
      int firstId = place;
      ordered.add(
          workers.stream()
              .filter(worker -> worker.node.equals(node))
              .findFirst()
              .orElseGet(() -> open(run.unusedProcess(firstId, 1), node)));
    }
    ordered.addAll(workers);
    return List.copyOf(ordered);
  }

  /**
   * Invokes random operations at the requested rate, like Jepsen's {@code stagger}. The delay
   * between operations is uniform from 0 to twice the mean interval, or longer if no worker is
   * free. If idle periods are enabled, they alternate with busy periods, and no operation starts in
   * them. Each period's length is uniform from 0 to twice its mean.
   */
  private final class Stagger {
    private final Chance.Series picks = run.chance.series("who asks");
    private final Chance.Series gaps = run.chance.series("when to ask");
    private final Chance.Series requests = run.chance.series("what to ask");
    private final Chance.Series stretches = run.chance.series("stretches of asking and of rest");
    private final long maxGapNanos = Math.max(1, (long) (2e9 / run.options.load().rate()));
    private final long maxStretchNanos = (long) (2e9 * run.options.load().idleSeconds());
    private long stretchCount;
    private long busyUntilNanos = maxStretchNanos > 0 ? stretchNanos() : Long.MAX_VALUE;
    private long dueNanos;
    private boolean isOverdue;

    private long stretchNanos() {
      return stretches.at(stretchCount++).nextLong(maxStretchNanos);
    }

    private void invokeNext() {
      if (isOver) {
        return;
      }
      long nowNanos = run.elapsedNanos();
      List<Worker> free = new ArrayList<>(workers);
      free.removeIf(worker -> worker.isBusy);
      if (nowNanos >= busyUntilNanos) {
        dueNanos = nowNanos + stretchNanos();
        busyUntilNanos = dueNanos + stretchNanos();
      } else if (free.isEmpty()) {
        isOverdue = true; // the next worker that finishes starts this operation
        return;
      } else {
        if (isOverdue || nowNanos - dueNanos > MAX_CATCH_UP_NANOS) {
          dueNanos = nowNanos;
        }
        int number = asked.size();
        Worker worker = free.get(picks.at(number).nextInt(free.size()));
        Invocation invocation = run.workload.next(nowNanos, worker.id, requests.at(number));
        asked.add(new PlannedOperation(run.elapsedNanos(), worker.id, invocation));
        invoke(worker, invocation, this::invokeIfOverdue);
        dueNanos += gaps.at(number).nextLong(maxGapNanos);
      }
      isOverdue = false;
      run.loop.after(dueNanos - run.elapsedNanos(), this::invokeNext);
    }

    private void invokeIfOverdue() {
      if (isOverdue) {
        invokeNext();
      }
    }
  }
}
