package glomers.core.runtime.disk;

import glomers.core.node.Archive.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The archive file of a {@link FileDisk}, created when the first block is appended. The node's
 * thread reads and writes it, and the disk's writer thread syncs it. The journal's lock protects it
 * from other processes.
 */
final class DiskBlockFile implements BlockFile {

  /** Leaves room for the requests in progress and for a snapshot of the journal. */
  private static final long RESERVED_BYTES = 128 << 20;

  private static final int SCAN_BYTES = 8 << 10;

  private static final long SPACE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Path file;
  private final AtomicBoolean needsSync = new AtomicBoolean();
  private volatile FileChannel channel;
  private boolean isNameSynced;
  private boolean isNearlyFull;
  private long nextSpaceCheckNanos = System.nanoTime();

  DiskBlockFile(Path file) {
    this.file = file;
  }

  private FileChannel channel() throws IOException {
    if (channel == null) {
      channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }
    return channel;
  }

  @Override
  public long append(byte[] block) {
    try {
      long position = channel().size();
      ByteBuffer buffer = ByteBuffer.wrap(block);
      while (buffer.hasRemaining()) {
        channel.write(buffer, position + buffer.position());
      }
      needsSync.set(true);
      return position;
    } catch (IOException e) {
      throw FileDisk.cannotWrite(file, e);
    }
  }

  @Override
  public byte[] read(long position, int length) {
    try {
      ByteBuffer buffer = ByteBuffer.allocate(length);
      while (buffer.hasRemaining()) {
        if (channel().read(buffer, position + buffer.position()) < 0) {
          return Arrays.copyOf(buffer.array(), buffer.position());
        }
      }
      return buffer.array();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** Scans backwards for the line feed that ends the preceding block. */
  @Override
  public Optional<Address> blockBefore(long position) {
    long end = Math.min(position, file.toFile().length());
    if (end == 0) {
      return Optional.empty();
    }
    long start = end - 1;
    while (start > 0) {
      int length = (int) Math.min(SCAN_BYTES, start);
      byte[] bytes = read(start - length, length);
      for (int i = length - 1; i >= 0; i--, start--) {
        if (bytes[i] == '\n') {
          return Optional.of(new Address(start, Math.toIntExact(end - start)));
        }
      }
    }
    return Optional.of(new Address(0, Math.toIntExact(end)));
  }

  @Override
  public void truncate(long position) {
    try {
      long size = Files.exists(file) ? Files.size(file) : 0;
      if (size < position) {
        String text = "cannot use %s: it has %d bytes, but the journal refers to %d";
        text = String.format(Locale.ROOT, text, file, size, position);
        throw new UncheckedIOException(text, new IOException(text));
      }
      if (size > position) {
        channel().truncate(position);
      }
    } catch (IOException e) {
      throw FileDisk.cannotWrite(file, e);
    }
  }

  @Override
  public long heapBytes() {
    return 0;
  }

  @Override
  public boolean isNearlyFull() {
    if (System.nanoTime() - nextSpaceCheckNanos >= 0) {
      isNearlyFull = file.getParent().toFile().getUsableSpace() < RESERVED_BYTES;
      nextSpaceCheckNanos = System.nanoTime() + SPACE_CHECK_NANOS;
    }
    return isNearlyFull;
  }

  /** Makes every block appended so far durable. */
  void sync() throws IOException {
    if (needsSync.getAndSet(false)) {
      channel.force(false);
      if (!isNameSynced) {
        FileDisk.syncFolders(file);
        isNameSynced = true;
      }
    }
  }

  void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
