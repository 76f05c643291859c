package glomers.kafka.segments;

import glomers.core.message.Fingerprint;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Maps the keys of one {@link Segment} to the pages that hold their messages.
 *
 * <p>The table has one row of ten bytes per key, sorted by the key's hash:
 *
 * <pre>
 * | hash (4 bytes) | one bit per page (4 bytes) | position of the key's last message (2 bytes) |
 * </pre>
 *
 * <p>The keys themselves are not stored. If two keys have the same hash, a poll only reads a page
 * too many. The rows are the same in memory and in the archive, so a restart has nothing to
 * rebuild.
 */
public final class KeyTable {

  /** The number of bits in a row's page set. */
  static final int MAX_PAGES = Integer.SIZE;

  private static final int PAGES_AT = Integer.BYTES;
  private static final int POSITION_AT = PAGES_AT + Integer.BYTES;
  private static final int ROW_BYTES = POSITION_AT + Short.BYTES;

  private final byte[] rows;

  private KeyTable(byte[] rows) {
    this.rows = rows;
  }

  /** Collects the messages of a segment, in any order. */
  public static final class Builder {
    private final LongStream.Builder hashesAndPositions = LongStream.builder();

    /** Adds a message by its position in the segment, which must fit into 16 bits. */
    public void add(String key, int position) {
      hashesAndPositions.add((long) hash(key) << Integer.SIZE | position);
    }

    KeyTable build(int entriesPerPage) {
      long[] sorted = hashesAndPositions.build().sorted().toArray();
      KeyTable table = new KeyTable(new byte[sorted.length * ROW_BYTES]);
      int row = -1;
      for (long each : sorted) {
        int hash = (int) (each >> Integer.SIZE);
        int position = (int) each;
        if (row < 0 || table.hashAt(row) != hash) {
          table.write(++row, 0, Integer.BYTES, hash);
        }
        table.write(
            row, PAGES_AT, Integer.BYTES, table.pagesAt(row) | 1 << position / entriesPerPage);
        table.write(row, POSITION_AT, Short.BYTES, position);
      }
      return new KeyTable(Arrays.copyOf(table.rows, (row + 1) * ROW_BYTES));
    }
  }

  /** Returns a key's hash. Archives store the result, so the function must never change. */
  static int hash(String key) {
    Fingerprint fingerprint = new Fingerprint();
    for (int i = 0; i < key.length(); i++) {
      fingerprint.add(key.charAt(i) >> Byte.SIZE);
      fingerprint.add(key.charAt(i));
    }
    return (int) (fingerprint.value() ^ fingerprint.value() >>> Integer.SIZE);
  }

  static KeyTable fromBase64(String text) {
    return new KeyTable(Base64.getDecoder().decode(text));
  }

  String toBase64() {
    return Base64.getEncoder().encodeToString(rows);
  }

  /**
   * Returns the pages that a poll must read, as one bit per page.
   *
   * @param fromByHash the offset at which the poll starts, for the hash of each of its keys
   * @param firstOffset the offset of the segment's first entry
   */
  int pagesFor(Map<Integer, Long> fromByHash, long firstOffset) {
    // Iterate over the smaller side: a poll may name one key or 100,000.
    IntStream candidates =
        fromByHash.size() < rowCount()
            ? fromByHash.keySet().stream().mapToInt(this::rowOf).filter(row -> row >= 0)
            : IntStream.range(0, rowCount());
    return candidates
        .filter(row ->
            firstOffset + lastPositionAt(row)
                >= fromByHash.getOrDefault(hashAt(row), Long.MAX_VALUE))
        .map(this::pagesAt)
        .reduce(0, (pages, more) -> pages | more);
  }

  long heapBytes() {
    return rows.length;
  }

  /** Returns the row with a hash, or -1 if there is none. */
  private int rowOf(int hash) {
    int low = 0;
    int high = rowCount() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int found = hashAt(middle);
      if (found == hash) {
        return middle;
      } else if (found < hash) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  private int rowCount() {
    return rows.length / ROW_BYTES;
  }

  private int hashAt(int row) {
    return read(row, 0, Integer.BYTES);
  }

  private int pagesAt(int row) {
    return read(row, PAGES_AT, Integer.BYTES);
  }

  private int lastPositionAt(int row) {
    return read(row, POSITION_AT, Short.BYTES);
  }

  private int read(int row, int at, int length) {
    int value = 0;
    for (int i = 0; i < length; i++) {
      value = value << Byte.SIZE | rows[row * ROW_BYTES + at + i] & 0xff;
    }
    return value;
  }

  private void write(int row, int at, int length, int value) {
    for (int i = 0; i < length; i++) {
      rows[row * ROW_BYTES + at + i] = (byte) (value >> Byte.SIZE * (length - 1 - i));
    }
  }
}
