package glomers.bench.run;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.SmallNode;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.WorkLimit;
import glomers.bench.recording.RunRecord;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the limit of work that a program may set for its own runs. */
final class WorkLimitTest {

  private static final WorkLimit SHORT_CHAINS = new WorkLimit(Long.MAX_VALUE, 20);

  private record Limited(ProgramSource source, WorkLimit workLimit) implements ProgramSource {
    @Override
    public Function<Guest.World, Guest> starter(List<String> arguments) {
      return source.starter(arguments);
    }
  }

  private static RunRecord run(WorkLimit limit, Consumer<SmallNode> rules) {
    Consumer<SmallNode> echoing =
        node -> node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
    RunSpec test = test("echo", 2, "--time-limit 2 --rate 1", echoing.andThen(rules));
    return test.withProgram(new Limited(test.program(), limit)).run(RunObserver.NONE);
  }

  private static void startLoop(SmallNode node) {
    node.after(100, () -> node.send(node.others.getFirst(), "ball"));
  }

  @Test
  void timers_count_as_work_although_they_send_nothing() {
    Consumer<SmallNode> ticking = node -> node.every(5, () -> {});

    assertThat(run(new WorkLimit(200, Long.MAX_VALUE), ticking).isRunaway()).isTrue();
    assertThat(run(new WorkLimit(20_000, Long.MAX_VALUE), ticking).isRunaway()).isFalse();
  }

  @Test
  void a_loop_is_stopped_soon_after_the_limit_of_chained_messages() {
    RunRecord record =
        run(
            SHORT_CHAINS,
            node -> {
              node.on("ball", ball -> node.send(ball.src, "ball"));
              startLoop(node);
            });

    assertThat(record.isRunaway()).isTrue();
    assertThat(record.network().servers().sendCount()).isBetween(20L, 100L);
  }

  @Test
  void the_replies_of_another_node_do_not_excuse_a_loop() {
    Consumer<SmallNode> firstLoops =
        node -> {
          node.on("ball", _ -> node.send(node.name, "ball"));
          node.on(
              "echo",
              echo -> {
                if (node.name.equals("n0")) {
                  node.send(node.name, "ball");
                } else {
                  echo.reply("echo", echo.get("echo"));
                }
              });
        };
    RunSpec test = test("echo", 2, "--time-limit 2 --rate 1000", firstLoops);
    var limited = new Limited(test.program(), new WorkLimit(Long.MAX_VALUE, 500));

    RunRecord record = test.withProgram(limited).run(RunObserver.NONE);

    assertThat(record.isRunaway()).isTrue();
    assertThat(record.network().servers().sendCount()).isBetween(500L, 600L);
  }

  @Test
  void a_pause_ends_a_chain() {
    RunRecord record =
        run(
            SHORT_CHAINS,
            node -> {
              node.on("ball", ball -> node.after(10, () -> node.send(ball.src, "ball")));
              startLoop(node);
            });

    assertThat(record.isRunaway()).isFalse();
    assertThat(record.network().servers().sendCount()).isGreaterThan(100);
  }
}
