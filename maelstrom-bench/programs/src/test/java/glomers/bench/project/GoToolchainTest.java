package glomers.bench.project;

import static glomers.bench.lockstep.GoOverlay.NEWEST_MINOR;
import static glomers.bench.lockstep.GoOverlay.NEWEST_RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.node.Guest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GoToolchainTest {

  private static final String NEXT = "1." + (NEWEST_MINOR + 1) + ".0";

  /** Selects a toolchain with an imitation of the command {@code go}. */
  private static GoToolchain select(
      String installed, String setting, String required, boolean isOnline) {
    return select(installed, setting, required, "", isOnline);
  }

  private static GoToolchain select(
      String installed, String setting, String required, String ofWorkspace, boolean isOnline) {
    GoToolchain.Go go =
        (environment, arguments) -> {
          if (!environment.isEmpty() && !isOnline) {
            throw new ProjectException("go: download failed");
          }
          return switch (arguments[1]) {
            case "GOVERSION" ->
                environment.getOrDefault("GOTOOLCHAIN", "go" + installed)
                    + "\n/go\n/modules\ndarwin";
            case "GOTOOLCHAIN" -> setting;
            case "GOMOD" -> required.isEmpty() ? "/dev/null" : "/solutions/go.mod";
            case "GOWORK" -> ofWorkspace.isEmpty() ? "" : "/solutions/go.work";
            case "edit" -> "{\"Go\": \"" + ofWorkspace + "\"}";
            default -> required;
          };
        };
    return GoToolchain.installed(go).orSupported(go);
  }

  @Test
  void a_supported_release_is_used_without_a_word() {
    GoToolchain toolchain = select("1.23.5", "local", "1.22", false);

    assertThat(toolchain.selection()).isEmpty();
    assertThat(toolchain.notice()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1.9", "1.22.1\n1.20"})
  void a_newer_release_is_replaced_by_the_newest_supported_one(String required) {
    GoToolchain toolchain = select(NEXT, "auto", required, true);

    assertThat(toolchain.minor()).isEqualTo(NEWEST_MINOR);
    assertThat(toolchain.selection()).isEqualTo(Map.of("GOTOOLCHAIN", NEWEST_RELEASE));
    assertThat(toolchain.notice().orElseThrow()).contains(NEXT, "GOTOOLCHAIN=" + NEWEST_RELEASE);
  }

  @Test
  void a_module_may_require_a_later_patch() {
    String patch = "1." + NEWEST_MINOR + ".99";

    assertThat(select(NEXT, "auto", patch, true).version()).isEqualTo("go" + patch);
  }

  @Test
  void a_refusal_names_the_change_that_helps() {
    assertThatThrownBy(() -> select(NEXT, "auto", NEXT, true))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("to \"go 1.%d.0\" in go.mod", NEWEST_MINOR)
        .hasMessageNotContaining("GOTOOLCHAIN");
    assertThatThrownBy(() -> select(NEXT, "local", "1.22", true))
        .hasMessageContaining("set GOTOOLCHAIN=%s in place of \"local\"", NEWEST_RELEASE);
    assertThatThrownBy(() -> select(NEXT, "auto", "1.22", false))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("GOTOOLCHAIN=%s go version", NEWEST_RELEASE);
    assertThatThrownBy(() -> select("1.19.8", "", "1.19", true))
        .hasMessageContaining("install " + NEWEST_RELEASE);
  }

  @Test
  void a_workspace_that_requires_a_newer_release_is_named_too() {
    assertThatThrownBy(() -> select(NEXT, "auto", "1.22", NEXT, true))
        .hasMessageContaining("in go.work")
        .hasMessageNotContaining("go.mod");
    assertThatThrownBy(() -> select(NEXT, "auto", NEXT, NEXT, true))
        .hasMessageContainingAll("in go.mod", "in go.work");
  }

  @Test
  void a_release_that_the_overlay_does_not_fit_can_be_changed_to_the_tested_one() {
    assertThat(select("1.24.99", "auto", "1.22", true).changeToTestedRelease())
        .contains("set GOTOOLCHAIN=" + NEWEST_RELEASE);
    assertThat(select(NEXT, "auto", "1.22", true).changeToTestedRelease()).isEmpty();
  }
}
