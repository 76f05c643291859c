package glomers.bench.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import com.dylibso.chicory.wabt.Wat2Wasm;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a node written in the WebAssembly text format under the same conditions as Java nodes. */
final class WasmProgramTest {

  @TempDir Path folder;

  private static TestOptions echo() {
    return TestOptions.defaults("echo", 3).with("--concurrency 6 --time-limit 20 --rate 50");
  }

  private CheckedRun run(TestOptions options) {
    return CheckedRun.of(
        new RunSpec(options, Assembled.resource(folder, "echo.wat"), List.of()), Repetition.ALWAYS);
  }

  @Test
  void the_binary_module_used_in_ci_matches_its_text_source() throws IOException {
    assertThat(Path.of("../../.ci/echo.wasm"))
        .hasBinaryContent(
            Wat2Wasm.parse(Path.of("src/test/resources/glomers/bench/wasm/echo.wat").toFile()));
  }

  @Test
  void the_echo_node_is_valid_and_reproducible() {
    CheckedRun run = run(echo());
    assertThat(run.verdict().validity()).isEqualTo(Validity.VALID);
    assertThat(run.record().history()).hasSizeGreaterThan(500);
    assertThat(run.record().isRepeatable()).isTrue();
  }

  @Tag("integration")
  @Test
  void killed_and_paused_nodes_recover_and_the_run_is_reproducible() {
    CheckedRun run =
        run(
            echo()
                .withAdversity(
                    new TestOptions.Adversity(
                        Latency.NONE,
                        new LinkFaults(0.2, 0.2, 0.2, 0.2),
                        Set.of(NemesisKind.KILL, NemesisKind.PAUSE, NemesisKind.PARTITION),
                        2,
                        OptionalInt.of(2))));
    assertThat(run.record().failure()).isEmpty();
    assertThat(run.record().timing().memoryLosses()).isNotEmpty();
    assertThat(run.record().isRepeatable()).isTrue();
    assertThat(run.record().history()).filteredOn(each -> each.isOk()).hasSizeGreaterThan(300);
  }
}
