package glomers.core.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedJournalsTest {

  @Test
  void a_node_that_crashes_fails_the_test_instead_of_hanging_it(@TempDir Path folder) {
    var crash = new StackOverflowError("planted");
    Nodes.Main<RuntimeException> main =
        commandLine ->
            Nodes.run(
                commandLine,
                Request.class,
                _ -> {
                  throw crash;
                });

    assertThatThrownBy(() -> ReleasedJournals.assertAnswersAgain(main, "n0", folder))
        .hasCause(crash);
  }
}
