package glomers.core.runtime.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Creates, locks and replaces the file of a journal. The file always comes into place by a rename,
 * so no crash can leave it empty.
 *
 * @param file the journal's absolute path
 * @param log receives diagnostic messages
 */
record JournalLocation(Path file, Consumer<String> log) {

  Path archive() {
    return sibling(".archive");
  }

  private Path temporaryFile() {
    return sibling(".journal.new");
  }

  /** Exists beside every journal of format 3. */
  private Path formatMarker() {
    return sibling(".format");
  }

  private Path sibling(String extension) {
    return file.resolveSibling(file.getFileName().toString().replace(".journal", "") + extension);
  }

  /**
   * Opens and locks the journal, and creates it if necessary.
   *
   * @throws UncheckedIOException if the journal has been emptied, or is missing although the node
   *     has an archive. The node would start as if it were new, and could reuse offsets or vote
   *     twice in a term
   */
  FileChannel open() throws IOException {
    Files.createDirectories(file.getParent());
    while (true) {
      if (Files.notExists(file)) {
        requireNoArchive();
        createIf(() -> Files.notExists(file));
      }
      FileChannel journal = FileChannel.open(file, READ, WRITE);
      if (lockOrAwait(journal, file)) {
        if (journal.size() > 0) {
          FileChannel.open(formatMarker(), CREATE, WRITE).close();
          return journal;
        }
        try (journal) {
          replaceEmptyJournal();
        }
      }
    }
  }

  private void requireNoArchive() {
    if (hasArchive()) {
      throw refusal(
          "cannot use %s: it holds data, but its journal %s is missing. Restore the journal, or"
              + " move the archive aside too if the node may start without its data",
          archive(), file.getFileName());
    }
  }

  private void replaceEmptyJournal() throws IOException {
    // Another process may have replaced the file just before this one locked it.
    if (Files.size(file) == 0 && !isUnusedInEarlierFormat()) {
      throw refusal(
          "cannot use %s: it is empty. If the node has never stored anything, delete it. %s",
          file, JournalFile.REPAIR_ADVICE);
    }
    createIf(() -> file.toFile().length() == 0);
    FileDisk.syncFolders(file); // the marker must not survive without the new file
  }

  private boolean hasArchive() {
    return archive().toFile().length() > 0;
  }

  /**
   * In formats 1 and 2, a journal was empty until its first sync. A crash before that sync could
   * leave blocks in the archive, but then also left the temporary file.
   */
  private boolean isUnusedInEarlierFormat() {
    return Files.notExists(formatMarker())
        && Files.exists(sibling(".members"))
        && (!hasArchive() || Files.exists(temporaryFile()));
  }

  /** Tests the condition under a lock, because another process may have been faster. */
  private void createIf(BooleanSupplier isStillNeeded) throws IOException {
    try (FileChannel created = openTemporaryFile()) {
      if (isStillNeeded.getAsBoolean()) {
        Channels.newOutputStream(created.truncate(0)).write(JournalHeader.UNUSED_JOURNAL);
        install(created);
      }
    }
  }

  /** Opens and locks an empty temporary file. */
  FileChannel openReplacement() throws IOException {
    Files.deleteIfExists(temporaryFile());
    return openTemporaryFile();
  }

  /** Syncs the temporary file, and gives it the journal's name. */
  void install(FileChannel replacement) throws IOException {
    replacement.force(false);
    Files.move(temporaryFile(), file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Deletes and closes the temporary file after a failure, because it may have filled the disk. */
  void discard(FileChannel replacement, Exception failure) {
    try (replacement) {
      Files.deleteIfExists(temporaryFile());
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private FileChannel openTemporaryFile() throws IOException {
    FileChannel opened = FileChannel.open(temporaryFile(), CREATE, READ, WRITE);
    return lockOrAwait(opened, temporaryFile()) ? opened : openTemporaryFile();
  }

  /**
   * Locks a file, unless another process holds the lock, such as one that was just killed. In that
   * case, waits for that process and closes the file, which the process may have replaced.
   *
   * @return whether the file is still open, and locked
   */
  private boolean lockOrAwait(FileChannel opened, Path path) throws IOException {
    if (opened.tryLock() != null) {
      return true;
    }
    log.accept("waiting for another process to release " + path);
    try (opened) {
      opened.lock();
    }
    return false;
  }

  private static UncheckedIOException refusal(String format, Object... arguments) {
    String text = String.format(Locale.ROOT, format, arguments);
    return new UncheckedIOException(text, new IOException(text));
  }
}
