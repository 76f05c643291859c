package glomers.core.runtime.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import glomers.core.node.Journal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The file beside a journal that lists the members of its cluster, one per line. A journal is valid
 * only for that membership: a quorum of one cluster need not overlap with a quorum of another.
 *
 * <p>If a node or one of its peers has stored data for another membership, the node exits with a
 * message, and changes no data. A journal without this file adopts the first membership that opens
 * it, and the node logs that assumption. If a protocol can change its membership safely, delete the
 * {@code .members} files before starting the new cluster.
 */
public final class MembersFile {

  private static final String IF_EDITED =
      "If you have edited the file, save it as UTF-8 with one name per line";

  private MembersFile() {}

  /**
   * Records the membership of a node that has opened its journal. The peers' files are checked too,
   * so that new nodes cannot form a quorum without the node that has the data.
   *
   * @throws UncheckedIOException if a member has stored data in the folder for another membership
   */
  public static void checkAndRecord(
      Path folder, String self, List<String> members, Consumer<String> log) {
    Path file = folder.resolve(self + ".members");
    try {
      for (String member : members) {
        if (hasData(folder, member)) {
          requireMembers(folder.resolve(member + ".members"), members);
        }
      }
      if (read(file).isEmpty() && hasData(folder, self)) {
        String advice =
            "If it does not, stop the nodes, and delete the .members files in " + folder;
        log.accept("assuming that the journal belongs to the cluster " + members + ". " + advice);
      }
      if (!read(file).equals(members)) {
        Path temporary = folder.resolve(file.getFileName() + ".new");
        Files.write(temporary, members, CREATE, TRUNCATE_EXISTING, SYNC);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw FileDisk.cannotWrite(file, e);
    }
  }

  private static boolean hasData(Path folder, String node) {
    long bytes = folder.resolve(node + ".journal").toFile().length();
    return bytes > 0 && bytes != JournalHeader.UNUSED_JOURNAL.length;
  }

  private static void requireMembers(Path file, List<String> members) throws IOException {
    List<String> recorded = read(file);
    if (!recorded.isEmpty() && !Set.copyOf(recorded).equals(Set.copyOf(names(members.stream())))) {
      String format =
          "cannot use %s: it says that the data belongs to the cluster %s, but init lists %s. The data is unchanged."
              + " Start the original nodes, or give this cluster another %s folder. "
              + IF_EDITED;
      Path path = file.toAbsolutePath();
      String text = String.format(Locale.ROOT, format, path, recorded, members, Journal.OPTION);
      throw new UncheckedIOException(text, new IOException(text));
    }
  }

  /** Returns no members for a journal of an earlier release, which did not record them. */
  private static List<String> read(Path file) throws IOException {
    try {
      return Files.exists(file) ? names(Files.readAllLines(file).stream()) : List.of();
    } catch (CharacterCodingException e) {
      String text = "cannot use " + file.toAbsolutePath() + ": it is not UTF-8 text. " + IF_EDITED;
      throw new UncheckedIOException(text, e);
    }
  }

  /** Drops what an editor may add: spaces around a name, and blank lines. */
  private static List<String> names(Stream<String> lines) {
    Stream<String> trimmed = lines.map(line -> line.replaceAll("[\\h\\p{Cf}]", " ").strip());
    return trimmed.filter(name -> !name.isEmpty()).toList();
  }
}
