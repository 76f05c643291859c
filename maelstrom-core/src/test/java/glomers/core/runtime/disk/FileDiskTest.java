package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import glomers.core.runtime.disk.RecordingFileSystem.Action;
import glomers.core.runtime.disk.RecordingFileSystem.Event;
import java.io.IOException;
import java.lang.Thread.State;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the order of writes, syncs and output, which makes an acknowledged write durable. */
@Timeout(FileDiskTest.DEADLOCK_SECONDS)
final class FileDiskTest {

  /** Most bugs in the writer thread block a test, which otherwise takes milliseconds. */
  static final int DEADLOCK_SECONDS = 60;

  private static final String JOURNAL = "data/n0.journal";
  private static final String SNAPSHOT = "data/n0.journal.new";
  private static final String ARCHIVE = "data/n0.archive";
  private static final String FOLDER = "data";
  private static final String PARENT_FOLDER = "";
  private static final Event OUTPUT = new Event(Action.OUTPUT, "");
  private static final Event HEADER_UPDATE = write(JOURNAL);
  private static final byte[] FULL_BATCH = new byte[1 << 20];

  @TempDir private Path root;
  private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
  private final Semaphore outcomes = new Semaphore(0);
  private final List<String> log = new ArrayList<>();
  private RecordingFileSystem files;
  private FileDisk disk;
  private volatile boolean isReaderBroken;

  @BeforeEach
  void create() {
    files = new RecordingFileSystem(root);
    open();
    disk.replace(new byte[0]);
    disk.close();
    open();
    files.takeEvents();
  }

  @AfterEach
  @Timeout(DEADLOCK_SECONDS)
  void close() {
    disk.close();
    assertThat(files.openFiles).as("open files").hasValue(0);
    assertThat(failures).isEmpty();
  }

  @Test
  void output_waits_for_one_sync_of_all_earlier_appends() {
    disk.append(line("a"));
    disk.append(line("b"));
    acknowledge();

    assertThat(files.takeEvents())
        .containsExactly(write(JOURNAL), sync(JOURNAL), HEADER_UPDATE, OUTPUT);
  }

  @Test
  void output_without_a_change_needs_no_sync() {
    acknowledge();

    assertThat(files.takeEvents()).containsExactly(OUTPUT);
  }

  @Test
  void the_header_records_the_length_of_the_last_synced_batch() {
    disk.replace(line("snapshot"));
    acknowledge();
    disk.append(line("a"));
    disk.append(line("b"));
    acknowledge();
    disk.append(line("c"));
    disk.close();
    open();

    assertThat(disk.read()).hasContent("snapshot\na\nb\nc\n");
    assertThat(disk.syncedBytes()).hasValue("snapshot\na\nb\nc\n".length());
  }

  @Test
  void a_snapshot_is_synced_before_its_rename_and_the_rename_before_the_output() {
    disk.replace(line("snapshot"));
    acknowledge();

    assertThat(files.takeEvents())
        .containsExactly(
            write(SNAPSHOT),
            sync(SNAPSHOT),
            rename(SNAPSHOT),
            sync(FOLDER),
            sync(PARENT_FOLDER),
            OUTPUT);
  }

  @Test
  void a_snapshot_discards_earlier_appends_and_keeps_later_ones() {
    disk.append(line("earlier"));
    disk.replace(line("snapshot"));
    disk.append(line("later"));
    acknowledge();

    assertThat(content()).isEqualTo("snapshot\nlater\n");
  }

  @Test
  void a_snapshot_waits_until_the_previous_one_has_left_the_temporary_file() {
    disk.replace(line("first"));
    disk.replace(line("second"));
    acknowledge();

    assertThat(files.takeEvents())
        .containsSubsequence(rename(SNAPSHOT), write(SNAPSHOT), rename(SNAPSHOT));
    assertThat(content()).isEqualTo("second\n");
  }

  @Test
  void an_interrupted_snapshot_leaves_nothing_in_the_next_one() {
    Iterator<byte[]> failing = Arrays.asList(FULL_BATCH, null).iterator();
    assertThatThrownBy(() -> disk.replace(failing)).isInstanceOf(NullPointerException.class);
    assertThat(root.resolve(SNAPSHOT)).doesNotExist();
    disk.replace(line("short"));
    acknowledge();

    assertThat(content()).isEqualTo("short\n");
  }

  @Test
  void a_snapshot_that_cannot_be_synced_is_deleted() {
    files.isBroken = true;
    disk.replace(line("snapshot"));
    acknowledge();

    assertThat(failures.poll()).hasMessageContaining("Input/output error");
    assertThat(root.resolve(SNAPSHOT)).doesNotExist();
  }

