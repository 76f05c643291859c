package glomers.bench.checker.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import glomers.bench.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the search with the definition. Use {@code -Dglomers.histories=100000} to try more
 * histories.
 */
@Tag("integration")
final class DefinitionTest {

  private static final int HISTORIES = Integer.getInteger("glomers.histories", 2_000);

  @ParameterizedTest
  @ValueSource(strings = {"register", "queue", "set", "lock", "counter"})
  void the_search_agrees_with_the_definition_on_small_histories(String object) {
    RandomObjects histories = new RandomObjects(object, 1);
    Model<?> model = RandomObjects.model(object);
    int linearizable = 0;
    for (int number = 0; number < HISTORIES; number++) {
      List<Operation> history = histories.next();
      boolean expected = ByDefinition.isLinearizable(model, history);
      Decision decision = new LinearizabilityChecker(model).decide(history);
      assertEquals(expected, decision instanceof Decision.Linearizable, () -> "of " + history);
      linearizable += expected ? 1 : 0;
    }
    assertTrue(linearizable > HISTORIES / 10 && linearizable < HISTORIES * 9 / 10);
  }
}
