package glomers.core.runtime.disk;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A node's files on a real disk, with group commit. The node adds journal changes and output to a
 * batch. A writer thread takes the batch, writes and syncs the changes, and only then releases the
 * output. The node meanwhile fills the next batch, and blocks if that batch grows too large.
 */
public final class FileDisk implements Disk {

  private static final int CHUNK_BYTES = 1 << 16;
  private static final int MAX_BATCH_BYTES = 1 << 20;

  private final Path file;
  private final JournalLocation location;
  private final Consumer<byte[]> out;
  private final Consumer<Throwable> onFailure;
  private final DiskBlockFile archive;
  private final Thread writer;
  private FileChannel channel;

  /** Empty until a journal of an earlier format has been migrated. */
  private Optional<JournalHeader> header;

  // Guarded by this object's lock.
  private Batch pending = new Batch();
  private boolean isReplacing;
  private boolean isClosed;
  private boolean hasWriterEnded;

  /** A new journal that has been written but not yet synced or renamed. */
  private record Replacement(FileChannel channel, JournalHeader header) {}

  /** Changes to the journal, and the output that waits for them. */
  private static final class Batch {
    private final List<byte[]> appends = new ArrayList<>();
    private final List<byte[]> output = new ArrayList<>();
    private long bytes;

    /** Null if this batch only appends. */
    private Replacement replacement;

    /** Whether the node is blocked until this batch has been written. */
    private boolean isAwaited;

    boolean hasChanges() {
      return replacement != null || !appends.isEmpty();
    }
  }

  /**
   * Opens a journal, and creates it if necessary.
   *
   * @param out receives the node's output
   * @param onFailure receives the error if the writer thread fails
   * @param log receives diagnostic messages
   * @throws UncheckedIOException if the file cannot be written, has been emptied, or is missing
   *     although the node has an archive
   */
  public FileDisk(
      Path file, Consumer<byte[]> out, Consumer<Throwable> onFailure, Consumer<String> log) {
    this.file = file.toAbsolutePath();
    this.location = new JournalLocation(this.file, log);
    this.out = out;
    this.onFailure = onFailure;
    this.archive = new DiskBlockFile(location.archive());
    try {
      channel = location.open();
      header = JournalHeader.read(channel);
    } catch (IOException e) {
      throw cannotWrite(this.file, e);
    }
    writer = Thread.ofPlatform().daemon().name("journal").start(this::writeBatches);
  }

  static UncheckedIOException cannotWrite(Path file, IOException e) {
    String reason =
        switch (e) {
          case AccessDeniedException _ -> "permission denied";
          case FileAlreadyExistsException _ -> "its parent is not a directory";
          case FileSystemException known when known.getReason() != null -> known.getReason();
          default -> e.getMessage();
        };
    return new UncheckedIOException("cannot write " + file + ": " + reason, e);
  }

  @Override
  public String toString() {
    return file.toString();
  }

  @Override
  public InputStream read() {
    return Channels.newInputStream(channel);
  }

  @Override
  public BlockFile archive() {
    return archive;
  }

  @Override
  public OptionalLong syncedBytes() {
    return header.isPresent() ? OptionalLong.of(header.get().syncedBytes()) : OptionalLong.empty();
  }

  /**
   * Rewrites the whole file before syncing it. After a failed sync, the kernel may consider pages
   * clean that never reached the disk.
   */
  @Override
  public void recoverUpTo(long size) throws IOException {
    if (header.isEmpty()) {
      migrate(size);
      return;
    }
    long end = JournalHeader.fileSize(size);
    channel.truncate(end);
    copy(end, channel.position(0));
    channel.force(false);
    syncFolders(file);
    header.get().markAsSynced();
  }

  /** Replaces a journal of an earlier format with a copy that has a header. */
  private void migrate(long size) throws IOException {
    FileChannel copy = location.openReplacement();
    try {
      var replacement = new Replacement(copy, JournalHeader.create(copy));
      copy(size, copy);
      switchTo(replacement);
    } catch (IOException e) {
      location.discard(copy, e);
      throw e;
    }
  }

