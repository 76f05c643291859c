package glomers.core.runtime.disk;

import java.io.BufferedOutputStream;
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
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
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
  private static final byte[] EMPTY_LINE = {'\n'};

  private final Path file;
  private final Consumer<byte[]> out;
  private final Consumer<Throwable> onFailure;
  private final Consumer<String> log;
  private final DiskBlockFile archive;
  private final Thread writer;
  private FileChannel channel;

  // Guarded by this object's lock.
  private Batch pending = new Batch();
  private boolean isReplacing;
  private boolean isClosed;
  private boolean hasWriterEnded;

  /** Changes to the journal, and the output that waits for them. */
  private static final class Batch {
    private final List<byte[]> appends = new ArrayList<>();
    private final List<byte[]> output = new ArrayList<>();
    private long bytes;

    /** A new journal that has been written but not yet synced or renamed; null if there is none. */
    private FileChannel replacement;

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
   * @throws UncheckedIOException if the file cannot be written, or is missing although the node has
   *     an archive
   */
  public FileDisk(
      Path file, Consumer<byte[]> out, Consumer<Throwable> onFailure, Consumer<String> log) {
    this.file = file.toAbsolutePath();
    this.out = out;
    this.onFailure = onFailure;
    this.log = log;
    String name = file.getFileName().toString().replace(".journal", "");
    Path archiveFile = this.file.resolveSibling(name + ".archive");
    this.archive = new DiskBlockFile(archiveFile);
    requireJournalFor(archiveFile);
    try {
      Files.createDirectories(this.file.getParent());
      channel = open(this.file);
    } catch (IOException e) {
      throw cannotWrite(this.file, e);
    }
    writer = Thread.ofPlatform().daemon().name("journal").start(this::writeBatches);
  }

  /**
   * Refuses an archive whose journal is gone. The node would start as if it were new, and could
   * reuse offsets or vote twice in a term. A crash before the first sync also leaves an empty
   * journal, but then the temporary file is still there.
   */
  private void requireJournalFor(Path archiveFile) {
    boolean isMissing = !Files.exists(file);
    boolean isEmptied = !Files.exists(temporaryFile()) && file.toFile().length() == 0;
    if ((isMissing || isEmptied) && archiveFile.toFile().length() > 0) {
      String text =
          String.format(
              Locale.ROOT,
              "cannot use %s: it holds data, but its journal %s is %s. Restore the journal, or move"
                  + " the archive aside too if the node may start without its data",
              archiveFile,
              file.getFileName(),
              isMissing ? "missing" : "empty");
      throw new UncheckedIOException(text, new IOException(text));
    }
  }

  /** Opens and locks a file. A process that was just killed may still hold the lock. */
  private FileChannel open(Path path) throws IOException {
    FileChannel opened =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (opened.tryLock() != null) {
      return opened;
    }
    log.accept("waiting for another process to release " + path);
    try (opened) {
      opened.lock();
    }
    return open(path); // the other process may have replaced the file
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

  /**
   * Rewrites the whole file before syncing it. After a failed sync, the kernel may consider pages
   * clean that never reached the disk.
   */
  @Override
  public void recoverUpTo(long size) throws IOException {
    channel.truncate(size);
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    for (long position = 0; position < size; position += channel.write(chunk.flip(), position)) {
      chunk.clear();
      channel.read(chunk, position);
    }
    channel.force(false);
    syncFolders(file);
    markAsSynced();
    channel.force(false);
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
      Files.deleteIfExists(temporaryFile());
      FileChannel replacement = open(temporaryFile());
      try {
        write(pieces, replacement);
      } catch (IOException | RuntimeException e) {
        replacement.close();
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

  private Path temporaryFile() {
    return file.resolveSibling(file.getFileName() + ".new");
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
    archive.sync(); // the changes may refer to new blocks
    if (batch.replacement == null) {
      write(batch.appends.iterator(), channel);
      channel.force(false);
      markAsSynced();
      return;
    }
    batch.appends.add(EMPTY_LINE);
    write(batch.appends.iterator(), batch.replacement);
    batch.replacement.force(false);
    Files.move(temporaryFile(), file, StandardCopyOption.ATOMIC_MOVE);
    syncFolders(file);
    channel.close();
    channel = batch.replacement;
    synchronized (this) {
      isReplacing = false;
      notifyAll();
    }
  }

  /**
   * Appends the empty line that tells recovery not to truncate the records above it. The line needs
   * no sync of its own: it survives a killed process, and recovery keeps intact records without it.
   */
  private void markAsSynced() throws IOException {
    Channels.newOutputStream(channel).write(EMPTY_LINE);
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
