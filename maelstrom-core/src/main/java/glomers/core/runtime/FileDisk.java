package glomers.core.runtime;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.function.Consumer;

/**
 * A file of the system, and the way out for the node's output, which waits for the file. A thread
 * takes all that has gathered, writes it, syncs it once, and then lets the output go. Meanwhile the
 * next gathers, and the node goes on.
 */
final class FileDisk implements Disk {

  private static final int CHUNK_BYTES = 1 << 16;
  private static final byte[] EMPTY_LINE = {'\n'};

  private final Path file;
  private final Consumer<byte[]> out;
  private final Consumer<Throwable> onFailure;
  private final Consumer<String> log;
  private final Thread writer;
  private FileChannel channel;

  private Batch gathered = new Batch();
  private boolean isClosed;

  /** Whether the file does, or will when a new one is in its place. */
  private boolean endsWithEmptyLine;

  /** Changes to the file, and the output that waits for them. */
  private static final class Batch {
    private final ByteArrayOutputStream changes = new ByteArrayOutputStream();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private boolean replacesFile;
  }

  /**
   * Opens a file, which need not be there.
   *
   * @param out where the output goes
   * @param onFailure told why if nothing can be written any more
   * @param log takes a line for people
   * @throws UncheckedIOException if the file cannot be written
   */
  FileDisk(Path file, Consumer<byte[]> out, Consumer<Throwable> onFailure, Consumer<String> log) {
    this.file = file.toAbsolutePath();
    this.out = out;
    this.onFailure = onFailure;
    this.log = log;
    try {
      Files.createDirectories(this.file.getParent());
      channel = open(this.file);
    } catch (IOException e) {
      throw cannotWrite(e);
    }
    writer = Thread.ofPlatform().daemon().name("journal").start(this::write);
  }

  /** Opens a file for this process alone. One that was killed may take a while to let it go. */
  private FileChannel open(Path path) throws IOException {
    FileChannel opened =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (opened.tryLock() != null) {
      return opened;
    }
    log.accept("waiting for another process, which uses " + path);
    try (opened) {
      opened.lock();
    }
    return open(path); // by now it may be another file
  }

  private UncheckedIOException cannotWrite(IOException e) {
    String reason =
        switch (e) {
          case AccessDeniedException _ -> "permission denied";
          case FileAlreadyExistsException _ -> "its folder is a file";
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

  /**
   * The last writer may have been killed before the sync, or the sync may have failed. Then the
   * system may take for safe what never reached the disk, so all is written again.
   */
  @Override
  public void recoverUpTo(long size) throws IOException {
    channel.truncate(size);
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    for (long place = 0; place < size; place += channel.write(chunk.flip(), place)) {
      chunk.clear();
      channel.read(chunk, place);
    }
    channel.force(false);
    syncFolders();
    append(EMPTY_LINE, channel);
    endsWithEmptyLine = true;
  }

  @Override
  public synchronized void append(byte[] bytes) {
    if (gathered.changes.size() == 0) {
      if (!endsWithEmptyLine) {
        gathered.changes.writeBytes(EMPTY_LINE);
      }
      endsWithEmptyLine = false;
    }
    gathered.changes.writeBytes(bytes);
  }

  @Override
  public synchronized void replace(byte[] bytes) {
    gathered.changes.reset();
    gathered.changes.writeBytes(bytes);
    gathered.replacesFile = true;
    endsWithEmptyLine = true;
  }

  /** Lets output go when all changes so far are safe. */
  synchronized void outputWhenSafe(byte[] lines) {
    gathered.output.writeBytes(lines);
    notifyAll();
  }

  /** Waits until all is written, or nothing can be written any more. */
  void close() {
    synchronized (this) {
      isClosed = true;
      notifyAll();
    }
    try {
      writer.join();
      channel.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw cannotWrite(e);
    }
  }

  // ------------------------------------------------------------------------------- the thread

  /** Waits for output, since without it nobody waits for the changes. */
  private synchronized Batch take() throws InterruptedException {
    while (gathered.output.size() == 0 && !isClosed) {
      wait();
    }
    Batch taken = gathered;
    gathered = new Batch();
    return taken;
  }

  private void write() {
    try {
      for (Batch next = take(); next.output.size() + next.changes.size() > 0; next = take()) {
        if (next.replacesFile) {
          replaceFile(next.changes);
        } else if (next.changes.size() > 0) {
          append(next.changes.toByteArray(), channel);
        }
        out.accept(next.output.toByteArray());
      }
    } catch (IOException e) {
      onFailure.accept(cannotWrite(e));
    } catch (InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  private static void append(byte[] bytes, FileChannel channel) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
    channel.force(false);
  }

  /** The new file gets the old one's name when it is safe, and the name is safe when this ends. */
  private void replaceFile(ByteArrayOutputStream bytes) throws IOException {
    Path beside = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(beside);
    FileChannel replacement = open(beside);
    bytes.writeBytes(EMPTY_LINE);
    append(bytes.toByteArray(), replacement);
    Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
    syncFolders();
    channel.close();
    channel = replacement;
  }

  /**
   * A name is safe when its folder is synced, and so is that folder's own name in its parent. Any
   * of them may be new: another node may have made it just now.
   */
  private void syncFolders() throws IOException {
    for (Path folder = file.getParent();
        folder != null && Files.isWritable(folder);
        folder = folder.getParent()) {
      try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
  }
}
