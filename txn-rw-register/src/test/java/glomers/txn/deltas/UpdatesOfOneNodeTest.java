package glomers.txn.deltas;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.history.Operation;
import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.txn.Txns;
import glomers.txn.broken.LostUpdateWithinNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import tools.jackson.databind.JsonNode;

/**
 * Checks that no update is lost between transactions at the same node. No standard consistency
 * model expresses this guarantee, so the test has its own rule.
 */
final class UpdatesOfOneNodeTest {

  /** A read of a key that the same transaction then overwrote. */
  private record Update(String node, JsonNode key, JsonNode overwritten) {}

  @Tag("integration")
  @Simulated(
      "-w txn-rw-register --node-count 3 --concurrency 6 --rate 300 --time-limit 2"
          + " --recovery 1 --nemesis partition --nemesis-interval 0.2 --loss 0.1"
          + " --duplicate 0.1 --latency 5 --runs 4")
  void two_updates_on_one_node_never_overwrite_the_same_version(Seeds seeds) {
    assertThat(seeds.histories(Txns.deltas()))
        .isNotEmpty()
        .allSatisfy(history -> assertThat(updatesMadeTwice(history)).isEmpty());
    assertThat(seeds.histories(new LostUpdateWithinNode()))
        .anySatisfy(history -> assertThat(updatesMadeTwice(history)).isNotEmpty());
  }

  private static List<Update> updatesMadeTwice(List<Operation> history) {
    Set<Update> made = new HashSet<>();
    return history.stream()
        .filter(Operation::isOk)
        .flatMap(operation -> updates(operation).stream())
        .filter(update -> !made.add(update))
        .toList();
  }

  private static List<Update> updates(Operation transaction) {
    Map<JsonNode, JsonNode> read = new HashMap<>();
    Set<JsonNode> written = new HashSet<>();
    List<Update> updates = new ArrayList<>();
    for (JsonNode access : transaction.output()) {
      JsonNode key = access.get(1);
      if (access.get(0).stringValue().equals("r")) {
        read.putIfAbsent(key, access.get(2));
      } else if (written.add(key) && read.containsKey(key)) {
        updates.add(new Update(transaction.node(), key, read.get(key)));
      }
    }
    return updates;
  }
}
