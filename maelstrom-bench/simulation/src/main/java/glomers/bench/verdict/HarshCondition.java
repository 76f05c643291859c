package glomers.bench.verdict;

import glomers.bench.nemesis.FaultEvent;
import glomers.bench.nemesis.NodeFaults;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.Setting;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something that the bench can do to a cluster and Maelstrom never does. A failure that needs such
 * a condition is still a failure, but its verdict names the condition.
 *
 * <p>Reordering and adaptive partitions are not among these conditions, because Maelstrom's latency
 * can delay any message between nodes, and a brief partition can drop it.
 *
 * @param name the condition as a plural noun, such as {@code duplicated messages}
 * @param option the option of {@code test} that causes it
 * @param fault the value of {@code --nemesis} that causes it, if that is the option
 */
public record HarshCondition(String name, Setting<?> option, Optional<NemesisKind> fault) {

  public static final HarshCondition DUPLICATION =
      ofOption("duplicated messages", Setting.DUPLICATE);
  private static final HarshCondition LOSS =
      ofOption("messages lost outside partitions", Setting.LOSS);
  private static final HarshCondition RETRIES = ofOption("retried client requests", Setting.RETRY);
  private static final HarshCondition LATE_RETRIES =
      ofOption("retries after recovery", Setting.LATE_RETRIES);
  private static final HarshCondition FAILOVER =
      ofOption("clients that retry at another node", Setting.PATIENCE);
  private static final HarshCondition STRINGS =
      ofOption("long strings as values", Setting.VALUE_BYTES);

  private static HarshCondition ofOption(String name, Setting<?> option) {
    return new HarshCondition(name, option, Optional.empty());
  }

  private static Optional<HarshCondition> ofFault(NemesisKind kind) {
    Optional<String> name =
        switch (kind) {
          case PARTITION -> Optional.empty();
          case ONE_WAY -> Optional.of("one-way partitions");
          default ->
              Optional.of(NodeFaults.of(kind))
                  .filter(fault -> !fault.isMaelstroms())
                  .map(fault -> fault.noun() + "s");
        };
    return name.map(known -> new HarshCondition(known, Setting.NEMESIS, Optional.of(kind)));
  }

  /** Returns the conditions that a test's options allow. */
  public static List<HarshCondition> allowedBy(TestOptions options) {
    LinkFaults links = options.adversity().linkFaults();
    List<HarshCondition> conditions = new ArrayList<>();
    addIf(conditions, DUPLICATION, links.duplicateProbability() > 0);
    addIf(conditions, LOSS, links.lossProbability() > 0);
    addIf(conditions, RETRIES, links.retryProbability() > 0);
    addOfClients(conditions, options);
    addOfFaults(conditions, options.adversity().nemeses().stream());
    return conditions;
  }

  /** Returns the conditions that occurred in a run. */
  public static List<HarshCondition> in(RunRecord run) {
    List<HarshCondition> conditions = new ArrayList<>();
    addIf(conditions, DUPLICATION, run.network().duplicates() > 0);
    addIf(conditions, LOSS, run.network().missedCount(Fate.LOST) > 0);
    addIf(conditions, RETRIES, run.network().retries() > 0);
    addOfClients(conditions, run.options());
    addOfFaults(
        conditions,
        run.faults().stream()
            .filter(event -> event.isPartition() || !event.nodes().isEmpty())
            .map(FaultEvent::kind));
    return conditions;
  }

  private static void addOfClients(List<HarshCondition> conditions, TestOptions options) {
    addIf(
        conditions,
        FAILOVER,
        options.load().patienceSeconds().isPresent() && options.nodes().size() > 1);
    addIf(conditions, LATE_RETRIES, options.adversity().lateRetries() > 0);
    addIf(conditions, STRINGS, options.data().valueBytes() > 0);
  }

  private static void addOfFaults(List<HarshCondition> conditions, Stream<NemesisKind> kinds) {
    kinds.distinct().sorted().forEach(kind -> ofFault(kind).ifPresent(conditions::add));
  }

  private static void addIf(
      List<HarshCondition> conditions, HarshCondition condition, boolean isPresent) {
    if (isPresent) {
      conditions.add(condition);
    }
  }
}
