package glomers.bench.lockstep;

import glomers.bench.program.TestPrograms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import glomers.bench.json.Json;
import glomers.bench.node.Guest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import static glomers.bench.program.TestPrograms.output;
import static glomers.bench.program.TestPrograms.lineWith;
import glomers.bench.fixture.TestResult;
import glomers.bench.program.TestPrograms;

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
