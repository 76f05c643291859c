package glomers.bench.project;

import glomers.bench.json.Json;
import glomers.bench.lockstep.GoOverlay;
import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release of Go. It is <em>supported</em> if the {@link GoOverlay} has been tested with it.
 *
 * <p>If the overlay does not build, or with Go 1.21, the bench sets {@code GOTOOLCHAIN} to the
 * newest supported release, which Go downloads once. {@code go.mod}, {@code go.work}, the user's
 * own {@code GOTOOLCHAIN} or the network can prevent that.
 *
 * @param version the release's name, such as {@code go1.23.5}
 * @param system the value of {@code GOOS}
 * @param userFlags the value of {@code GOFLAGS}
 * @param selection the environment variables that make {@code go} use this release
 * @param notice says that the bench has selected another release than the user's
 */
record GoToolchain(
    String version,
    Path root,
    Path moduleCache,
    String system,
    String userFlags,
    Map<String, String> selection,
    Optional<String> notice) {

  private static final Pattern VERSION = Pattern.compile("(?:go)?1\\.(\\d+)(?:\\.(\\d+))?");

  private static final Comparator<String> BY_NUMBER =
      Comparator.comparingInt((String one) -> number(one, 1))
          .thenComparingInt(one -> number(one, 2));

  /** The first release that can switch to another toolchain. */
  private static final int FIRST_SWITCHING_MINOR = 21;

  /** Runs {@code go} in the program's module. */
  @FunctionalInterface
  interface Go {

    /**
     * Returns the command's output.
     *
     * @throws ProjectException if the command fails
     */
    String run(Map<String, String> environment, String... arguments);
  }

  /** Returns the toolchain that {@code go build} uses. */
  static GoToolchain installed(Go go) {
    return query(go, Map.of(), Optional.empty());
  }

  /**
   * Returns this toolchain if it is supported. Otherwise selects the newest supported release,
   * which Go downloads once.
   *
   * @throws Guest.Unsupported with the change that helps, if {@code go.mod}, the user's own {@code
   *     GOTOOLCHAIN} or the network prevents that
   */
  GoToolchain orSupported(Go go) {
    if (isSupported()) {
      return this;
    }
    if (minor() < FIRST_SWITCHING_MINOR) {
      throw refusal(
          PlainText.format("install %s from %s", GoOverlay.NEWEST_RELEASE, GoProgram.INSTALLATION));
    }
    String ofModule = requiredByModule(go);
    String ofWorkspace = requiredByWorkspace(go);
    String required = BY_NUMBER.compare(ofModule, ofWorkspace) >= 0 ? ofModule : ofWorkspace;
    boolean needsLaterPatch =
        number(required, 1) == GoOverlay.NEWEST_MINOR
            && number(required, 2) > number(GoOverlay.NEWEST_RELEASE, 2);
    String wanted = needsLaterPatch ? "go" + required : GoOverlay.NEWEST_RELEASE;
    String setting = go.run(Map.of(), "env", "GOTOOLCHAIN");
    List<String> changes = new ArrayList<>();
    lowering(ofModule, "go.mod").ifPresent(changes::add);
    lowering(ofWorkspace, "go.work").ifPresent(changes::add);
    if (!Set.of("auto", "local+auto").contains(setting)) {
      changes.add(PlainText.format("set GOTOOLCHAIN=%s in place of \"%s\"", wanted, setting));
    }
    if (!changes.isEmpty()) {
      throw refusal(String.join(", and ", changes));
    }
    String notice =
        PlainText.format(
            "The bench cannot simulate %s, so it builds with GOTOOLCHAIN=%s.", version, wanted);
    Guest.Unsupported unavailable =
        refusal(
            PlainText.format(
                "download a supported release when you are online, with \"GOTOOLCHAIN=%s go version\"",
                wanted));
    try {
      return Optional.of(query(go, Map.of("GOTOOLCHAIN", wanted), Optional.of(notice)))
          .filter(GoToolchain::isSupported)
          .orElseThrow(() -> unavailable);
    } catch (ProjectException e) {
      throw unavailable;
    }
  }

  private static GoToolchain query(Go go, Map<String, String> selection, Optional<String> notice) {
    String[] values =
        (go.run(selection, "env", "GOVERSION", "GOROOT", "GOMODCACHE", "GOOS", "GOFLAGS")
                + "\n\n\n\n")
            .split("\n", -1);
    return new GoToolchain(
        values[0], Path.of(values[1]), Path.of(values[2]), values[3], values[4], selection, notice);
  }

  /**
   * Returns the highest version that a module of the workspace requires; an empty string outside a
   * module.
   */
  private static String requiredByModule(Go go) {
    if (!go.run(Map.of(), "env", "GOMOD").endsWith("go.mod")) {
      return "";
    }
    return go.run(Map.of(), "list", "-m", "-f", "{{.GoVersion}}").lines().max(BY_NUMBER).orElse("");
  }

  /** Returns the version in {@code go.work}; an empty string outside a workspace. */
  private static String requiredByWorkspace(Go go) {
    return go.run(Map.of(), "env", "GOWORK").endsWith(".work")
        ? Json.parse(go.run(Map.of(), "work", "edit", "-json")).path("Go").asString("")
        : "";
  }

  /** Describes the change to a file that requires too new a release. */
  private static Optional<String> lowering(String required, String file) {
    return Optional.of(
            PlainText.format(
                "change \"go %s\" to \"go 1.%d.0\" in %s if the program uses nothing newer",
                required, GoOverlay.NEWEST_MINOR, file))
        .filter(_ -> number(required, 1) > GoOverlay.NEWEST_MINOR);
  }

  /** Returns a version's minor (1) or patch (2) number, or 0 if it has none. */
  private static int number(String version, int index) {
    Matcher numbers = VERSION.matcher(version);
    return numbers.lookingAt() && numbers.group(index) != null
        ? Integer.parseInt(numbers.group(index))
        : 0;
  }

  /**
   * Returns how to select a release that the overlay is known to fit, unless this is that release.
   */
  Optional<String> changeToTestedRelease() {
    return Optional.of("set GOTOOLCHAIN=" + GoOverlay.NEWEST_RELEASE)
        .filter(_ -> !version.equals(GoOverlay.NEWEST_RELEASE));
  }

  int minor() {
    return number(version, 1);
  }

  boolean isNewerThanSupported() {
    return minor() > GoOverlay.NEWEST_MINOR;
  }

  private boolean isSupported() {
    return minor() >= GoOverlay.OLDEST_MINOR && minor() <= GoOverlay.NEWEST_MINOR;
  }

  private Guest.Unsupported refusal(String change) {
    return Guest.Unsupported.withRemedy(
        PlainText.format(
            "that needs Go 1.%d to 1.%d, and this is %s",
            GoOverlay.OLDEST_MINOR, GoOverlay.NEWEST_MINOR, version),
        change);
  }
}
