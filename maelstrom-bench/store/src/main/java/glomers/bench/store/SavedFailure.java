package glomers.bench.store;

import glomers.bench.file.UserText;
import glomers.bench.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A run that failed a check of a challenge, and that later checks replay.
 *
 * @param folder the run's folder, in which {@code check.json} describes the check
 */
public record SavedFailure(Path folder, Check check) {

  private static final String FILE = "check.json";

  /** The part of a check that found a failure. */
  public enum Stage {
    QUICK_RUNS,
    SCENARIO,
    SEARCH
  }

  /**
   * The check that found a failure.
   *
   * @param program the program's path relative to the store, followed by its arguments
   * @param options the user's options that change the cluster, its faults or its guarantees
   * @param rate the rate of the check's scenario
   * @param timeLimitSeconds the length of that scenario
   */
  public record Check(
      String challenge,
      List<String> program,
      Map<String, String> options,
      double rate,
      long timeLimitSeconds,
      Stage stage) {}

  /**
   * Returns the saved failures of a workload, latest first.
   *
   * @param onDamaged receives each file that cannot be read
   */
  public static Stream<SavedFailure> latestFirst(
      Path store, String workload, Consumer<Path> onDamaged) {
    return RunFolder.folders(store.resolve(workload)).toList().reversed().stream()
        .filter(folder -> Files.exists(folder.resolve(FILE)))
        .flatMap(folder -> read(folder, onDamaged).stream());
  }

  private static Optional<SavedFailure> read(Path folder, Consumer<Path> onDamaged) {
    Path file = folder.resolve(FILE);
    try {
      JsonNode json = Json.parse(UserText.bytes(file));
      return Optional.of(
          new SavedFailure(folder, Objects.requireNonNull(Json.convert(json, Check.class))));
    } catch (IOException | RuntimeException e) {
      onDamaged.accept(file);
      return Optional.empty();
    }
  }

  public Path originalPlan() {
    return folder.resolve(RunFolder.PLAN);
  }

  /** Returns the plan of the shrunk run or, if there is none, that of the original run. */
  public Path smallestPlan() {
    Path shrunk = folder.resolve(RunFolder.SHRUNK).resolve(RunFolder.PLAN);
    return Files.exists(shrunk) ? shrunk : originalPlan();
  }

  public void remember() throws IOException {
    new RunFolder(folder).writeText(FILE, Json.pretty(check) + "\n");
  }

  /** Keeps later checks from replaying the run. Its other files remain. */
  public void forget() throws IOException {
    Files.deleteIfExists(folder.resolve(FILE));
  }
}
