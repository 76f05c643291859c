package glomers.bench.lockstep;

import static java.util.function.Predicate.not;

import glomers.bench.lockstep.GoHooks.Edit;
import glomers.bench.lockstep.GoHooks.Feature;
import glomers.bench.lockstep.GoHooks.Hook;
import glomers.bench.lockstep.GoHooks.Unportable;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes to Go's standard library that make a program run in lockstep with the bench. {@code
 * go build -overlay} applies them to one build, so no file of the Go installation changes.
 *
 * <p>The overlay adds the files in the resource folder {@code go/std} to their packages. If a
 * function in those files has the comment {@code //lockstep:replace}, Go's function of that name is
 * renamed to {@code original_NAME}. {@link GoHooks} inserts the remaining calls.
 *
 * <p>The overlay depends on the files that the toolchain compiles, not on its version. A hook that
 * matches only a file outside the build therefore counts as missing.
 *
 * <p>The build also uses Go's {@code faketime} tag. If an optional hook no longer matches, only its
 * feature is lost, such as preemption at map writes.
 */
public final class GoOverlay {

  /** The oldest and the newest release of Go 1 with which the overlay has been tested. */
  public static final int OLDEST_MINOR = 22;

  public static final int NEWEST_MINOR = 27;

  /** The toolchain that the bench selects in place of an unsupported one. */
  public static final String NEWEST_RELEASE = "go1.27.3";

  private static final List<String> ADDED_FILES =
      List.of(
          "crypto/rand/seeded_lockstep.go",
          "encoding/json/lockstep.go",
          "encoding/json/v2/lockstep.go",
          "internal/runtime/maps/lockstep.go",
          "net/lockstep.go",
          "os/lockstep.go",
          "os/signal/lockstep.go",
          "runtime/lockstep_clock.go",
          "runtime/lockstep_connection.go",
          "runtime/lockstep_environment.go",
          "runtime/lockstep_origins.go",
          "runtime/lockstep_race.go",
          "runtime/lockstep_random.go",
          "runtime/lockstep_refusals.go",
          "runtime/lockstep_scheduler.go",
          "runtime/lockstep_stacks.go",
          "runtime/lockstep_turns.go",
          "runtime/lockstep_yields.go",
          "sync/lockstep.go",
          "syscall/lockstep_descriptors.go",
          "syscall/lockstep_paths.go",
          "syscall/lockstep_process.go",
          "time/lockstep.go");

  private static final Pattern REPLACEMENT =
      Pattern.compile("(?m)^//lockstep:replace\n(?://.*\n)*func (\\w+)\\(");

  /** Go 1.22 has this package under another name. */
  private static final String ATOMIC = "internal/runtime/atomic";

  /**
   * The overlay for one installation of Go.
   *
   * @param files the content of each added or changed file, by its path below {@code GOROOT/src}
   * @param lostAbilities what the bench cannot do because a hook is missing, as in "preempt at map
   *     writes"
   */
  public record Applied(Map<String, String> files, List<String> lostAbilities) {}

  private final List<String> compiledFiles;

  /**
   * Creates the overlay for a build.
   *
   * @param listing the output of {@code go list} with the build's options and {@link
   *     #listArguments}
   */
  public GoOverlay(String listing) {
    this.compiledFiles = listing.lines().filter(not(String::isBlank)).toList();
  }

  /** Returns the arguments with which {@code go list} prints the relevant files of a build. */
  public static List<String> listArguments() {
    String format = "{{range .GoFiles}}{{$.ImportPath}}/{{println .}}{{end}}";
    return Stream.concat(
            Stream.of("-e", "-find", "-f", format, ATOMIC),
            ADDED_FILES.stream().map(GoOverlay::packageOf).distinct())
        .toList();
  }

  /** Returns the source code of the program that starts the nodes' processes. */
  public static String supervisor() {
    return resource("go/supervisor.go");
  }

  /** Returns a string that changes whenever the overlay does, for use as the key of a cache. */
  public String definition() {
    return ADDED_FILES.stream().map(this::addedFile).collect(Collectors.joining())
        + List.of(GoHooks.REQUIRED, GoHooks.UNPORTABLE, GoHooks.FEATURES, compiledFiles);
  }

  /**
   * Computes the overlay from the sources of an installation.
   *
   * @throws Mismatch if a hook is missing without which no node can run
   */
  public Applied apply(Path goRoot) throws IOException {
    Map<String, String> original = new TreeMap<>();
    for (String name : compiledFiles) {
      original.put(name, Files.readString(goRoot.resolve("src").resolve(name)));
    }
    Map<String, String> files = new TreeMap<>(original);
    for (Hook hook : requiredHooks(original)) {
      if (!insert(hook, files)) {
        Edit edit = hook.edits().getFirst();
        throw new Mismatch(
            PlainText.format(
                "nothing in the package %s matches %s", edit.inPackage(), edit.pattern()));
      }
    }
    List<String> lostAbilities = new ArrayList<>();
    for (Feature feature : GoHooks.FEATURES) {
      Map<String, String> draft = new TreeMap<>(files);
      if (feature.hooks().stream().allMatch(hook -> insert(hook, draft))) {
        files.putAll(draft);
      } else {
        lostAbilities.add(feature.ability());
      }
    }
    original.forEach(files::remove); // keeps only the changed files
    // Go's build cache would otherwise reuse the packages of another installation of this release,
    // with that installation's paths in their stack traces.
    String installation = "// Built for " + goRoot + "\n";
    ADDED_FILES.stream()
        .filter(name -> !filesOf(packageOf(name)).isEmpty())
        .forEach(name -> files.put(name, addedFile(name) + installation));
    return new Applied(files, lostAbilities);
  }

  private List<Hook> requiredHooks(Map<String, String> files) {
    List<Hook> hooks = new ArrayList<>(GoHooks.REQUIRED);
    for (Unportable one : GoHooks.UNPORTABLE) {
      String declaration = "\nfunc " + one.function() + "(";
      if (filesOf(one.inPackage()).stream()
          .anyMatch(name -> files.get(name).contains(declaration))) {
        hooks.add(GoHooks.atStartOf(one.inPackage(), one.function(), one.statement()));
      }
    }
    ADDED_FILES.stream().flatMap(this::renamings).forEach(hooks::add);
    return hooks;
  }

  private Stream<Hook> renamings(String addedFile) {
    return REPLACEMENT
        .matcher(addedFile(addedFile))
        .results()
        .map(match -> "^func (" + match.group(1) + "\\()")
        .map(pattern -> GoHooks.replace(packageOf(addedFile), pattern, "func original_$1"));
  }

  /** Edits the files, and returns whether the hook has taken effect. */
  private boolean insert(Hook hook, Map<String, String> files) {
    boolean hasMatched = false;
    for (Edit edit : hook.edits()) {
      Pattern pattern = Pattern.compile(edit.pattern(), Pattern.MULTILINE);
      for (String name : filesOf(edit.inPackage())) {
        Matcher matcher = pattern.matcher(files.get(name));
        if (matcher.find()) {
          files.put(name, matcher.replaceAll(edit.replacement()));
          hasMatched = true;
        }
      }
    }
    return hasMatched;
  }

  private List<String> filesOf(String inPackage) {
    return compiledFiles.stream().filter(name -> packageOf(name).equals(inPackage)).toList();
  }

  private static String packageOf(String file) {
    return file.substring(0, file.lastIndexOf('/'));
  }

  private String addedFile(String name) {
    String text = resource("go/std/" + name);
    return filesOf(ATOMIC).isEmpty() ? text.replace(ATOMIC, "runtime/internal/atomic") : text;
  }

  private static String resource(String name) {
    try (InputStream in = GoOverlay.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Thrown if a toolchain's sources differ from those that the overlay was written for. */
  public static final class Mismatch extends IOException {
    private static final long serialVersionUID = 1;

    Mismatch(String message) {
      super(message);
    }
  }
}
