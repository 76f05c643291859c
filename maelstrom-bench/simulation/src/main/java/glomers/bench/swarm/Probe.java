package glomers.bench.swarm;

import static glomers.bench.options.Setting.NEMESIS;

import glomers.bench.engine.EventLoop;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.nemesis.PhaseChanges;
import glomers.bench.network.Packet;
import glomers.bench.network.Partition;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.Plan;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The properties of a program that a search measures in one short simulation, so that the user does
 * not have to tune the search. In that simulation, three idle nodes form a cluster, and are then
 * all isolated from each other.
 *
 * @param timeoutSeconds the mean time until an isolated node sent a new type of message, such as a
 *     request for votes; empty if no node did
 * @param syncsDisk whether a node synced a file
 */
public record Probe(OptionalDouble timeoutSeconds, boolean syncsDisk) {

  /** The result for a program that was not probed. */
  public static final Probe NONE = new Probe(OptionalDouble.empty(), false);

  private static final int FOLLOWERS = 2;

  /** Long enough for the first election with the timeouts of Maelstrom's tutorial, 2 to 4 s. */
  private static final long CUT_NANOS = TimeUnit.SECONDS.toNanos(7);

  private static final long END_NANOS = 2 * CUT_NANOS;

  /**
   * A message type that a node has sent within this time is considered part of its steady state.
   */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * Runs the probe. If the program crashes or the simulator refuses it, the probe measures nothing,
   * and the runs of the search decide what follows.
   */
  public static Probe run(String workload, ProgramSource program, List<String> arguments) {
    TestOptions options =
        Settings.NONE
            .with(NEMESIS, Set.of(NemesisKind.PARTITION))
            .applyTo(TestOptions.defaults(workload, FOLLOWERS + 1));
    Partition everybody = Partition.of(options.nodes(), (_, _) -> true);
    List<FaultSpan> faults = List.of(new FaultSpan(CUT_NANOS, END_NANOS, everybody, ""));
    Plan plan =
        new Plan(
            program.clock(),
            options,
            arguments,
            Map.of(),
            List.of(),
            faults,
            new TreeMap<>(),
            END_NANOS,
            false);
    Watcher watcher = new Watcher();
    try {
      RunSpec.of(plan.markedFor(program), program).run(watcher);
    } catch (Guest.Unsupported _) {
      return NONE;
    }
    return new Probe(
        watcher.timeoutByNode.values().stream().mapToDouble(Double::doubleValue).average(),
        watcher.syncsDisk);
  }

  private static final class Watcher implements RunObserver {
    private final PhaseChanges phases = new PhaseChanges(QUIET_NANOS);
    private EventLoop loop;
    private long cutNanos = Long.MAX_VALUE;
    private final Map<String, Double> timeoutByNode = new HashMap<>();
    private boolean syncsDisk;

    @Override
    public void starts(ActiveRun run) {
      loop = run.loop();
    }

    @Override
    public void began(long loopNanos) {
      cutNanos = loopNanos + CUT_NANOS;
    }

    @Override
    public void syncBegins(String node) {
      syncsDisk = true;
    }

    @Override
    public void saw(Packet packet, Fate fate, long nowNanos) {
      if (fate == Fate.PENDING
          && phases.begins(packet.src(), packet.type(), nowNanos)
          && nowNanos > cutNanos) {
        timeoutByNode.putIfAbsent(packet.src(), (nowNanos - cutNanos) / 1e9);
        if (timeoutByNode.size() == FOLLOWERS) {
          loop.stop();
        }
      }
    }
  }
}
