package glomers.bench.project;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import glomers.bench.launch.TemporaryFolder;
import glomers.bench.project.BuildRecord.Source;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Makes a tool that compares file times, such as Maven or Cargo, build the sources as they are
 * saved. Such a tool misses a restored backup, and a file that is saved while it runs.
 *
 * <p>A package keeps its output only if that output is still the one in its {@link BuildRecord},
 * and if every source that has changed since is newer. A build is repeated if a source changed
 * while it ran.
 */
final class IncrementalBuild {

  private static final int MAX_BUILDS = 4;

  /** A file lock excludes only other processes. */
  private static final Map<Path, Object> MONITORS = new ConcurrentHashMap<>();

  /** One command of a build tool. */
  interface Tool {

    /** Returns the learner's packages that the command builds. A build may reveal more files. */
    List<OwnPackage> packages();

    /**
     * Runs the command.
     *
     * @throws ProjectException with the tool's messages, if the build fails
     */
    void run();
  }

  /**
   * A Cargo package or a Maven module that the learner wrote.
   *
   * @param key distinguishes this output from all others. Commands that share output share its key
   * @param isWatched selects the sources whose modification times the tool compares
   */
  record OwnPackage(
      String key,
      List<Path> sources,
      Predicate<Path> isWatched,
      List<Path> outputs,
      Runnable discardOutput) {}

  private final Tool tool;
  private final Builder builder;

  /** The sources that changed during the previous build. */
  private List<Path> changed = List.of();

  private IncrementalBuild(Tool tool, Builder builder) {
    this.tool = tool;
    this.builder = builder;
  }

  /**
   * Builds until the output matches the sources. Other builds of the project wait meanwhile.
   *
   * @throws ProjectException if a build fails, or if the sources keep changing
   */
  static void run(Path project, Tool tool, Builder builder) {
    Builder writable = withWritableCache(builder);
    Path lockFile = Path.of(writable.output(project) + ".lock");
    synchronized (MONITORS.computeIfAbsent(lockFile, _ -> new Object())) {
      try (FileChannel lock = FileChannel.open(lockFile, CREATE, WRITE)) {
        lock.lock();
        new IncrementalBuild(tool, writable).repeatUntilStable();
      } catch (IOException e) {
        throw Builder.cannotWrite(lockFile, e);
      }
    }
  }

  /** Without a cache, no build has a record, and each starts from empty output. */
  private static Builder withWritableCache(Builder builder) {
    builder.cache().toFile().mkdirs();
    return Files.isWritable(builder.cache())
        ? builder
        : new Builder(TemporaryFolder.create(), builder.progress());
  }

  private void repeatUntilStable() throws IOException {
    for (int builds = 0; builds < MAX_BUILDS; builds++) {
      changed = buildOnce();
      if (changed.isEmpty()) {
        return;
      }
    }
    throw new ProjectException(
        "The sources changed during each of %d builds, most recently %s. Stop whatever keeps writing them. If the build itself does, record a build command and a run command in %s.",
        MAX_BUILDS, changed.getFirst(), ChoiceFile.NAME);
  }

  /** Runs the tool, and returns the files that make another build necessary. */
  private List<Path> buildOnce() throws IOException {
    Map<String, BuildRecord> atStart = new HashMap<>();
    Map<String, BuildRecord> kept = new HashMap<>();
    for (OwnPackage own : tool.packages()) {
      BuildRecord last = BuildRecord.read(recordFile(own.key())).orElse(BuildRecord.NONE);
      Files.deleteIfExists(recordFile(own.key())); // an interrupted build must leave no record
      Map<Path, Source> sources = last.currentSources(own.sources());
      boolean keepsOutput = mayKeepOutput(own, last, sources);
      if (keepsOutput) {
        kept.put(own.key(), last);
      } else {
        own.discardOutput().run();
      }
      atStart.put(own.key(), new BuildRecord(sources, keepsOutput ? last.outputs() : Map.of()));
    }
    long startNanos = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    try {
      tool.run();
    } catch (ProjectException e) {
      kept.forEach(this::write); // so that the fix of a compile error is an incremental build
      throw e;
    }

    List<Path> changes = new ArrayList<>();
    for (OwnPackage own : tool.packages()) {
      BuildRecord start = atStart.getOrDefault(own.key(), BuildRecord.NONE);
      var end =
          new BuildRecord(start.currentSources(own.sources()), start.currentOutputs(own.outputs()));
      List<Path> doubts = new ArrayList<>(changedSources(start, end, startNanos));
      if (kept.containsKey(own.key())) {
        // The learner's own build may have compiled a target that the bench has never built.
        end.outputsOlderThan(startNanos).stream()
            .filter(output -> !start.outputs().containsKey(output))
            .forEach(doubts::add);
      }
      if (doubts.isEmpty()) {
        write(own.key(), end);
      }
      changes.addAll(doubts);
    }
    return changes;
  }

  /** Returns the sources of which the tool may have read another version. */
  private List<Path> changedSources(BuildRecord start, BuildRecord end, long startNanos) {
    boolean isAllCompiled = end.outputsOlderThan(startNanos).isEmpty();
    Predicate<Path> isOnlyRevealed =
        file ->
            isAllCompiled
                && !start.sources().containsKey(file)
                && end.sources().get(file).statusChangedNanos() < startNanos;
    return differences(start.sources(), end.sources()).stream()
        .filter(isOnlyRevealed.negate())
        .filter(file -> !isRewrittenByBuild(file, start.sources(), end.sources()))
        .toList();
  }

  private static boolean mayKeepOutput(OwnPackage own, BuildRecord last, Map<Path, Source> now) {
    return !last.outputs().isEmpty()
        && last.currentOutputs(own.outputs()).equals(last.outputs())
        && differences(last.sources(), now).stream()
            .allMatch(file ->
                now.containsKey(file)
                    && own.isWatched().test(file)
                    && last.isOlderThan(now.get(file)));
  }

  /** A code generator or a formatter may write the same content again in every build. */
  private boolean isRewrittenByBuild(Path file, Map<Path, Source> start, Map<Path, Source> end) {
    return changed.contains(file)
        && start.containsKey(file)
        && end.containsKey(file)
        && start.get(file).checksum() == end.get(file).checksum();
  }

  private static List<Path> differences(Map<Path, Source> earlier, Map<Path, Source> later) {
    return BuildRecord.union(earlier.keySet(), later.keySet()).stream()
        .filter(file -> !Objects.equals(earlier.get(file), later.get(file)))
        .toList();
  }

  private void write(String key, BuildRecord record) {
    builder.write(recordFile(key), record.toJson());
  }

  private Path recordFile(String key) {
    return builder.directoryFor(key).resolve("build.json");
  }
}
