package glomers.bench.lockstep;

import static glomers.bench.program.TestPrograms.output;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.program.TestPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the changes to the Go runtime, with the Go on the {@code PATH}. */
@Tag("thorough")
final class GoOverlayTest {

  private static int minor;

  @TempDir Path folder;

  @BeforeAll
  static void requireSupportedGo() throws IOException {
    minor = TestPrograms.assumeLockstepGo();
  }

  @Test
  void the_overlay_differs_between_installations_so_that_go_does_not_reuse_its_paths()
      throws Exception {
    Path root = goRoot();
    Path link = Files.createSymbolicLink(folder.resolve("go"), root);
    var overlay = new GoOverlay(minor);
    String file = "runtime/lockstep_stacks.go";
    assertThat(overlay.apply(link).get(file)).isNotEqualTo(overlay.apply(root).get(file));
  }

  private static Path goRoot() throws Exception {
    return Path.of(output(new ProcessBuilder("go", "env", "GOROOT")).strip());
  }

  @Test
  void the_overlay_compiles_for_apple_silicon() throws Exception {
    Path root = goRoot();
    Map<String, String> replacements = new HashMap<>();
    for (Map.Entry<String, String> file : new GoOverlay(minor).apply(root).entrySet()) {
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