  @Test
  void a_snapshot_whose_archive_cannot_be_synced_is_deleted() {
    disk.archive().append(line("block"));
    files.isBroken = true;
    disk.replace(line("snapshot"));
    acknowledge();

    assertThat(failures.poll()).hasMessageContaining("Input/output error");
    assertThat(root.resolve(SNAPSHOT)).doesNotExist();
  }

  @Test
  void a_failed_upgrade_deletes_its_copy_and_keeps_the_journal() throws IOException {
    disk.close();
    Files.writeString(root.resolve(JOURNAL), "an earlier format\n");
    open();
    files.isBroken = true;

    assertThatThrownBy(() -> disk.recoverUpTo("an earlier format\n".length()))
        .hasMessage("Input/output error");

    assertThat(root.resolve(SNAPSHOT)).doesNotExist();
    assertThat(root.resolve(JOURNAL)).hasContent("an earlier format\n");
  }

  @Test
  void recovery_rewrites_and_syncs_the_intact_records_before_it_marks_them_as_durable()
      throws IOException {
    Files.writeString(root.resolve(JOURNAL), "intact\na torn record", StandardOpenOption.APPEND);
    disk.read().readAllBytes();
    disk.recoverUpTo("intact\n".length());
    assertThat(files.takeEvents())
        .containsExactly(
            write(JOURNAL), sync(JOURNAL), sync(FOLDER), sync(PARENT_FOLDER), HEADER_UPDATE);
    assertThat(disk.syncedBytes()).hasValue("intact\n".length());

    disk.append(line("a"));
    acknowledge();
    assertThat(content()).isEqualTo("intact\na\n");
  }

  @Test
  void a_block_is_durable_before_the_record_that_refers_to_it() {
    disk.archive().append(line("first"));
    disk.append(line("address"));
    acknowledge();
    assertThat(files.takeEvents())
        .containsExactly(
            write(ARCHIVE),
            sync(ARCHIVE),
            sync(FOLDER),
            sync(PARENT_FOLDER),
            write(JOURNAL),
            sync(JOURNAL),
            HEADER_UPDATE,
            OUTPUT);

    disk.archive().append(line("second"));
    disk.replace(line("addresses"));
    acknowledge();
    assertThat(files.takeEvents())
        .containsSubsequence(sync(ARCHIVE), rename(SNAPSHOT))
        .containsOnlyOnce(sync(FOLDER));
  }

  @Test
  void a_journal_and_its_archive_open_again_despite_partial_reads_and_writes() {
    disk.archive().append(line("first"));
    long position = disk.archive().append(line("second"));
    disk.append(line("address"));
    disk.close();
    open();

    assertThat(disk.archive().read(position, line("second").length)).isEqualTo(line("second"));
  }

  @Test
  void nothing_is_acknowledged_after_a_failed_sync_and_the_node_does_not_block() {
    files.isBroken = true;
    disk.append(line("a"));
    acknowledge();
    assertThat(failures.poll()).hasMessageContainingAll(JOURNAL, "Input/output error");

    files.isBroken = false;
    disk.outputWhenSafe(FULL_BATCH);
    disk.outputWhenSafe(FULL_BATCH);
    disk.close();
    assertThat(files.takeEvents()).doesNotContain(OUTPUT);
    open();
    assertThat(disk.syncedBytes()).hasValue(0);
  }

  @Test
  void a_full_batch_is_written_although_no_output_waits_for_it() {
    disk.append(FULL_BATCH);
    disk.append(line("a"));
    acknowledge();

    assertThat(files.takeEvents())
        .containsExactly(
            write(JOURNAL), sync(JOURNAL), write(JOURNAL), sync(JOURNAL), HEADER_UPDATE, OUTPUT);
  }

  @Test
  void a_node_waits_for_the_process_that_still_holds_its_journal() {
    disk.close();
    files.isLocked = true;
    open();
    disk.append(line("a"));
    acknowledge();

    assertThat(files.takeEvents())
        .startsWith(new Event(Action.WAIT_FOR_LOCK, JOURNAL))
        .endsWith(OUTPUT);
    assertThat(log).singleElement().asString().contains("waiting for another process");
  }

  @Test
  void an_unused_journal_of_an_earlier_format_is_replaced_only_once_its_process_has_released_it()
      throws IOException {
    disk.close();
    Files.write(root.resolve(JOURNAL), new byte[0]);
    Files.delete(root.resolve("data/n0.format"));
    Files.writeString(root.resolve("data/n0.members"), "n0\n");
    files.isLocked = true;
    open();

    assertThat(files.takeEvents())
        .startsWith(new Event(Action.WAIT_FOR_LOCK, JOURNAL))
        .contains(rename(SNAPSHOT));
  }

