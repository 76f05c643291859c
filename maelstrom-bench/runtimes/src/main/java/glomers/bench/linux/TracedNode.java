package glomers.bench.linux;

import glomers.bench.linux.Descriptor.Kind;
import glomers.bench.node.Guest;
import glomers.bench.node.log.OutputLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The state of one incarnation of a node: its processes, and the kernel state that the bench
 * emulates for them.
 */
final class TracedNode {

  /** Virtual thread IDs start above all virtual process IDs. */
  private static final int FIRST_THREAD_ID = 1 << 24;

  private static final int MAX_RANDOM_BYTES = 1 << 20;

  final Kernel kernel = Kernel.ofThread();
  final TracedCluster cluster;
  final Guest.World world;
  final FileOverlay overlay;
  final Launcher launcher = new Launcher(kernel);
  final SharedMemory shared;
  final StandardStreams streams;
  final SplittableRandom entropy;
  final Scheduler scheduler;
  final Readiness readiness;
  final WakeQueue wakeQueue;
  final Futexes futexes;
  final Signals signals;
  final Timers timers;
  final SystemCalls calls;
  final List<TracedProcess> processes = new ArrayList<>();

  private final Map<String, Kind> kindsByName;

  /** The virtual ID of each process that the node has had, by its real ID. */
  private final Map<Integer, Integer> virtualPids = new HashMap<>();

  private int nextThreadId = FIRST_THREAD_ID;

  /** A description of how the node's first process ended; empty while it is running. */
  private String ending = "";

  TracedNode(
      TracedCluster cluster,
      Guest.World world,
      FileOverlay overlay,
      OutputLines output,
      OutputLines errors) {
    this.world = world;
    this.overlay = overlay;
    this.cluster = cluster;
    shared =
        new SharedMemory(
            kernel, world.wallClockNanos() - world.nanoTime(), world.clock().wallTickNanos());
    streams = new StandardStreams(kernel, output, errors);
    entropy = new SplittableRandom(world.random().nextLong());
    scheduler = new Scheduler(shared, world.decisions(), this::hasSignal);
    readiness = new Readiness(this);
    TimeCalls time = new TimeCalls(shared, scheduler, cluster.usesFirstScheduler());
    wakeQueue = new WakeQueue(shared);
    futexes = new Futexes(time, wakeQueue);
    signals = new Signals(this, time);
    timers = new Timers(this, time);
    calls = new SystemCalls(this, time);
    kindsByName =
        Map.of(
            kernel.nameOf(streams.stdin),
            Kind.STDIN,
            kernel.nameOf(streams.stdout),
            Kind.STDOUT,
            kernel.nameOf(streams.stderr),
            Kind.STDERR,
            "/dev/random",
            Kind.RANDOM,
            "/dev/urandom",
            Kind.RANDOM,
            "anon_inode:[eventfd]",
            Kind.COUNTER);
  }

  private boolean hasSignal(TracedThread thread) {
    return signals.interrupts(thread);
  }

  String name() {
    return world.output().name();
  }

  String ending() {
    return ending;
  }

  /** Registers a new process, and returns its first thread. */
  TracedThread addProcess(int pid, TracedProcess parent) {
    TracedProcess process = new TracedProcess(kernel, pid, cluster.newProcessId(), parent);
    processes.add(process);
    virtualPids.put(pid, process.virtualPid);
    scheduler.threads.add(new TracedThread(kernel, pid, process.virtualPid, process));
    return scheduler.threads.getLast();
  }

  TracedThread addThread(int tid, TracedProcess process) {
    scheduler.threads.add(new TracedThread(kernel, tid, nextThreadId++, process));
    return scheduler.threads.getLast();
  }

  /** Returns the thread with a real or virtual ID. A process's ID is that of its first thread. */
  Optional<TracedThread> thread(int id) {
    return scheduler.threads.stream()
        .filter(thread -> thread.tid == id || thread.virtualTid == id)
        .findFirst();
  }

  /**
   * Maps the real ID of one of the node's processes to its virtual ID. Any other number is returned
   * unchanged.
   */
  int virtualPid(int pid) {
    return virtualPids.getOrDefault(pid, pid);
  }

  /**
   * Maps the virtual ID of one of the node's processes to its real ID. Any other number is returned
   * unchanged.
   */
  int realPid(int id) {
    return virtualPids.entrySet().stream()
        .filter(entry -> entry.getValue() == id)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(id);
  }

