package glomers.bench.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/**
 * The {@code .gitignore} of a store. It lists only what the bench writes, because a learner may
 * keep a package named {@code store} in the same folder.
 */
public final class IgnoreFile {

  private static final String NAME = ".gitignore";

  private static final String RULES =
      """
      # The runs of maelstrom-bench. Git still sees every other file in this folder.
      /.gitignore
      /current
      /latest
      /*/latest
      /*/[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]T[0-9]*/
      """;

  /** Earlier releases wrote this rule, which hides the learner's own files too. */
  private static final String RELEASED_RULES = "*\n";

  /** This is less than a command needs from its start to its first run. */
  private static final Duration SAME_MOMENT = Duration.ofMillis(300);

  private IgnoreFile() {}

  /** Writes the file before a store's first run. A file that the user deletes stays deleted. */
  static void prepare(Path store) throws IOException {
    boolean hasRuns = Files.isSymbolicLink(store.resolve("latest"));
    if (Files.exists(store.resolve(NAME))) {
      repair(store);
    } else if (!hasRuns && !isRepository(store)) {
      Files.writeString(store.resolve(NAME), RULES);
    }
  }

  /** Replaces the file that an earlier release wrote, and leaves any other file unchanged. */
  public static void repair(Path store) {
    Path file = store.resolve(NAME);
    try {
      if (file.toFile().length() == RELEASED_RULES.length()
          && Files.readString(file).equals(RELEASED_RULES)
          && wasWrittenWithRun(file, store)) {
        Files.writeString(file, RULES);
      }
    } catch (IOException e) {
      System.err.printf(
          Locale.ROOT,
          "%s may hide your own files from Git, and the bench cannot replace it (%s). Delete it.%n",
          file,
          e);
    }
  }

  /** Users write the same rule, but only the bench wrote it at the moment that a run began. */
  private static boolean wasWrittenWithRun(Path file, Path store) throws IOException {
    Instant written = Files.getLastModifiedTime(file).toInstant();
    return !isRepository(store)
        && RunFolder.all(store).stream()
            .flatMap(run -> RunFolder.started(run.getFileName().toString()).stream())
            .anyMatch(
                started -> Duration.between(written, started).abs().compareTo(SAME_MOMENT) < 0);
  }

  /** Returns whether a folder is the root of a repository, whose rules belong to the user. */
  private static boolean isRepository(Path folder) {
    return Files.exists(folder.resolve(".git"));
  }
}