  /** Writes the first bytes of the journal's file at the target's position. */
  private void copy(long bytes, FileChannel target) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    for (long position = 0; position < bytes; position += target.write(chunk.flip())) {
      chunk.clear().limit((int) Math.min(CHUNK_BYTES, bytes - position));
      if (channel.read(chunk, position) < 0) {
        throw new EOFException("another process has truncated it");
      }
    }
  }

  @Override
  public synchronized void append(byte[] bytes) {
    awaitWriterWhile(() -> pending.bytes >= MAX_BATCH_BYTES);
    pending.appends.add(bytes);
    pending.bytes += bytes.length;
  }

  @Override
  public void replace(byte[] bytes) {
    replace(List.of(bytes).iterator());
  }

  /** Streams the new journal into a temporary file, which the writer thread syncs and renames. */
  @Override
  public void replace(Iterator<byte[]> pieces) {
    synchronized (this) {
      awaitWriterWhile(() -> isReplacing);
    }
    try {
      FileChannel temporary = location.openReplacement();
      Replacement replacement;
      try {
        replacement = new Replacement(temporary, JournalHeader.create(temporary));
        write(pieces, temporary);
      } catch (IOException | RuntimeException e) {
        location.discard(temporary, e);
        throw e;
      }
      synchronized (this) {
        pending.appends.clear();
        pending.replacement = replacement;
        isReplacing = true;
      }
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  /** Releases output once all earlier changes are durable. */
  public synchronized void outputWhenSafe(byte[] lines) {
    awaitWriterWhile(() -> pending.bytes >= MAX_BATCH_BYTES);
    pending.output.add(lines);
    pending.bytes += lines.length;
    notifyAll();
  }

  /** Applies backpressure: a slow disk or a slow reader of the output blocks the node. */
  private void awaitWriterWhile(BooleanSupplier condition) {
    try {
      while (condition.getAsBoolean() && !hasWriterEnded) {
        pending.isAwaited = true;
        notifyAll();
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (hasWriterEnded) {
      pending = new Batch(); // nothing will be written or released any more
    }
  }

  /** Waits until everything is written, or the writer thread has failed. */
  public void close() {
    synchronized (this) {
      isClosed = true;
      notifyAll();
    }
    try {
      writer.join();
      archive.close();
      channel.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  // ------------------------------------------------------------------------------- the writer

  /** Takes the pending batch as soon as something waits for it. */
  private synchronized Batch take() throws InterruptedException {
    while (pending.output.isEmpty() && !pending.isAwaited && !isClosed) {
      wait();
    }
    Batch taken = pending;
    pending = new Batch();
    notifyAll();
    return taken;
  }

  private synchronized boolean isFinished() {
    return isClosed && !pending.hasChanges() && pending.output.isEmpty();
  }

  private void writeBatches() {
    try {
      while (!isFinished()) {
        Batch batch = take();
        if (batch.hasChanges()) {
          commit(batch);
        }
        batch.output.forEach(out);
      }
    } catch (IOException e) {
      onFailure.accept(cannotWrite(file, e));
    } catch (InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    } finally {
      synchronized (this) {
        hasWriterEnded = true;
        notifyAll();
      }
    }
  }

  private void commit(Batch batch) throws IOException {
    if (batch.replacement == null) {
      archive.sync(); // the changes may refer to new blocks
      write(batch.appends.iterator(), channel);
      channel.force(false);
      header.orElseThrow().markAsSynced();
      return;
    }
    try {
      archive.sync(); // the snapshot may refer to new blocks
      write(batch.appends.iterator(), batch.replacement.channel());
      switchTo(batch.replacement);
    } catch (IOException e) {
      location.discard(batch.replacement.channel(), e);
      throw e;
    }
    synchronized (this) {
      isReplacing = false;
      notifyAll();
    }
  }

  private void switchTo(Replacement replacement) throws IOException {
    replacement.header().complete();
    location.install(replacement.channel());
    syncFolders(file);
    channel.close();
    channel = replacement.channel();
    header = Optional.of(replacement.header());
  }

  private static void write(Iterator<byte[]> pieces, FileChannel channel) throws IOException {
    OutputStream buffered = new BufferedOutputStream(Channels.newOutputStream(channel));
    while (pieces.hasNext()) {
      buffered.write(pieces.next());
    }
    buffered.flush();
  }

  /**
   * Makes a file's name durable by syncing its folder and that folder's ancestors. Any of them may
   * be new, because another node may have just created it.
   */
  static void syncFolders(Path file) throws IOException {
    for (Path folder = file.getParent();
        folder != null && Files.isWritable(folder);
        folder = folder.getParent()) {
      try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
  }
}
