package glomers.bench.lockstep;

import static glomers.bench.program.TestPrograms.output;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.json.Json;
import glomers.bench.program.HostTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the changes to the Go runtime, with the Go on the {@code PATH}. */
@Tag("integration")
final class GoOverlayTest {

  @TempDir Path folder;

  @BeforeAll
  static void requireSupportedGo() throws IOException {
    HostTools.assumeLockstepGo();
  }

  @Test
  void the_overlay_differs_between_installations_so_that_go_does_not_reuse_its_paths()
      throws Exception {
    Path root = goRoot();
    Path link = Files.createSymbolicLink(folder.resolve("go"), root);
    var overlay = new GoOverlay(listing("linux", "amd64"));
    String file = "runtime/lockstep_stacks.go";
    assertThat(overlay.apply(link).files().get(file))
        .isNotEqualTo(overlay.apply(root).files().get(file));
  }

  @ParameterizedTest
  @CsvSource({"linux, amd64", "linux, arm64", "darwin, amd64", "darwin, arm64"})
  void every_hook_takes_effect(String system, String processor) throws Exception {
    assertThat(new GoOverlay(listing(system, processor)).apply(goRoot()).lostAbilities()).isEmpty();
  }

  @Test
  void a_hook_in_a_file_that_is_not_compiled_loses_only_its_own_feature() throws Exception {
    String listing =
        listing("linux", "amd64").replaceAll("encoding/json/(decode|v2/arshal)\\.go", "");

    GoOverlay.Applied applied = new GoOverlay(listing).apply(goRoot());

    assertThat(applied.lostAbilities()).containsExactly("tell which message a goroutine handles");
    assertThat(applied.files().get("runtime/chan.go"))
        .contains("lockstepYield")
        .doesNotContain("lockstepRecord");
  }

  @Test
  void a_missing_hook_of_the_scheduler_rules_out_lockstep() throws Exception {
    var overlay = new GoOverlay(listing("linux", "amd64").replace("runtime/proc.go", ""));

    assertThatThrownBy(() -> overlay.apply(goRoot()))
        .isInstanceOf(GoOverlay.Mismatch.class)
        .hasMessageContaining("beforeIdle");
  }

  private static String listing(String system, String processor) throws IOException {
    var list = new ProcessBuilder("go", "list", "-tags", "faketime");
    list.command().addAll(GoOverlay.listArguments());
    list.environment().putAll(Map.of("GOOS", system, "GOARCH", processor, "CGO_ENABLED", "0"));
    return output(list);
  }

  private static Path goRoot() throws Exception {
    return Path.of(output(new ProcessBuilder("go", "env", "GOROOT")).strip());
  }

  @Test
  void the_overlay_compiles_for_apple_silicon() throws Exception {
    Path root = goRoot();
    Map<String, String> replacements = new HashMap<>();
    for (Map.Entry<String, String> file :
        new GoOverlay(listing("darwin", "arm64")).apply(root).files().entrySet()) {
      Path copy = Files.writeString(folder.resolve(replacements.size() + ".go"), file.getValue());
      replacements.put(root.resolve("src").resolve(file.getKey()).toString(), copy.toString());
    }
    Files.write(folder.resolve("overlay.json"), Json.bytes(Map.of("Replace", replacements)));
    Path supervisor = Files.writeString(folder.resolve("main.go"), GoOverlay.supervisor());
    var build =
        new ProcessBuilder(
            "go", "build", "-tags", "faketime", "-overlay", "overlay.json", supervisor.toString());
    build
        .directory(folder.toFile())
        .environment()
        .putAll(Map.of("GOOS", "darwin", "GOARCH", "arm64"));
    assertThat(output(build)).isEmpty();
    assertThat(folder.resolve("main")).exists();
  }
}
