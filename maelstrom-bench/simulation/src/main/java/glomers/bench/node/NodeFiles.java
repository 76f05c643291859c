package glomers.bench.node;

import glomers.bench.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The files of a simulated process, in a folder that is created on first use. By default a kill
 * deletes them. If they are kept, a kill loses only unsynced data: a prefix of each file's unsynced
 * changes survives, or all of them. Changes to directory entries are durable at once.
 */
public final class NodeFiles {

  private static final AtomicInteger COUNT = new AtomicInteger();

  private final Path folder;
  private final boolean areKept;

  /** The durable contents of each file, by inode, because files can be renamed. */
  private final Map<Long, byte[]> safe = new HashMap<>();

  /** The path of each inode at its last sync, cached to avoid searching the folder. */
  private final Map<Long, Path> syncedPaths = new HashMap<>();

  /**
   * Creates an empty set of files.
   *
   * @param parent the folder in which to create the node's folder
   * @param areKept whether synced data survives a kill
   */
  public NodeFiles(Path parent, boolean areKept) {
    this.folder = parent.resolve("node-" + COUNT.incrementAndGet());
    this.areKept = areKept;
  }

  public Path folder() {
    return folder;
  }

  public boolean areKept() {
    return areKept;
  }

  /** Records that a file's present contents are durable. */
  public void synced(long inode) {
    try {
      if (!hasInode(syncedPaths.get(inode), inode)) {
        syncedPaths.put(
            inode, all().stream().filter(file -> hasInode(file, inode)).findFirst().orElse(null));
      }
      if (syncedPaths.get(inode) instanceof Path file) {
        safe.put(inode, Files.readAllBytes(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean hasInode(Path file, long inode) {
    return file != null && isPlainFile(file) && inode(file) == inode;
  }

  /** Records that the present contents of all files are durable. */
  public void syncedAll() {
    try {
      for (Path file : all()) {
        if (isPlainFile(file)) {
          safe.put(inode(file), Files.readAllBytes(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Forgets the synced contents of deleted files, because a new file may reuse the inode. */
  public void forgetDeleted() {
    try {
      if (!safe.isEmpty()) {
        safe.keySet()
            .retainAll(
                all().stream().filter(NodeFiles::isPlainFile).map(NodeFiles::inode).toList());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Excludes symbolic links, which may point to files of the host that a simulated kill must not
   * change.
   */
  private static boolean isPlainFile(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns a file's inode number, which survives renaming. */
  public static long inode(Path file) {
    try {
      return (long) Files.getAttribute(file, "unix:ino");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns all files and folders, each folder before its contents. */
  private List<Path> all() throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.sorted().toList();
    }
  }

  /**
   * Simulates the effect of a kill on the files. The simulated disk decides which unsynced data
   * survives, and the surviving data becomes durable.
   */
  public void killed(Guest.World world) {
    try {
      List<Path> files = all().stream().filter(NodeFiles::isPlainFile).toList();
      for (Path file : files) {
        Path path = folder.relativize(file);
        if (!Caches.contain(path)) {
          world.output().wrote(path.toString(), file.getFileName().toString());
        }
      }
      if (areKept) {
        for (int number = 0; number < files.size(); number++) {
          lose(files.get(number), number, world.disk());
        }
      } else {
        FileTree.delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void lose(Path file, int number, SimulatedDisk disk) throws IOException {
    byte[] before = safe.getOrDefault(inode(file), new byte[0]);
    byte[] after = Files.readAllBytes(file);
    int same = Arrays.mismatch(before, after);
    if (same >= 0) {
      int changed = Math.max(before.length, after.length) - same;
      int left = disk.left(number, changed, "/" + folder.relativize(file));
      if (left < changed) {
        int size = Math.min(after.length, same + left);
        after = Arrays.copyOf(after, Math.max(size, before.length));
        if (size < before.length) { // the old bytes remain where the overwrite was lost
          System.arraycopy(before, size, after, size, before.length - size);
        }
        Files.write(file, after);
      }
    }
    safe.put(inode(file), after);
  }
}
