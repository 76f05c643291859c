package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.TextbookRaft;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.broken.NeverResends;
import glomers.core.message.CounterVerbs;
import glomers.core.message.EchoVerbs;
import glomers.core.message.ErrorCode;
import glomers.core.message.UniqueIdsVerbs;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that different commands reach the same verdict on the same runs. */
final class VerdictTest {

  @TempDir Path directory;

  /** An echo node that claims to be the leader. */
  public static final class TwoLeaders {
    public static void main(String[] options) {
      Nodes.run(
          options,
          EchoVerbs.Request.class,
          context ->
              request -> {
                context.invariant("leader", context.self());
                context.reply(
                    request, new EchoVerbs.EchoOk(((EchoVerbs.Echo) request.body()).echo()));
              });
    }
  }

  /** A node that refuses every request. */
  public static final class Refuser {
    public static void main(String[] options) {
      Nodes.run(
          options,
          UniqueIdsVerbs.Request.class,
          _ ->
              _ -> {
                throw new RequestFailed(ErrorCode.TEMPORARILY_UNAVAILABLE, "no leader");
              });
    }
  }

  /** A counter whose additions take effect after 15 s, as if it were backing off. */
  public static final class LateCounter {
    public static void main(String[] options) {
      Nodes.run(
          options,
          CounterVerbs.Request.class,
          context -> {
            long[] sum = new long[1];
            return request -> {
              if (request.body() instanceof CounterVerbs.Add add) {
                context.after(Duration.ofSeconds(15), () -> sum[0] += add.delta());
                context.reply(request, new CounterVerbs.AddOk());
              } else {
                context.reply(request, new CounterVerbs.ReadOk(sum[0]));
              }
            };
          });
    }
  }

  @Test
  void a_node_that_converges_late_passes_unless_a_shorter_recovery_time_is_given()
      throws IOException {
    String swarm =
        "swarm -w g-counter --mode deep --node-count 1 --runs 2 --seed 1 --time-limit 5 --rate 10 --no-shrink --no-store"
            + bin(LateCounter.class);
    assertVerdict(BenchCli.run(swarm), 0, "VALID  2 of 2 seeds valid");
    assertVerdict(BenchCli.run(swarm + " --recovery 10"), 1, "wrong-sum");
  }

  private String bin(Class<?> program) throws IOException {
    return " --bin " + ProgramFolder.naming(program, directory.resolve("program"));
  }

  private static void assertVerdict(BenchCli bench, int status, String... parts) {
    assertThat(bench.status()).as(bench.toString()).isEqualTo(status);
    assertThat(bench.out()).contains(parts);
  }

  @Test
  void analyze_reports_the_invariant_violation_of_the_original_run() throws IOException {
    String store = " --store " + directory.resolve("store");
    String test = "test -w echo --node-count 2 --time-limit 2 --simulate --seed 1 --no-shrink";
    assertVerdict(BenchCli.run(test + store + bin(TwoLeaders.class)), 1, "- invariant ");
    assertVerdict(BenchCli.run("analyze" + store), 1, "- invariant ");
  }

  @Tag("integration")
  @Test
  void a_search_in_which_no_operation_succeeds_is_invalid_also_when_merged_from_shards()
      throws IOException {
    String swarm =
        "swarm -w unique-ids --mode deep --runs 12 --seed 1 --time-limit 2 --no-shrink --no-store"
            + bin(Refuser.class);
    assertVerdict(
        BenchCli.run(swarm),
        1,
        "INVALID  12 of 12 seeds failed",
        "no generate operation succeeded");
    for (int shard = 1; shard <= 2; shard++) {
      assertVerdict(
          BenchCli.run(
              swarm + " --shard " + shard + "/2 --results " + directory.resolve("" + shard)),
          1,
          "INVALID  6 of 6 seeds failed");
    }
    assertVerdict(
        BenchCli.run("merge " + directory.resolve("1") + " " + directory.resolve("2")),
        1,
        "INVALID  12 of 12 seeds failed",
        "no generate operation succeeded");
  }

  @Test
  void a_valid_search_prints_at_most_five_lines_and_accepts_any_max_down() throws IOException {
    BenchCli swarm =
        BenchCli.run(
            "swarm -w broadcast --max-down 6 --mode deep --runs 2 --seed 1 --time-limit 2 --no-store"
                + bin(BroadcastProgram.class));
    assertVerdict(swarm, 0, "VALID  2 of 2 seeds valid");
    assertThat(swarm.out().lines()).hasSizeLessThanOrEqualTo(5);
  }

  @Tag("integration")
  @Test
  void a_bug_that_needs_a_duplicate_is_reported_as_harsher_than_maelstrom() throws IOException {
    BenchCli swarm =
        BenchCli.run(
            "swarm -w lin-kv --mode deep --runs 300 --seed 1 --no-shrink --no-store"
                + bin(TextbookRaft.class)
                + " -- --bug vote-twice --invariants yes");
    assertVerdict(swarm, 1, "each with duplicated messages (harsher than Maelstrom)");
  }

  @Tag("integration")
  @Test
  void the_report_does_not_mention_duplicates_if_the_failure_does_not_need_them()
      throws IOException {
    BenchCli swarm =
        BenchCli.run(
            "swarm -w broadcast --mode deep --runs 4 --seed 1 --no-shrink --no-store"
                + bin(NeverResends.class)
                + " -- --step flood");
    assertVerdict(swarm, 1, "INVALID  ", " --nemesis partition");
    assertThat(swarm.out()).doesNotContain("harsher", "--duplicate");
  }
}