  List<TracedThread> threadsOf(TracedProcess process) {
    return scheduler.threads.stream().filter(thread -> thread.process == process).toList();
  }

  /** Reaps a thread that exits while the rest of its process keeps running. */
  void reap(TracedThread thread) {
    thread.reap();
    scheduler.threads.remove(thread);
    if (thread.exitFutex != 0) {
      futexes.wakeAll(thread.process, thread.exitFutex);
    }
  }

  /**
   * Reaps an exiting process. Its main thread is reaped last, because the kernel reports that
   * thread's exit last.
   */
  void reap(TracedProcess process) {
    String how = "";
    for (TracedThread thread : threadsOf(process).reversed()) {
      how = thread.reap().ending();
      scheduler.threads.remove(thread);
    }
    processes.remove(process);
    process.close();
    if (process.parent == null) {
      ending = how;
    } else {
      process.parent.endedChildren.add(process.pid);
      signals.mayBePending(process.parent); // SIGCHLD
    }
  }

  void kill(TracedProcess process) {
    kernel.call(Syscall.KILL, process.pid, Signals.SIGKILL, 0);
    reap(process);
  }

  /**
   * Forwards the node's output, and returns whether a thread may have been blocked on a full pipe.
   */
  boolean drainOutput() {
    boolean mayHaveBeenFull = streams.drain();
    if (mayHaveBeenFull) {
      readiness.invalidate();
    }
    return mayHaveBeenFull;
  }

  Descriptor descriptor(TracedThread thread, int fd) {
    Descriptor known = thread.process.descriptors.get(fd);
    if (known == null) {
      String name = nameOf(thread.process, "" + fd);
      known = new Descriptor(classify(name), name);
      if (known.kind() != Kind.CLOSED) {
        thread.process.descriptors.put(fd, known);
      }
    }
    return known;
  }

  private static String nameOf(TracedProcess process, String fd) {
    try {
      return Files.readSymbolicLink(process.proc("fd/" + fd)).toString();
    } catch (IOException e) {
      return ""; // the descriptor is not open
    }
  }

  private Kind classify(String name) {
    if (kindsByName.containsKey(name)) {
      return kindsByName.get(name);
    } else if (name.startsWith("/")) {
      return overlay.isOwn(Path.of(name)) ? Kind.OWN_FILE : Kind.MACHINE_FILE;
    } else if (timers.named(name).isPresent()) {
      return Kind.TIMER;
    }
    return name.isEmpty() ? Kind.CLOSED : Kind.STREAM;
  }

  /** Returns whether any of the node's processes has a descriptor with the given name. */
  boolean isOpenAnywhere(String name) {
    return processes.stream()
        .anyMatch(process ->
            Stream.of(process.proc("fd").toFile().list())
                .anyMatch(fd -> nameOf(process, fd).equals(name)));
  }

  /** Puts the argument of a system call into shared memory, and returns its address there. */
  long share(TracedThread thread, int slot, byte[] bytes) {
    return thread.process.sharedAddress + shared.putArgument(slot, bytes);
  }

  long share(TracedThread thread, int slot, String path) {
    return share(thread, slot, (path + '\0').getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Fills a buffer in a thread's memory with seeded random bytes, and returns the number of bytes
   * written.
   */
  int fillRandomly(TracedThread thread, long address, long length) {
    byte[] bytes = new byte[Math.clamp(length, 0, MAX_RANDOM_BYTES)];
    entropy.nextBytes(bytes);
    thread.process.write(address, bytes);
    return bytes.length;
  }

  /**
   * Makes a waiting parent reap its killed child. In a container, there may be no init process that
   * would reap it later.
   */
  private void removeZombie(TracedProcess child) {
    try {
      threadsOf(child.parent).stream()
          .filter(TracedThread::resumesIntoCall)
          .findFirst()
          .ifPresent(
              parent -> parent.executeFirst(Syscall.WAIT4, child.pid, 0, ProcessCalls.WNOHANG));
    } catch (Guest.Breakdown e) {
      // The parent has been killed from outside, for example by Ctrl-C.
    }
  }

  /** Kills all processes, and releases what the bench holds for them. */
  void close() {
    while (!processes.isEmpty()) {
      TracedProcess last = processes.getLast();
      kill(last);
      removeZombie(last);
    }
    launcher.close();
    readiness.releaseCopy();
    timers.close();
    streams.close();
    shared.close();
  }
}
