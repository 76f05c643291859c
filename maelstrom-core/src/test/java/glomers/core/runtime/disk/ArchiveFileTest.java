package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.core.node.Archive;
import glomers.core.node.Archive.Address;
import glomers.core.runtime.wire.BodyFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArchiveFileTest {

  @JsonTypeName("text")
  record Text(String text) implements PeerMessage {}

  private static final Text FIRST = new Text("first");
  private static final Text SECOND = new Text("second");

  /** Is longer than the buffer that scans for the start of a block. */
  private static final Text LONG = new Text("x".repeat(20_000));

  private Path path;
  private DiskBlockFile file;
  private Archive<Text> archive;

  @BeforeEach
  void open(@TempDir Path folder) {
    path = folder.resolve("n0.archive");
    file = new DiskBlockFile(path);
    archive = archiveIn(file);
  }

  @AfterEach
  void close() throws IOException {
    file.close();
  }

  @Test
  void a_restarted_node_reads_its_blocks_and_appends_after_them() throws IOException {
    Address first = archive.append(FIRST);
    close();
    open(path.getParent());
    Address second = archive.append(SECOND);

    assertThat(List.of(first, second)).map(archive::read).containsExactly(FIRST, SECOND);
  }

  @ParameterizedTest(name = "in memory: {0}")
  @ValueSource(booleans = {false, true})
  void truncation_discards_the_later_blocks_and_frees_their_space(boolean isInMemory) {
    archive = archiveIn(isInMemory ? new MemoryBlockFile() : file);
    Address kept = archive.append(FIRST);
    Address dropped = archive.append(SECOND);
    archive.truncate(dropped.end());
    assertThat(archive.read(dropped)).isEqualTo(SECOND);

    archive.truncate(kept.end());
    assertThat(archive.read(kept)).isEqualTo(FIRST);
    assertThatThrownBy(() -> archive.read(dropped)).hasMessageContaining("missing or corrupt");
    assertThat(archive.heapBytes()).isEqualTo(isInMemory ? kept.length() : 0);
    assertThat(archive.append(SECOND)).isEqualTo(dropped);
  }

  @Test
  void an_archive_that_is_shorter_than_its_journal_expects_is_refused() {
    Address last = archive.append(FIRST);

    assertThatThrownBy(() -> archive.truncate(last.end() + 1)).hasMessageContaining("refers to");
  }

  @Test
  void a_corrupt_block_is_reported_with_its_file() throws IOException {
    Address address = archive.append(FIRST);
    Files.writeString(path, Files.readString(path).replace("first", "burst"));

    assertThatThrownBy(() -> archive.read(address))
        .hasMessageContainingAll(path.toString(), "missing or corrupt");
  }

  @Test
  void an_archive_without_blocks_creates_no_file() {
    archive.truncate(0);

    assertThat(archive.findLast(/* maxBlocks= */ 1, _ -> true)).isEmpty();
    assertThat(file.blockBefore(Long.MAX_VALUE)).isEmpty();
    assertThat(path).doesNotExist();
  }

  @Test
  void a_search_returns_the_newest_match_among_the_last_blocks() {
    List.of(FIRST, LONG, SECOND).forEach(archive::append);

    assertThat(archive.findLast(/* maxBlocks= */ 3, _ -> true)).contains(SECOND);
    assertThat(archive.findLast(/* maxBlocks= */ 3, LONG::equals)).contains(LONG);
    assertThat(archive.findLast(/* maxBlocks= */ 3, FIRST::equals)).contains(FIRST);
    assertThat(archive.findLast(/* maxBlocks= */ 2, FIRST::equals)).isEmpty();
    assertThat(archive.findLast(/* maxBlocks= */ 9, _ -> false)).isEmpty();
  }

  @Test
  void a_search_skips_a_block_that_a_crash_has_torn() {
    archive.append(FIRST);
    archive.truncate(archive.append(SECOND).end() - 1);

    assertThat(archive.findLast(/* maxBlocks= */ 2, _ -> true)).contains(FIRST);
  }

  @Test
  void a_disk_without_usable_space_is_nearly_full_but_memory_never_is() {
    Path inMissingFolder = path.resolve("n0.archive");

    assertThat(archiveIn(new DiskBlockFile(inMissingFolder)).isDiskNearlyFull()).isTrue();
    assertThat(archiveIn(new MemoryBlockFile()).isDiskNearlyFull()).isFalse();
  }

  @Test
  void a_disk_with_a_gibibyte_of_usable_space_is_not_nearly_full() {
    assumeTrue(path.getParent().toFile().getUsableSpace() > 1 << 30, "the disk is nearly full");

    assertThat(archive.isDiskNearlyFull()).isFalse();
  }

  @Test
  void the_size_of_a_file_in_memory_is_the_end_of_its_last_block() {
    MemoryBlockFile blocks = new MemoryBlockFile();
    Address last = archiveIn(blocks).append(FIRST);

    assertThat(blocks.size()).isEqualTo(last.end());
  }

  private static Archive<Text> archiveIn(BlockFile blocks) {
    return new ArchiveFile<>(blocks, Text.class, new BodyFormat(), _ -> {});
  }
}
