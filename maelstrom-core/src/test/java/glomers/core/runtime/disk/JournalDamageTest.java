package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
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

  private Path file;

  @BeforeEach
  @Timeout(FileDiskTest.DEADLOCK_SECONDS)
  void writeJournal(@TempDir Path folder) throws InterruptedException {
    file = folder.resolve("n0.journal");
    BlockingQueue<byte[]> contentAtReply = new LinkedBlockingQueue<>();
    var disk = new FileDisk(file, _ -> contentAtReply.add(read(file)), Assertions::fail, _ -> {});
    var journal = new JournalFile<>(disk, "n0", Added.class, _ -> {}, _ -> {});
    for (int i = 0; i < ACKNOWLEDGED.size(); i += BATCH_RECORDS) {
      ACKNOWLEDGED.subList(i, i + BATCH_RECORDS).forEach(journal::append);
      disk.outputWhenSafe(new byte[1]);
      afterKill = contentAtReply.take();
    }
    disk.close();
  }

  @Test
  void no_changed_byte_deletes_an_acknowledged_record_after_a_kill() throws IOException {
    for (int position = 0; position < afterKill.length; position++) {
      for (int value : new int[] {afterKill[position] ^ 1, 0, '\n', '\r', ' ', 'a', 0xFF}) {
        byte[] damaged = afterKill.clone();
        damaged[position] = (byte) value;
        Files.write(file, damaged);
        String change = "byte " + position + " changed to " + value;
        try {
          assertThat(replay()).as(change).isEqualTo(ACKNOWLEDGED);
        } catch (UncheckedIOException refusal) {
          assertThat(refusal.getMessage())
              .as(change)
              .containsAnyOf("is corrupt", "begins with", "CRLF", "newer release");
          assertThat(file).as(change).hasBinaryContent(damaged);
        }
      }
    }
  }

  @Test
  void a_journal_that_is_cut_or_zeroed_from_any_byte_on_is_refused() throws IOException {
    for (int length = 0; length < afterKill.length; length++) {
      byte[] cut = Arrays.copyOf(afterKill, length);
      for (byte[] damaged : List.of(cut, Arrays.copyOf(cut, afterKill.length))) {
        Files.write(file, damaged);

        assertThatThrownBy(this::replay, "%d intact bytes of %d", length, damaged.length)
            .isInstanceOf(UncheckedIOException.class)
            .hasMessageContainingAll(file.toString(), "Recovering from damage");
        assertThat(file).hasBinaryContent(damaged);
      }
    }
  }

  @Test
  void a_torn_update_of_the_header_leaves_only_the_last_batch_unprotected() throws IOException {
    String text = new String(afterKill, StandardCharsets.UTF_8);
    long contentBytes = afterKill.length - JournalHeader.fileSize(0);
    byte[] torn = afterKill.clone();
    torn[text.indexOf(HexFormat.of().toHexDigits(contentBytes))] = 'f';
    int lastBatch = text.indexOf("{\"delta\":5}");

    Files.write(file, Arrays.copyOf(torn, lastBatch - 1));
    assertThatThrownBy(this::replay).hasMessageContaining("is corrupt");

    Files.write(file, Arrays.copyOf(torn, lastBatch));
    assertThat(replay()).isEqualTo(ACKNOWLEDGED.subList(0, ACKNOWLEDGED.size() - BATCH_RECORDS));
  }

  private List<Added> replay() {
    return replay(file);
  }

  /** Opens a journal on a file system whose syncs take no time, and returns its records. */
  static List<Added> replay(Path file) {
    Path journal = new RecordingFileSystem(file.getParent()).getPath(file.toString());
    var disk = new FileDisk(journal, _ -> {}, Assertions::fail, _ -> {});
    try {
      List<Added> records = new ArrayList<>();
      var _ = new JournalFile<>(disk, "n0", Added.class, records::add, _ -> {});
      return records;
    } finally {
      disk.close();
    }
  }

  private static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
