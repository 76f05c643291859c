package glomers.bench.swarm;

import glomers.bench.checker.txn.ConsistencyModel;
import glomers.bench.network.LinkFaults;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.text.PlainText;
import glomers.bench.workload.WorkloadKind;
import glomers.core.node.Hardship;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Compares a test's options with the guarantees that a program declares.
 *
 * @param declared the guarantees with the test's node arguments
 * @param withDisk the guarantees if the nodes also had a disk
 */
public record Guarantees(Promises declared, Promises withDisk) {

  /** Returns the guarantees of a program that is started with the given arguments. */
  public static Guarantees of(ProgramSource program, List<String> arguments) {
    return new Guarantees(
        program.promises(arguments), program.promises(SearchSpace.withDisk(arguments)));
  }

  /** Returns how many nodes of a cluster may be down at once. */
  static int maxDown(Promises promises, int nodes) {
    return switch (promises.down()) {
      case MINORITY -> (nodes - 1) / 2;
      case ALL_BUT_ONE, ALL_BUT_FIRST -> nodes - 1;
      case ALL -> nodes;
    };
  }

  /**
   * Describes each way in which a test demands more than the program guarantees, with its remedy.
   * Returns nothing if the program declares no guarantees of its own.
   */
  public List<String> exceededBy(TestOptions test) {
    List<String> sentences = new ArrayList<>();
    if (declared.equals(Promises.DEFAULTS)) {
      return sentences;
    }
    crashes(test).map(this::withDiskRemedy).ifPresent(sentences::add);
    for (Hardship fault : Hardship.values()) {
      optionThatInjects(fault, test)
          .filter(_ -> !declared.tolerates(fault))
          .map(option -> "The program does not tolerate " + option + ". Leave it out.")
          .ifPresent(sentences::add);
    }
    if (WorkloadKind.of(test).isTransactional()) {
      isolation(test).ifPresent(sentences::add);
    }
    availability(test).ifPresent(sentences::add);
    timeBound("--max-stale", test.demands().maxStaleSeconds(), declared.staleness())
        .ifPresent(sentences::add);
    timeBound("--max-stall", test.demands().maxStallSeconds(), declared.stall())
        .ifPresent(sentences::add);
    long latencyMillis = declared.longestLatency().toMillis();
    if (test.adversity().latency().meanMillis() > latencyMillis) {
      sentences.add("The program's time bounds hold only up to --latency " + latencyMillis + ".");
    }
    return sentences;
  }

  private Optional<String> crashes(TestOptions test) {
    if (!test.adversity().hasDeaths() || !declared.tolerates(Hardship.KILL)) {
      return Optional.empty();
    }
    int nodes = test.nodes().size();
    int tolerated = maxDown(declared, nodes);
    int down = Math.min(test.maxDownOrMinority(), nodes);
    if (down > tolerated) {
      return Optional.of(
          PlainText.format(
              "The program tolerates the crash of %d of %s, but this test allows %d. Use %s",
              tolerated,
              PlainText.count(nodes, "node"),
              down,
              tolerated == 0 ? "--node-count 3 --max-down 1" : "--max-down " + tolerated));
    }
    String first = test.nodes().getFirst();
    if (declared.down() == Down.ALL_BUT_FIRST && !test.adversity().neverKilled().contains(first)) {
      return Optional.of(
          "The program does not tolerate a crash of its first node. Add --never-kill " + first);
    }
    if (declared.durability() == Durability.SURVIVORS
        && test.adversity().durability() == Durability.CLUSTER) {
      return Optional.of(
          "The program may lose data that only a crashed node had. Add --durability survivors");
    }
    return Optional.empty();
  }

  private String withDiskRemedy(String sentence) {
    boolean diskHelps = withDisk.down() == Down.ALL && withDisk.durability() == Durability.CLUSTER;
    return sentence
        + (diskHelps ? ", or give the nodes a disk: -- --data FOLDER (with make, DISK=1)." : ".");
  }

  private static Optional<String> optionThatInjects(Hardship fault, TestOptions test) {
    LinkFaults links = test.adversity().linkFaults();
    var nemeses = test.adversity().nemeses();
    return switch (fault) {
      case PARTITION -> onlyIf(nemeses.contains(NemesisKind.PARTITION), "--nemesis partition");
      case ONE_WAY -> onlyIf(nemeses.contains(NemesisKind.ONE_WAY), "--nemesis one-way");
      case PAUSE -> onlyIf(nemeses.contains(NemesisKind.PAUSE), "--nemesis pause");
      case KILL -> onlyIf(nemeses.contains(NemesisKind.KILL), "--nemesis kill");
      case CLOCK -> onlyIf(nemeses.contains(NemesisKind.CLOCK), "--nemesis clock");
      case LOSS -> onlyIf(links.lossProbability() > 0, "--loss");
      case DUPLICATION -> onlyIf(links.duplicateProbability() > 0, "--duplicate");
      case REORDERING -> onlyIf(links.reorderProbability() > 0, "--reorder");
      case REPETITION -> onlyIf(links.retryProbability() > 0, "--retry");
      case REPETITION_ELSEWHERE -> onlyIf(test.load().patienceSeconds().isPresent(), "--patience");
    };
  }

  private Optional<String> isolation(TestOptions test) {
    boolean hasCrashes = test.adversity().hasDeaths();
    List<String> names =
        hasCrashes ? declared.consistencyModelsAfterKills() : declared.consistencyModels();
    List<ConsistencyModel> guaranteed = names.stream().map(ConsistencyModel::named).toList();
    return test.demands().consistencyModels().stream()
        .filter(_ -> !guaranteed.isEmpty())
        .map(ConsistencyModel::named)
        .filter(demanded -> guaranteed.stream().noneMatch(model -> model.implies(demanded)))
        .findFirst()
        .map(demanded ->
            PlainText.format(
                "The program does not guarantee %s%s. Use --consistency-models %s.",
                demanded.modelName(),
                hasCrashes ? " if nodes crash" : "",
                String.join(",", names)));
  }

  private Optional<String> availability(TestOptions test) {
    boolean isAvailable =
        declared.isTotallyAvailable()
            && test.adversity().nemeses().stream().noneMatch(NemesisKind::takesNodesDown);
    return onlyIf(
        test.demands().okFraction().orElse(0) == 1 && !isAvailable,
        "The program does not guarantee that every request of this test succeeds. Leave out --availability.");
  }

  private static Optional<String> timeBound(
      String option, OptionalDouble demandedSeconds, Optional<Duration> guaranteed) {
    if (demandedSeconds.isEmpty() || guaranteed.isEmpty()) {
      return Optional.empty();
    }
    double seconds = guaranteed.get().toMillis() / 1e3;
    return onlyIf(
        demandedSeconds.getAsDouble() < seconds,
        "The program guarantees only " + option + " " + seconds + ". Use that bound.");
  }

  private static Optional<String> onlyIf(boolean condition, String text) {
    return condition ? Optional.of(text) : Optional.empty();
  }
}
