package glomers.bench.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** The state of a build's sources and outputs at one moment. A missing file has no stamp. */
record BuildRecord(Map<Path, Stamp> stamps) {

  /**
   * The state of one file.
   *
   * @param statusChangedNanos the file's ctime, which a restored backup does not keep
   */
  record Stamp(long modifiedNanos, long statusChangedNanos, long checksum) {}

  /** Returns the current state of the recorded files, and of some more. */
  BuildRecord now(Collection<Path> sources, Collection<Path> outputs) {
    Map<Path, Stamp> current = new HashMap<>();
    Stream.of(stamps.keySet(), sources, outputs)
        .flatMap(Collection::stream)
        .forEach(file -> current.computeIfAbsent(file, BuildRecord::stamp));
    return new BuildRecord(current);
  }

  private static Stamp stamp(Path file) {
    try {
      return new Stamp(
          Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS),
          ((FileTime) Files.getAttribute(file, "unix:ctime")).to(TimeUnit.NANOSECONDS),
          FileUtils.checksumCRC32(file.toFile()));
    } catch (IOException | IllegalArgumentException _) {
      return null; // the file has been deleted, or is a directory
    }
  }

  /** Returns the files that have been created, changed or deleted since an earlier record. */
  List<Path> changesSince(BuildRecord earlier) {
    return Stream.concat(earlier.stamps.keySet().stream(), stamps.keySet().stream())
        .distinct()
        .filter(file -> !Objects.equals(earlier.stamps.get(file), stamps.get(file)))
        .toList();
  }

  byte[] toBytes() {
    var text = new StringBuilder();
    stamps.forEach((file, it) ->
        text.append(
            PlainText.format(
                "%d %d %d %s\n", it.modifiedNanos, it.statusChangedNanos, it.checksum, file)));
    return text.toString().getBytes(UTF_8);
  }

  /** Reads a record, which is empty if its file is missing or damaged. */
  static BuildRecord read(Path file) {
    try {
      Map<Path, Stamp> stamps = new HashMap<>();
      for (String line : Files.readAllLines(file)) {
        String[] words = line.split(" ", 4);
        stamps.put(
            Path.of(words[3]),
            new Stamp(
                Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2])));
      }
      return new BuildRecord(stamps);
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException _) {
      return new BuildRecord(Map.of());
    }
  }
}
