package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.runtime.disk.JournalDamageTest.Added;
import glomers.core.runtime.disk.RecordingFileSystem.Action;
import glomers.core.runtime.disk.RecordingFileSystem.Event;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Imitates a power failure at every write, sync and rename of a {@link FileDisk}, while it creates,
 * migrates, extends, compacts and recovers a journal.
 */
@Timeout(FileDiskTest.DEADLOCK_SECONDS)
final class PowerFailureTest {

  private static final String JOURNAL = "n0.journal";
  private static final String TEMPORARY = "n0.journal.new";
  private static final String FORMAT_1 =
      """
      maelstrom-core journal 1, node n0, records added
      {"delta":3} 0edf577a

      {"delta":4} b31ad962
      {"del\
      """;

  /** What a power failure leaves of the journal, if anything. */
  private record Crash(Optional<byte[]> journal, int acknowledged) {}

  @TempDir private Path folder;
  private final List<Added> appended = new ArrayList<>();
  private final List<Crash> crashes = new ArrayList<>();
  private RandomGenerator random;
  private int acknowledged;
  private byte[] syncedTemporary = new byte[0];
  private Optional<byte[]> syncedJournal = Optional.empty();

  /** The files that have had the journal's name since the folder was last synced. */
  private final List<Optional<byte[]>> replacedJournals = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"1, false", "2, false", "3, true", "4, true"})
  void a_journal_opens_with_every_acknowledged_record(
      long seed, boolean hasEarlierFormat, @TempDir Path restart) throws IOException {
    random = new SplittableRandom(seed);
    if (hasEarlierFormat) {
      Files.writeString(folder.resolve(JOURNAL), FORMAT_1);
      syncedJournal = Optional.of(FORMAT_1.getBytes(StandardCharsets.UTF_8));
      appended.addAll(List.of(new Added(3), new Added(4)));
      acknowledged = appended.size();
    }
    runNode();
    runNode();

    assertThat(crashes).hasSizeGreaterThan(100);
    Path file = restart.resolve(JOURNAL);
    for (Crash crash : crashes) {
      Files.deleteIfExists(file);
      if (crash.journal().isPresent()) {
        Files.write(file, crash.journal().get());
      }
      List<Added> records = JournalDamageTest.replay(file);
      assertThat(records)
          .hasSizeGreaterThanOrEqualTo(crash.acknowledged())
          .isEqualTo(appended.subList(0, records.size()));
    }
  }

  /** Starts the node, and acknowledges five batches, of which the third is a compaction. */
  private void runNode() {
    var files = new RecordingFileSystem(folder);
    files.observer = this::failPower;
    var replies = new Semaphore(0);
    var disk =
        new FileDisk(files.getPath(JOURNAL), _ -> replies.release(), Assertions::fail, _ -> {});
    var journal = new JournalFile<>(disk, "n0", Added.class, _ -> {}, _ -> {});
    for (int batch = 1; batch <= 5; batch++) {
      if (batch == 3) {
        journal.replace(appended);
      }
      List<Added> records = LongStream.of(batch, -batch).mapToObj(Added::new).toList();
      records.forEach(journal::append);
      appended.addAll(records);
      disk.outputWhenSafe(new byte[1]);
      replies.acquireUninterruptibly();
      acknowledged = appended.size();
    }
    disk.close();
  }

  private void failPower(Event event) {
    if (event.action() == Action.RENAME) {
      replacedJournals.add(syncedJournal);
      syncedJournal = Optional.of(syncedTemporary);
    }
    replacedJournals.forEach(earlier -> crashes.add(new Crash(earlier, acknowledged)));
    crashes.add(new Crash(syncedJournal, acknowledged));
    crashes.add(new Crash(syncedJournal.map(synced -> tear(synced, read(JOURNAL))), acknowledged));
    if (event.action() != Action.SYNC) {
      return;
    }
    if (event.name().isEmpty()) {
      replacedJournals.clear();
    } else if (Files.exists(folder.resolve(TEMPORARY))) {
      syncedTemporary = read(TEMPORARY);
    } else {
      syncedJournal = Optional.of(read(JOURNAL));
    }
  }

  /** Returns a file in which a random range of the unsynced changes and a random end are lost. */
  private byte[] tear(byte[] synced, byte[] current) {
    int shortest = Math.min(synced.length, current.length);
    byte[] torn = Arrays.copyOf(current, random.nextInt(shortest, current.length + 1));
    int from = random.nextInt(torn.length + 1);
    int length = random.nextInt(torn.length - from + 1);
    System.arraycopy(Arrays.copyOf(synced, torn.length), from, torn, from, length);
    return torn;
  }

  private byte[] read(String name) {
    try {
      return Files.readAllBytes(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