  @Test
  void a_stalled_reader_of_the_output_blocks_the_node() throws InterruptedException {
    int batches = 20;
    Semaphore reader = stallTheWriter();
    AtomicInteger accepted = new AtomicInteger();
    Thread node =
        runUntilBlocked(() -> {
          for (; accepted.get() < batches; accepted.incrementAndGet()) {
            disk.outputWhenSafe(FULL_BATCH);
          }
        });
    int acceptedWhileStalled = accepted.get();
    reader.release(1 + batches);
    node.join();
    disk.close();

    assertThat(acceptedWhileStalled).isOne();
    assertThat(reader.availablePermits()).as("output that never arrived").isZero();
  }

  @Test
  void closing_writes_the_records_that_wait_behind_a_busy_writer() throws InterruptedException {
    Semaphore reader = stallTheWriter();
    disk.append(line("last"));
    Thread closing = runUntilBlocked(disk::close);
    reader.release();
    closing.join();

    assertThat(root.resolve(JOURNAL)).content().endsWith("last\n");
  }

  @Test
  void closing_releases_the_output_that_waits_behind_a_busy_writer() throws InterruptedException {
    Semaphore reader = stallTheWriter();
    disk.outputWhenSafe(line("last"));
    Thread closing = runUntilBlocked(disk::close);
    reader.release(2);
    closing.join();

    assertThat(reader.availablePermits()).as("output that never arrived").isZero();
  }

  @Test
  void a_write_error_names_the_file_once_and_gives_the_reason() {
    Path file = Path.of(JOURNAL);

    assertThat(FileDisk.cannotWrite(file, new AccessDeniedException(JOURNAL)))
        .hasMessageEndingWith("permission denied");
    assertThat(FileDisk.cannotWrite(file, new FileSystemException(JOURNAL, null, "Disk full")))
        .hasMessage("cannot write " + JOURNAL + ": Disk full");
    assertThat(FileDisk.cannotWrite(file, new FileSystemException(JOURNAL)))
        .hasMessageNotContaining("null");
  }

  @Test
  void a_failure_of_the_writer_wakes_a_blocked_node() throws InterruptedException {
    Semaphore reader = stallTheWriter();
    isReaderBroken = true;
    disk.append(FULL_BATCH);
    Thread node = runUntilBlocked(() -> disk.append(line("a")));
    reader.release();
    node.join();

    assertThat(failures.poll()).hasMessage("broken pipe");
  }

  @Test
  void an_interrupt_ends_the_wait_for_the_writer_and_stays_set() {
    Semaphore reader = stallTheWriter();
    disk.append(FULL_BATCH);
    Thread.currentThread().interrupt();
    disk.append(line("a"));
    disk.close();
    reader.release();

    assertThat(Thread.interrupted()).isTrue();
  }

  private void open() {
    disk =
        new FileDisk(
            files.getPath(JOURNAL),
            _ -> {
              files.record(OUTPUT.action(), OUTPUT.name());
              outcomes.release();
            },
            failure -> {
              failures.add(failure);
              outcomes.release();
            },
            log::add);
  }

  /** Returns the journal's text below its header. */
  private String content() {
    String file = contentOf(root.resolve(JOURNAL).toFile(), StandardCharsets.UTF_8);
    return file.substring((int) JournalHeader.fileSize(0));
  }

  /** Sends a reply, and waits until the writer thread has released it or has failed. */
  private void acknowledge() {
    disk.outputWhenSafe(line("ok"));
    assertThatCode(outcomes::acquire).as("the wait for the writer").doesNotThrowAnyException();
  }

  /**
   * Reopens the disk with a reader that needs a permit for each output, and blocks on the first.
   */
  private Semaphore stallTheWriter() {
    Semaphore reader = new Semaphore(0);
    disk.close();
    disk =
        new FileDisk(
            files.getPath(JOURNAL),
            _ -> {
              outcomes.release();
              reader.acquireUninterruptibly();
              if (isReaderBroken) {
                throw new IllegalStateException("broken pipe");
              }
            },
            failures::add,
            log::add);
    acknowledge();
    return reader;
  }

  private static Thread runUntilBlocked(Runnable action) {
    Thread thread = Thread.ofPlatform().daemon().start(action);
    while (thread.isAlive() && thread.getState() != State.WAITING) {
      assertThat(Thread.interrupted()).as("the test has timed out").isFalse();
      Thread.yield();
    }
    return thread;
  }

  private static byte[] line(String text) {
    return (text + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static Event write(String name) {
    return new Event(Action.WRITE, name);
  }

  private static Event sync(String name) {
    return new Event(Action.SYNC, name);
  }

  private static Event rename(String name) {
    return new Event(Action.RENAME, name);
  }
}
