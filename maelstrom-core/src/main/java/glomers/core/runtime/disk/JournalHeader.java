package glomers.core.runtime.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The first lines of a journal on a real disk, which record how many of the bytes below them have
 * been synced. Because that length is stored apart from the records, recovery can tell lost records
 * from a write that a crash has torn (Alagappan et al., <i>Protocol-Aware Recovery for
 * Consensus-Based Storage</i>, FAST 2018).
 *
 * <pre>
 * maelstrom-core journal 3, synced bytes:
 * 0000000000000046 f2426535
 * 000000000000005b 2d579752
 * </pre>
 *
 * <p>Each of the two slots holds a length in hexadecimal, and its CRC-32. After a sync, the older
 * slot is overwritten. That write needs no sync of its own: if a power failure loses or tears it,
 * the other slot is still true. The lines of a {@link JournalFile} follow the header.
 */
final class JournalHeader {

  static final int LINES = 3;

  /** The whole file of a journal without records. No damage shortens another journal to this. */
  static final byte[] UNUSED_JOURNAL = "maelstrom-core journal 3\n".getBytes(US_ASCII);

  private static final byte[] TITLE =
      "maelstrom-core journal 3, synced bytes:\n".getBytes(US_ASCII);
  private static final int DIGITS = 16;
  private static final int SLOT_BYTES = slot(0).length;
  private static final int BYTES = TITLE.length + 2 * SLOT_BYTES;
  private static final long CORRUPT = -1;

  private final FileChannel file;
  private final long[] slots;

  private JournalHeader(FileChannel file, long first, long second) {
    this.file = file;
    this.slots = new long[] {first, second};
  }

  /** Writes the header of a new file, in which nothing has been synced yet. */
  static JournalHeader create(FileChannel file) throws IOException {
    var header = new ByteArrayOutputStream();
    header.writeBytes(TITLE);
    header.writeBytes(slot(0));
    header.writeBytes(slot(0));
    header.writeTo(Channels.newOutputStream(file));
    return new JournalHeader(file, 0, 0);
  }

  /**
   * Reads a file's header, and moves the file's position to the first byte below it.
   *
   * @return empty if the file has an earlier format, or if its header is damaged
   */
  static Optional<JournalHeader> read(FileChannel file) throws IOException {
    byte[] bytes = Channels.newInputStream(file).readNBytes(BYTES);
    if (Arrays.equals(bytes, UNUSED_JOURNAL)) {
      return Optional.of(new JournalHeader(file, 0, 0));
    }
    if (bytes.length == BYTES && Arrays.equals(bytes, 0, TITLE.length, TITLE, 0, TITLE.length)) {
      var header = new JournalHeader(file, readSlot(bytes, 0), readSlot(bytes, 1));
      if (header.syncedBytes() != CORRUPT) {
        return Optional.of(header);
      }
    }
    file.position(0);
    return Optional.empty();
  }

  long syncedBytes() {
    return Math.max(slots[0], slots[1]);
  }

  /** Returns the size of a file that has this many bytes below its header. */
  static long fileSize(long contentBytes) {
    return BYTES + contentBytes;
  }

  /** Records that everything up to the file's position is durable. */
  void markAsSynced() throws IOException {
    writeSlot(slots[0] <= slots[1] ? 0 : 1);
  }

  /** Records a new file's length in both slots. The file must be synced before it is renamed. */
  void complete() throws IOException {
    writeSlot(0);
    writeSlot(1);
  }

  private void writeSlot(int index) throws IOException {
    slots[index] = file.position() - BYTES;
    ByteBuffer bytes = ByteBuffer.wrap(slot(slots[index]));
    while (bytes.hasRemaining()) {
      file.write(bytes, positionOf(index) + bytes.position());
    }
  }

  private static byte[] slot(long syncedBytes) {
    var digits = new ByteArrayOutputStream();
    digits.writeBytes(HexFormat.of().toHexDigits(syncedBytes).getBytes(US_ASCII));
    return ChecksummedLine.of(digits, new CRC32());
  }

  private static long readSlot(byte[] header, int index) {
    byte[] line = Arrays.copyOfRange(header, positionOf(index), positionOf(index + 1));
    return ChecksummedLine.isIntact(line, new CRC32())
        ? HexFormat.fromHexDigitsToLong(new String(line, 0, DIGITS, US_ASCII))
        : CORRUPT;
  }

  private static int positionOf(int slot) {
    return TITLE.length + slot * SLOT_BYTES;
  }
}
