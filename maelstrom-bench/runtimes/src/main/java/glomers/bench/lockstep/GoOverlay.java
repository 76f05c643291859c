package glomers.bench.lockstep;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * renamed to {@code original_NAME}. A few edits of Go's own files insert the remaining calls.
 */
public final class GoOverlay {

  /** The oldest and the newest release of Go 1 with which the overlay has been tested. */
  public static final int OLDEST_MINOR = 22;

  public static final int NEWEST_MINOR = 26;

  /** The toolchain that the bench selects in place of an unsupported one. */
  public static final String NEWEST_RELEASE = "go1.26.3";

  private static final List<String> ADDED_FILES =
      List.of(
          "crypto/rand/seeded_lockstep.go",
          "encoding/json/lockstep.go",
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

  /** Matches the files that no build for Linux or macOS on x86-64 or arm64 includes. */
  private static final Pattern UNUSED_FILE =
      Pattern.compile(
          "_(test|aix|dragonfly|\\w+bsd|solaris|plan9|windows|js|wasip1|wasm"
              + "|386|arm|loong64|mips\\w*|ppc64\\w*|riscv64|s390x)[_.]");

  /** Replaces every match of a regular expression in the files of a package. */
  private record Edit(String inPackage, String pattern, String replacement) {

    /** Inserts a statement at the start of a function, or of a method such as {@code File.Sync}. */
    static Edit atStartOf(String inPackage, String function, String statement) {
      String declaration = function.replaceFirst("(\\w+)\\.", "\\\\(\\\\w+ \\\\*$1\\\\) ");
      return new Edit(inPackage, "^func " + declaration + "\\(.*\\{$", "$0 " + statement + ";");
    }
  }

  private final int minor;

  /**
   * Creates the overlay for a release of Go.
   *
   * @param minor the release's second number, such as 23 for Go 1.23.4
   */
  public GoOverlay(int minor) {
    this.minor = minor;
  }

  /** Returns the source code of the program that starts the nodes' processes. */
  public static String supervisor() {
    return resource("go/supervisor.go");
  }

  /** Returns a string that changes whenever the overlay does, for use as the key of a cache. */
  public String definition() {
    return ADDED_FILES.stream().map(this::addedFile).collect(Collectors.joining()) + edits();
  }

  /**
   * Returns the content of each added or changed file, by its path below {@code GOROOT/src}.
   *
   * @throws IOException if the installation lacks a function that the overlay changes
   */
  public Map<String, String> apply(Path goRoot) throws IOException {
    Map<String, String> overlay = new TreeMap<>();
    Map<String, List<Edit>> editsByPackage =
        Stream.concat(edits().stream(), ADDED_FILES.stream().flatMap(this::renamings))
            .collect(Collectors.groupingBy(Edit::inPackage));
    for (Map.Entry<String, List<Edit>> edits : editsByPackage.entrySet()) {
      Map<String, String> files = readPackage(goRoot, edits.getKey());
      for (Edit edit : edits.getValue()) {
        Map<String, String> changed = edited(files, edit);
        if (changed.isEmpty()) {
          throw new Mismatch(
              "nothing in the package %s matches %s".formatted(edit.inPackage, edit.pattern));
        }
        files.putAll(changed);
        overlay.putAll(changed);
      }
    }
    // Go's build cache would otherwise reuse the packages of another installation of this release,
    // with that installation's paths in their stack traces.
    String installation = "// Built for " + goRoot + "\n";
    ADDED_FILES.forEach(name -> overlay.put(name, addedFile(name) + installation));
    return overlay;
  }

  /** Returns the edits. None adds a line, so the line numbers in stack traces stay right. */
  private List<Edit> edits() {
    String yield = "lockstepYield()";
    String poll = "lockstepPoll()";
    String inUpdate = "lockstepYieldInUpdate()";
    Stream<Edit> common =
        Stream.of(
            new Edit("runtime", "beforeIdle\\(now, pollUntil\\)", "lockstepBeforeIdle(pollUntil)"),
            // The runtime also uses cheaprand for its caches, so that sequence is not reproducible.
            new Edit("runtime", "cheap(randn\\(uint32\\(norder)", "$1"),
            Edit.atStartOf("runtime", "runExitHooks", "lockstepFlush()"),
            Edit.atStartOf("runtime", "syscall_Exit", "lockstepRecordExit(); lockstepFlush()"),
            Edit.atStartOf("runtime", "(newproc|chansend1|chanrecv1|chanrecv2)", yield),
            Edit.atStartOf("runtime", "(Gosched|selectnbsend|selectnbrecv)", poll),
            Edit.atStartOf(
                "runtime", "selectgo", "if block { %s } else { %s }".formatted(yield, poll)),
            Edit.atStartOf(
                "runtime", "timeSleep", "lockstepRecordSleep(); if ns <= 0 { %s }".formatted(poll)),
            Edit.atStartOf("runtime", "growslice", inUpdate),
            Edit.atStartOf("sync", "Mutex.Lock", yield),
            Edit.atStartOf("sync", "Mutex.TryLock", poll),
            Edit.atStartOf("sync", "Mutex.Unlock", "defer " + yield),
            Edit.atStartOf("sync", "RWMutex.RLock", yield),
            Edit.atStartOf("sync", "RWMutex.RUnlock", "defer " + yield),
            Edit.atStartOf("sync", "Map.(Load|Store)", yield),
            // These system calls exist only on some platforms, or have different signatures there.
            new Edit(
                "syscall",
                "^func Dup[23]\\((\\w+) int, (\\w+) int.*\\{$",
                "$0 lockstepCopyTarget($1, $2);"),
            Edit.atStartOf("syscall", "Fdatasync", "return Fsync(fd)"),
            Edit.atStartOf(
                "syscall", "Sync", "if lockstepKeepsFiles { lockstepRefuse(\"syncs all files\") }"),
            Edit.atStartOf(
                "syscall", "(Mkfifo|Mknod)", "lockstepRefuse(\"creates a special file\")"),
            Edit.atStartOf(
                "syscall", "(Access|Readlink|Statfs)", "path = lockstepPathToRead(path)"),
            Edit.atStartOf("os", "File.Sync", "return lockstepSync(f)"));
    // The yield point of a map follows the statement that marks the map as being written to.
    Stream<Edit> byRelease =
        minor < 24
            ? Stream.of(new Edit("runtime", "h\\.flags \\^= hashWriting", "$0; " + inUpdate))
            : Stream.of(
                new Edit(
                    "internal/runtime/maps", "m\\.writing \\^= 1(?= // toggle)", "$0; " + inUpdate),
                Edit.atStartOf("os", "OpenRoot", "name = lockstepPathToChange(name)"));
    return Stream.of(common, byRelease, originEdits(), raceEdits()).flatMap(some -> some).toList();
  }

  /** Returns the edits that report the events of goroutines; see {@link TaskTracker}. */
  private static Stream<Edit> originEdits() {
    return Stream.of(
        Edit.atStartOf("encoding/json", "decodeState.init", "lockstepRecordParse(data)"),
        new Edit(
            "runtime",
            "pp\\.goidcache\\+\\+",
            "$0; lockstepRecordCause(\"start\", newg, callergp)"),
        Edit.atStartOf("runtime", "ready", "lockstepRecordReady(gp)"),
        Edit.atStartOf("runtime", "recv", "lockstepRecordReceive(c, sg.g)"),
        new Edit("runtime", "c\\.qcount--", "$0; lockstepRecordDequeue(c)"));
  }

  /** Returns the edits that matter only with {@code -race}. */
  private static Stream<Edit> raceEdits() {
    return Stream.of(
        // Go would shuffle its run queue and drop pooled objects at random.
        new Edit("runtime", "(const randomizeScheduler =) raceenabled", "$1 false"),
        new Edit("sync", "if \\w*randn\\(4\\) == 0", "if false"),
        new Edit(
            "runtime",
            "racegostart\\(callerpc\\)",
            "racegostart(lockstepCreationSite(callergp, callerpc))"));
  }

  private Stream<Edit> renamings(String addedFile) {
    String inPackage = addedFile.substring(0, addedFile.lastIndexOf('/'));
    return REPLACEMENT
        .matcher(addedFile(addedFile))
        .results()
        .map(match -> new Edit(inPackage, "^func (" + match.group(1) + "\\()", "func original_$1"));
  }

  private static Map<String, String> edited(Map<String, String> files, Edit edit) {
    Pattern pattern = Pattern.compile(edit.pattern, Pattern.MULTILINE);
    Map<String, String> changed = new TreeMap<>();
    files.forEach((name, text) -> {
      Matcher matcher = pattern.matcher(text);
      if (matcher.find()) {
        changed.put(name, matcher.replaceAll(edit.replacement));
      }
    });
    return changed;
  }

  private static Map<String, String> readPackage(Path goRoot, String name) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> entries = Files.list(goRoot.resolve("src").resolve(name))) {
      for (Path file : entries.toList()) {
        String fileName = file.getFileName().toString();
        if (fileName.endsWith(".go") && !UNUSED_FILE.matcher(fileName).find()) {
          files.put(name + "/" + fileName, Files.readString(file));
        }
      }
    }
    return files;
  }

  private String addedFile(String name) {
    String text = resource("go/std/" + name);
    return minor < 23 ? text.replace("internal/runtime/atomic", "runtime/internal/atomic") : text;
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
