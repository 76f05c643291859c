package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ArchiveTest {
  /** A node truncates its archive at this position, so a lower one would lose the block. */
  @Test
  void a_block_ends_after_its_last_byte() {
    assertThat(new Archive.Address(10, 3).end()).isEqualTo(13);
  }
}
