package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.StdioRuntime;
import glomers.core.testing.MemoryDisk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalTest {

  /** A journal in a released format, which every later release must be able to read. */
  private static final String FORMAT_1 =
      """
      maelstrom-core journal 1, node n0, records added
      {"delta":3} 0edf577a
      {"delta":4} b31ad962
      """;

  @JsonTypeName("added")
  record Added(long delta) implements PeerMessage {}

  /** A node that keeps a sum. An add of 0 replaces all records with a snapshot. */
  private static final class SumNode implements Node<Request, PeerMessage> {
    private final Context context;
    private final Journal<Added> journal;
    private long sum;

    SumNode(Context context) {
      this.context = context;
      this.journal = context.journal(Added.class, added -> sum += added.delta());
    }

    @Override
    public void onRequest(Message<Request> request) {
      switch (request.body()) {
        case Add(long delta) -> {
          sum += delta;
          if (delta == 0) {
            journal.replace(List.of(new Added(sum)));
          } else {
            journal.append(new Added(delta));
          }
          context.reply(request, new AddOk());
        }
        case Read() -> context.reply(request, new ReadOk(sum));
      }
    }
  }

  @TempDir private Path folder;
  private Path file;
  private final ByteArrayOutputStream words = new ByteArrayOutputStream();

  @BeforeEach
  void name() {
    file = folder.resolve("n0.journal");
  }

  /** Starts the node, sends it the adds, and returns the result of a final read. */
  private long sumAfter(long... deltas) {
    var out = new ByteArrayOutputStream();
    run(out, deltas);
    List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
    assertThat(lines).hasSize(deltas.length + 2);
    return Long.parseLong(lines.getLast().replaceFirst(".*\"value\":(\\d+).*", "$1"));
  }

  private void run(OutputStream out, long... deltas) {
    StringBuilder input =
        new StringBuilder(request("init", "\"node_id\":\"n0\",\"node_ids\":[\"n0\"]"));
    for (long delta : deltas) {
      input.append(request("add", "\"delta\":" + delta));
    }
    input.append(request("read", "\"delta\":0"));
    new StdioRuntime(
            NodeProgram.of(Request.class, SumNode::new),
            List.of("--data", folder.toString()),
            new ByteArrayInputStream(input.toString().getBytes(StandardCharsets.UTF_8)),
            out,
            new PrintStream(words))
        .run();
  }

  private static String request(String verb, String keys) {
    return "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"%s\",\"msg_id\":1,%s}}\n"
        .formatted(verb, keys);
  }

  private void edit(String pattern, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
  }

  @Test
  void an_archive_whose_journal_is_missing_or_empty_is_refused_and_kept() throws IOException {
    Path archive = Files.writeString(folder.resolve("n0.archive"), "a block\n");
    assertThatThrownBy(this::sumAfter).hasMessageContaining("its journal n0.journal is missing");
    assertThat(file).as("a second attempt must fail in the same way").doesNotExist();

    Files.createFile(file);
    Files.writeString(folder.resolve("n0.members"), "n0\n");
    assertThatThrownBy(this::sumAfter).hasMessageContaining("n0.journal: it is empty");
    assertThat(archive).hasContent("a block");
  }

  @Test
  void an_emptied_journal_is_refused_with_or_without_its_other_files() throws IOException {
    sumAfter(3);
    Files.write(file, new byte[0]);
    assertThatThrownBy(this::sumAfter).hasMessageContainingAll(file.toString(), "it is empty");

    Files.delete(folder.resolve("n0.members"));
    Files.delete(folder.resolve("n0.format"));
    assertThatThrownBy(this::sumAfter).hasMessageContaining("it is empty");
    assertThat(file).isEmptyFile();
  }

  @Test
  void a_node_starts_anew_once_its_damaged_journal_has_been_moved_aside() throws IOException {
    sumAfter(3);
    Files.move(file, folder.resolve("damaged"));

    assertThat(sumAfter(4)).isEqualTo(4);
  }

  @Test
  void a_journal_that_has_lost_its_end_opens_once_its_header_has_been_removed() throws IOException {
    sumAfter(1, 2, 4);
    edit("(?s)\":4.*", "\0\0\0");
    edit("(.*\n){3}", "");

    assertThat(sumAfter()).isEqualTo(3);
  }

  @Test
  void a_node_that_has_stored_nothing_starts_again_in_any_cluster() throws IOException {
    sumAfter();
    Files.writeString(folder.resolve("n0.members"), "n0\nn1\n");

    assertThat(sumAfter(3)).isEqualTo(3);
    assertThat(words.size()).isZero();
  }

  @Test
  void the_unused_empty_journal_of_an_earlier_format_opens_once() throws IOException {
    Files.createFile(file);
    Files.writeString(folder.resolve("n0.members"), "n0\n");
    assertThat(sumAfter(3)).isEqualTo(3);

    Files.write(file, new byte[0]);
    assertThatThrownBy(this::sumAfter).hasMessageContaining("it is empty");
  }

  @Test
  void in_an_earlier_format_a_crash_may_have_left_blocks_beside_an_empty_journal()
      throws IOException {
    Files.writeString(folder.resolve("n0.archive"), "a block\n");
    Files.writeString(folder.resolve("n0.members"), "n0\n");
    Files.createFile(file);
    Files.writeString(folder.resolve("n0.journal.new"), FORMAT_1);
    assertThat(sumAfter(3)).isEqualTo(3);
  }

  @JsonTypeName("text")
  record Text(String text) implements PeerMessage {}

  @Tag("integration")
  @Test
  void a_record_of_any_length_is_replayed() {
    var disk = new MemoryDisk();
    List<Text> texts = List.of(new Text("x".repeat(WireSize.MAX_LINE_BYTES + 1)), new Text("y"));
    var journal = new JournalFile<>(disk, "n0", Text.class, text -> {}, words -> {});
    texts.forEach(journal::append);

    List<Text> read = new ArrayList<>();
    var _ = new JournalFile<>(disk, "n0", Text.class, read::add, words -> {});
    assertThat(read.equals(texts)).isTrue(); // avoids a 16 MiB failure message
  }

  sealed interface Change extends PeerMessage {}

  @JsonTypeName("added")
  record Delta(long delta) implements Change {}

  @JsonTypeName("total")
  record Total(long sum, String note) implements Change {}

  /** Opens the journal, applies an action to it, and returns the records that were replayed. */
  private List<Change> reopen(Consumer<Journal<Change>> action) {
    List<Change> replayed = new ArrayList<>();
    FileDisk disk = new FileDisk(file, lines -> {}, Assertions::fail, line -> {});
    try {
      action.accept(new JournalFile<>(disk, "n0", Change.class, replayed::add, line -> {}));
    } finally {
      disk.close();
    }
    return replayed;
  }

  @Test
  void a_record_with_a_null_field_is_replayed() {
    reopen(journal -> journal.append(new Total(3, null)));
    assertThat(reopen(journal -> {})).containsExactly(new Total(3, null));
  }

  @Test
  void a_format_1_file_is_read_by_a_family_and_migrated_by_the_first_compaction()
      throws IOException {
    Files.writeString(file, FORMAT_1);
    reopen(journal -> journal.append(new Total(7, "")));
    assertThat(reopen(journal -> journal.compactIfNeeded(() -> List.of(new Total(7, "all")))))
        .containsExactly(new Delta(3), new Delta(4), new Total(7, ""));
    assertThat(Files.readString(file)).contains("\nmaelstrom-core journal 2, node n0\ntotal {");
    assertThat(reopen(journal -> {})).containsExactly(new Total(7, "all"));
  }

  @Test
  void a_journal_with_an_undeclared_type_of_record_is_refused_and_kept() throws IOException {
    reopen(journal -> journal.append(new Total(7, "")));
    String stored = Files.readString(file);

    assertThatThrownBy(() -> sumAfter(1)).isInstanceOf(UncheckedIOException.class);
    assertThat(file).hasContent(stored);
  }

  @Test
  void compaction_bounds_the_file_and_loses_nothing() throws IOException {
    String padding = "x".repeat(10_000);
    List<Long> snapshots = new ArrayList<>();
    reopen(journal -> {
      for (long sum = 1; sum <= 500; sum++) {
        Total total = new Total(sum, padding);
        journal.append(total);
        journal.compactIfNeeded(() -> {
          snapshots.add(total.sum());
          return List.of(total);
        });
      }
    });
    assertThat(snapshots).hasSize(4);
    assertThat(Files.size(file)).isLessThan(1_100_000);
    assertThat(reopen(journal -> {}).stream().map(change -> ((Total) change).sum()))
        .containsExactlyElementsOf(
            LongStream.rangeClosed(snapshots.getLast(), 500).boxed().toList());
  }

  @Test
  void a_snapshot_that_fails_halfway_leaves_the_journal_unchanged() {
    reopen(journal -> {
      journal.append(new Delta(1));
      assertThatThrownBy(() -> journal.replace(Arrays.asList(new Delta(5), null)))
          .isInstanceOf(NullPointerException.class);
      journal.append(new Delta(2));
    });
    assertThat(reopen(journal -> {})).containsExactly(new Delta(1), new Delta(2));
  }

  @Test
  void a_restarted_node_recovers_all_acknowledged_adds() {
    assertThat(sumAfter(1, 2, 3)).isEqualTo(6);
    assertThat(sumAfter(4)).isEqualTo(10);
    assertThat(sumAfter()).isEqualTo(10);
  }

  @Test
  void a_snapshot_replaces_all_earlier_records() throws IOException {
    assertThat(sumAfter(1, 2, 0, 3)).isEqualTo(6);
    assertThat(Files.readAllLines(file)).hasSize(JournalHeader.LINES + 3);
    assertThat(sumAfter(4)).isEqualTo(10);
    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder("n0.journal", "n0.members", "n0.format");
  }

  @Test
  void a_journal_from_the_first_release_is_read_and_protected_from_then_on() throws IOException {
    Files.writeString(file, FORMAT_1);
    assertThat(sumAfter()).isEqualTo(7);

    edit("(?m)^.*delta\":4.*\n", "");
    assertThatThrownBy(this::sumAfter).hasMessageContaining("21 synced bytes are missing");
  }

  @Test
  void in_an_earlier_format_an_empty_line_marks_the_lines_above_it_as_synced() throws IOException {
    String marked = FORMAT_1.replace("577a\n", "577a\n\n");
    Files.writeString(file, marked.replace(":4", ":5") + "\n");
    assertThatThrownBy(this::sumAfter).hasMessageContaining("line 4 is corrupt");

    Files.writeString(file, marked.replace(":4", ":5"));
    assertThat(sumAfter(10)).isEqualTo(13);
    assertThat(sumAfter()).isEqualTo(13);
  }

  @Test
  void an_incomplete_last_record_is_truncated_and_logged() throws IOException {
    sumAfter(1, 2);
    Files.writeString(file, "{\"delta\":3} 0e", StandardOpenOption.APPEND);
    assertThat(sumAfter(10)).isEqualTo(13);
    assertThat(words.toString(StandardCharsets.UTF_8))
        .contains("truncated an incomplete write", file.toString());
    words.reset();
    assertThat(sumAfter()).isEqualTo(13);
    assertThat(words.size()).isZero();
  }

  /** A power failure may lose any part of the unsynced data, and keep later parts. */
  @ParameterizedTest
  @CsvSource({
    "delta\":2,           delta\":5,             1",
    "(?m)^.*delta\":2.*\\n, '',                   1",
    "\":2.*\\n.*\":4,      '\0\0\0\0',           1",
    "(?s)\":8.*,           '\0\0\0\0',            7",
    "(?s)\\{\"delta\":2.*,  '',                    1",
  })
  void corruption_after_the_last_sync_is_truncated(String what, String by, long left)
      throws IOException {
    sumAfter(1);
    String synced = Files.readString(file);
    sumAfter(2, 4, 8);
    // The power failed before the batch was synced, so the header is still the old one.
    Files.writeString(file, synced + Files.readString(file).substring(synced.length()));
    edit(what, by);
    assertThat(sumAfter(100)).isEqualTo(left + 100);
    assertThat(sumAfter()).isEqualTo(left + 100);
  }

  @Test
  void corruption_before_the_last_sync_stops_the_node() throws IOException {
    sumAfter(1);
    sumAfter(2, 4);
    sumAfter(8);
    edit("delta\":2", "delta\":5");
    assertThatThrownBy(this::sumAfter).hasMessageContaining("line 6 is corrupt");
  }

  @ParameterizedTest
  @CsvSource({
    "delta\":2,            delta\":5,              line 6 is corrupt",
    "(?m)^.*delta\":2.*\\n, '',                    line 6 is corrupt",
    "(?s)\"delta\":3.*,    '\n',                   line 7 is corrupt",
    "(?s).\"delta\":3.*,   '',                     21 synced bytes are missing",
    "node n0,              node n1,                node n1",
    "records added,        records taken,          records taken",
    "journal 3,            journal 4,              newer release",
    "journal 1,            journal x,              begins with",
    "'\n',                 '\r\n',                 changed to CRLF",
    "^,                    '\uFEFF',               byte order mark",
    "(?s)^.*$,             maelstrom-core jour,    header is incomplete",
    "^.*,                  hello,                  begins with",
  })
  void a_corrupt_or_foreign_journal_stops_the_node_and_is_left_unchanged(
      String what, String by, String complaint) throws IOException {
    sumAfter(1, 2, 3);
    edit(what, by);
    byte[] before = Files.readAllBytes(file);
    assertThatThrownBy(this::sumAfter)
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContainingAll(file.toString(), complaint);
    assertThat(file).hasBinaryContent(before);
  }

  @Test
  void an_error_in_the_journal_thread_stops_the_node() {
    var out =
        new OutputStream() {
          @Override
          public void write(int b) {
            throw new OutOfMemoryError("Java heap space");
          }
        };
    assertThatThrownBy(() -> run(out, 1)).isInstanceOf(OutOfMemoryError.class);
  }

  @Test
  void an_empty_data_option_starts_the_node_with_a_warning() {
    folder = Path.of("");

    assertThat(sumAfter(3)).isEqualTo(3);
    assertThat(words.toString(StandardCharsets.UTF_8)).containsOnlyOnce("--data is empty");
  }

  @Test
  void a_data_folder_that_is_a_file_stops_the_node() throws IOException {
    Files.writeString(file, "");
    folder = file;
    assertThatThrownBy(this::sumAfter).hasMessageContaining("its parent is not a directory");
  }

  @Test
  void a_node_refuses_the_journal_of_another_cluster_and_keeps_the_data() throws IOException {
    sumAfter(3);
    Path members = Files.writeString(folder.resolve("n0.members"), "n0\nn1\n");
    assertThatThrownBy(this::sumAfter).hasMessageContaining("belongs to the cluster [n0, n1]");

    Files.delete(members);
    assertThat(sumAfter()).isEqualTo(3);
  }

  @Test
  void a_file_without_empty_lines_may_have_a_torn_last_line_but_no_corrupt_one()
      throws IOException {
    Files.writeString(file, FORMAT_1 + "{\"del");
    assertThat(sumAfter()).isEqualTo(7);

    Files.writeString(file, FORMAT_1.replace(":4", ":5"));
    assertThatThrownBy(this::sumAfter).hasMessageContaining("line 3 is corrupt");
  }

  @Test
  void a_record_of_an_unknown_type_is_refused_by_name() throws IOException {
    Files.writeString(file, FORMAT_1);
    reopen(journal -> journal.append(new Total(7, "")));

    assertThatThrownBy(this::sumAfter).hasMessageContaining("it contains 'total' records");
  }

  @Test
  void a_record_that_the_program_cannot_replay_is_never_skipped() {
    var disk = new MemoryDisk();
    open(disk, _ -> {}).append(new Total(7, null));

    assertThatThrownBy(() -> open(disk, change -> Objects.requireNonNull(((Total) change).note())))
        .hasMessageContainingAll("cannot replay line 5", "a field is missing");
    assertThatThrownBy(() -> open(disk, Delta.class::cast))
        .hasMessageContainingAll("cannot replay line 5", "ClassCastException");
  }

  @Test
  void a_short_journal_is_not_compacted_after_a_restart() {
    var disk = new MemoryDisk();
    open(disk, _ -> {}).append(new Delta(1));

    assertThat(compacts(open(disk, _ -> {}))).isFalse();
  }

  @Test
  void an_empty_snapshot_leaves_a_journal_that_accepts_records() {
    reopen(journal -> {
      journal.append(new Delta(1));
      journal.replace(List.of());
    });
    reopen(journal -> journal.append(new Delta(2)));

    assertThat(reopen(journal -> {})).containsExactly(new Delta(2));
  }

  @Test
  void a_large_snapshot_is_replaced_only_after_the_journal_has_grown_by_twice_its_size() {
    Total large = new Total(1, "x".repeat(600_000));
    Journal<Change> journal = open(new MemoryDisk(), _ -> {});
    journal.replace(List.of(large)); // with its header, the snapshot is longer than one record
    journal.append(large);
    journal.append(large);
    assertThat(compacts(journal)).isFalse();

    journal.append(new Total(1, "x".repeat(100)));
    assertThat(compacts(journal)).isTrue();
  }

  @Test
  void a_single_record_type_is_still_written_in_the_released_format() {
    var disk = new MemoryDisk();
    var journal = new JournalFile<>(disk, "n0", Added.class, _ -> {}, _ -> {});
    journal.append(new Added(3));
    journal.append(new Added(4));

    assertThat(disk.read()).hasContent(FORMAT_1);
  }

  @Test
  void a_temporary_file_does_not_excuse_a_missing_journal() throws IOException {
    Files.writeString(folder.resolve("n0.archive"), "a block\n");
    Files.createFile(folder.resolve("n0.journal.new"));

    assertThatThrownBy(this::sumAfter).hasMessageContaining("its journal n0.journal is missing");
  }

  private static Journal<Change> open(Disk disk, Consumer<Change> replay) {
    return new JournalFile<>(disk, "n0", Change.class, replay, _ -> {});
  }

  private static boolean compacts(Journal<Change> journal) {
    AtomicBoolean isCompacted = new AtomicBoolean();
    journal.compactIfNeeded(() -> {
      isCompacted.set(true);
      return List.of();
    });
    return isCompacted.get();
  }
}
