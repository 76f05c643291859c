package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.core.testing.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Damages a journal that {@link FileDisk} has written, at every position in turn. */
final class JournalDamageTest {

  @JsonTypeName("added")
  record Added(long delta) implements PeerMessage {}

  private static final int BATCH_RECORDS = 2;
  private static final List<Added> ACKNOWLEDGED =
      List.of(new Added(1), new Added(2), new Added(3), new Added(4), new Added(5), new Added(6));

  /** The file at the moment of the last reply, which is what {@code kill -9} would leave. */
  private byte[] afterKill;

  private byte[] afterCleanExit;

  @BeforeEach
  @Timeout(FileDiskTest.DEADLOCK_SECONDS)
  void writeJournal(@TempDir Path folder) throws InterruptedException {
    Path file = folder.resolve("n0.journal");
    BlockingQueue<byte[]> contentAtReply = new LinkedBlockingQueue<>();
    var disk = new FileDisk(file, _ -> contentAtReply.add(read(file)), Assertions::fail, _ -> {});
    var journal = new JournalFile<>(disk, "n0", Added.class, _ -> {}, _ -> {});
    for (int i = 0; i < ACKNOWLEDGED.size(); i += BATCH_RECORDS) {
      ACKNOWLEDGED.subList(i, i + BATCH_RECORDS).forEach(journal::append);
      disk.outputWhenSafe(new byte[1]);
      afterKill = contentAtReply.take();
    }
    disk.close();
    afterCleanExit = read(file);
  }

  @Test
  void no_changed_byte_deletes_an_acknowledged_record_after_a_clean_exit() throws IOException {
    changeEachByte(afterCleanExit);
  }

  @Test
  void no_changed_byte_deletes_an_acknowledged_record_after_a_kill() throws IOException {
    changeEachByte(afterKill);
  }

  /** The header is written atomically, so no crash can truncate it. */
  @Test
  void a_journal_that_is_truncated_anywhere_after_its_header_opens_with_its_complete_records() {
    String text = new String(afterKill, StandardCharsets.UTF_8);
    for (int length = text.indexOf('\n') + 1; length <= text.length(); length++) {
      String completeLines = text.substring(0, text.lastIndexOf('\n', length - 1));
      int records = (int) completeLines.lines().filter(line -> line.startsWith("{")).count();

      assertThat(replay(diskWith(Arrays.copyOf(afterKill, length))))
          .as("the first %d bytes", length)
          .isEqualTo(ACKNOWLEDGED.subList(0, records));
    }
  }

  /** The zeros also erase the marks of the syncs, so the damage looks like a torn write. */
  @Test
  void a_journal_whose_end_is_zeroed_loses_the_acknowledged_records_there_and_logs_that() {
    byte[] zeroed = afterKill.clone();
    int secondBatch = new String(zeroed, StandardCharsets.UTF_8).indexOf("{\"delta\":3}");
    Arrays.fill(zeroed, secondBatch, zeroed.length, (byte) 0);
    List<Added> records = new ArrayList<>();
    List<String> log = new ArrayList<>();

    var _ = new JournalFile<>(diskWith(zeroed), "n0", Added.class, records::add, log::add);

    assertThat(records).isEqualTo(ACKNOWLEDGED.subList(0, BATCH_RECORDS));
    assertThat(log).singleElement().asString().startsWith("truncated an incomplete write");
  }

  @Test
  void a_hole_anywhere_in_an_unsynced_batch_needs_no_repair() {
    byte[] unmarked = Arrays.copyOf(afterKill, afterKill.length - 1);
    int previousMark = new String(unmarked, StandardCharsets.UTF_8).lastIndexOf("\n\n") + 1;
    List<Added> synced = ACKNOWLEDGED.subList(0, ACKNOWLEDGED.size() - BATCH_RECORDS);
    for (int from = previousMark; from < unmarked.length; from++) {
      for (int to = from + 1; to <= unmarked.length; to++) {
        byte[] torn = unmarked.clone();
        Arrays.fill(torn, from, to, (byte) 0);

        assertThat(replay(diskWith(torn))).as("bytes %d to %d", from, to).containsSequence(synced);
      }
    }
  }

  private static void changeEachByte(byte[] intact) throws IOException {
    for (int position = 0; position < intact.length; position++) {
      for (int value : new int[] {intact[position] ^ 1, 0, '\n', '\r', ' ', 'a', 0xFF}) {
        byte[] damaged = intact.clone();
        damaged[position] = (byte) value;
        Disk disk = diskWith(damaged);
        String change = "byte " + position + " changed to " + value;
        try {
          assertThat(replay(disk)).as(change).isEqualTo(ACKNOWLEDGED);
        } catch (UncheckedIOException refusal) {
          assertThat(refusal.getMessage())
              .as(change)
              .containsAnyOf("is corrupt", "begins with", "CRLF");
          assertThat(disk.read().readAllBytes()).as(change).isEqualTo(damaged);
        }
      }
    }
  }

  private static Disk diskWith(byte[] content) {
    var disk = new MemoryDisk();
    disk.replace(content);
    return disk;
  }

  private static List<Added> replay(Disk disk) {
    List<Added> records = new ArrayList<>();
    var _ = new JournalFile<>(disk, "n0", Added.class, records::add, _ -> {});
    return records;
  }

  private static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
