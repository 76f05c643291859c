package glomers.bench.seed;

import glomers.bench.engine.MachineLoad;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.RunObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs clusters of processes side by side, and returns their results in input order. Such a cluster
 * mostly waits, so far more of them fit on a machine than it has cores.
 *
 * <p>The capacity is counted in slots, and an idle native process takes one. Clusters start one
 * after another, because starting is the most expensive part of a short run. The time that a start
 * takes shows how heavy the program's processes are.
 *
 * <p>A test with limits, as in 3d and 3e, runs alone.
 */
public final class ClusterPool {

  private static final int SLOTS_PER_CORE = 96;

  /** Each process needs three pipes, and some systems allow only 1,024 open files. */
  private static final int MAX_SLOTS = 256;

  /** A node takes one slot for this much time that it needs to start. */
  private static final long START_NANOS_PER_SLOT = TimeUnit.MILLISECONDS.toNanos(25);

  /** The slots of the heaviest nodes, such as JVMs. */
  private static final int MAX_SLOTS_PER_NODE = 8;

  /** A cluster takes one more slot for this many operations per second. */
  private static final int RATE_PER_SLOT = 25;

  /** A start that takes longer on an idle machine is waiting, so the next one may begin. */
  private static final long MAX_IDLE_START_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int MAX_CLUSTERS = 96;
  private static final long POLL_MILLIS = 100;

  /**
   * A run of one cluster.
   *
   * @param rate the most operations that the clients invoke in one second
   * @param isAlone whether no other cluster may run at the same time
   * @param run performs the run, and reports its events to the given observer
   */
  public record Job<T>(int nodes, double rate, boolean isAlone, Function<RunObserver, T> run) {}

  private final int cores;
  private final BooleanSupplier isMachineBusy;
  private final Set<Cluster> running = new HashSet<>();
  private int admitted;
  private int slotsPerNode = MAX_SLOTS_PER_NODE;
  private boolean isClosed;

  ClusterPool(int cores, BooleanSupplier isMachineBusy) {
    this.cores = cores;
    this.isMachineBusy = isMachineBusy;
  }

  /**
   * Performs the jobs, which start in order.
   *
   * @return the results. Closing the stream cancels the other jobs, and waits until their processes
   *     have ended
   */
  public static <T> Stream<T> inOrder(List<Job<T>> jobs) {
    return new ClusterPool(SeedPool.cores(), MachineLoad::isBusy).perform(jobs);
  }

  <T> Stream<T> perform(List<Job<T>> jobs) {
    Stream<Supplier<T>> tasks =
        IntStream.range(0, jobs.size()).mapToObj(index -> () -> perform(index, jobs.get(index)));
    return SeedPool.inOrder(tasks.iterator(), Math.clamp(jobs.size(), 1, MAX_CLUSTERS))
        .onClose(this::close);
  }

  private <T> T perform(int index, Job<T> job) {
    Cluster cluster = admit(index, job);
    try {
      return job.run().apply(cluster);
    } finally {
      release(cluster);
    }
  }

  private synchronized Cluster admit(int index, Job<?> job) {
    try {
      while (!isClosed && (index != admitted || !hasRoomFor(job))) {
        wait(index == admitted ? POLL_MILLIS : 0); // the machine's load changes without notice
      }
    } catch (InterruptedException e) {
      isClosed = true;
    }
    if (isClosed) {
      throw new CancellationException("the run was cancelled");
    }
    var cluster = new Cluster(job);
    running.add(cluster);
    admitted++;
    notifyAll();
    return cluster;
  }

  private boolean hasRoomFor(Job<?> job) {
    if (running.isEmpty()) {
      return true;
    }
    boolean isBusy = isMachineBusy.getAsBoolean();
    if (job.isAlone() || running.stream().anyMatch(one -> one.holdsUpOthers(isBusy))) {
      return false;
    }
    int capacity = Math.min(SLOTS_PER_CORE * cores, MAX_SLOTS);
    double wanted = slots(job) + running.stream().mapToDouble(one -> slots(one.job)).sum();
    return wanted <= (isBusy ? capacity / 2 : capacity);
  }

  private double slots(Job<?> job) {
    return job.nodes() * slotsPerNode + job.rate() / RATE_PER_SLOT;
  }

  /** Uses the fastest start as the program's weight, because other load only slows a start. */
  private synchronized void started(Cluster cluster, long nanos) {
    int nodes = cluster.job.nodes();
    long nanosPerNode = nanos * Math.min(cores, nodes) / nodes;
    slotsPerNode = Math.clamp(nanosPerNode / START_NANOS_PER_SLOT, 1, slotsPerNode);
    cluster.isStarting = false;
    notifyAll();
  }

  private synchronized void release(Cluster cluster) {
    running.remove(cluster);
    notifyAll();
  }

  private synchronized void close() {
    isClosed = true;
    notifyAll();
    try {
      while (!running.isEmpty()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A job that is running. */
  private final class Cluster implements RunObserver {
    private final Job<?> job;
    private final long startNanos = System.nanoTime();
    private boolean isStarting = true;

    Cluster(Job<?> job) {
      this.job = job;
    }

    boolean holdsUpOthers(boolean isBusy) {
      return job.isAlone()
          || isStarting && (isBusy || System.nanoTime() - startNanos < MAX_IDLE_START_NANOS);
    }

    @Override
    public void saw(Packet packet, Fate fate, long nowNanos) {}

    @Override
    public void began(long loopNanos) {
      started(this, loopNanos);
    }
  }
}
