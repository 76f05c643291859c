package glomers.bench.project;

import glomers.bench.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the last successful build of a package has read and written.
 *
 * @param outputs the modification time of each output in nanoseconds. A time reveals that another
 *     build has replaced an output, without the cost of reading large executables
 */
record BuildRecord(Map<Path, Source> sources, Map<Path, Long> outputs) {

  static final BuildRecord NONE = new BuildRecord(Map.of(), Map.of());

  /**
   * The state of a source file.
   *
   * @param statusChangedNanos the file's ctime, which a restored backup does not keep
   */
  record Source(long checksum, long modifiedNanos, long statusChangedNanos) {}

  /** Returns the current state of those of the given and the recorded sources that exist. */
  Map<Path, Source> currentSources(Collection<Path> more) {
    Map<Path, Source> current = new HashMap<>();
    for (Path file : union(sources.keySet(), more)) {
      try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
        long modifiedNanos = nanos(file, "lastModifiedTime");
        long statusChangedNanos = nanos(file, "unix:ctime");
        in.transferTo(OutputStream.nullOutputStream());
        current.put(
            file, new Source(in.getChecksum().getValue(), modifiedNanos, statusChangedNanos));
      } catch (IOException _) {
        // The file has been deleted, or the compiler cannot read it either.
      }
    }
    return current;
  }

  /** Returns the current times of those of the given and the recorded outputs that exist. */
  Map<Path, Long> currentOutputs(Collection<Path> more) {
    Map<Path, Long> current = new HashMap<>();
    for (Path file : union(outputs.keySet(), more)) {
      try {
        current.put(file, nanos(file, "lastModifiedTime"));
      } catch (IOException _) {
        // The file has been deleted.
      }
    }
    return current;
  }

  /** Returns whether a tool that compares times would see that a source needs to be compiled. */
  boolean isOlderThan(Source source) {
    return outputs.values().stream().allMatch(nanos -> nanos < source.modifiedNanos());
  }

  List<Path> outputsOlderThan(long nanos) {
    return outputs.keySet().stream().filter(file -> outputs.get(file) < nanos).toList();
  }

  static Collection<Path> union(Collection<Path> some, Collection<Path> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
  }

  private static long nanos(Path file, String attribute) throws IOException {
    return ((FileTime) Files.getAttribute(file, attribute)).to(TimeUnit.NANOSECONDS);
  }

  byte[] toJson() {
    ObjectNode json = Json.object();
    ObjectNode ofSources = json.putObject("sources");
    sources.forEach((file, source) ->
        ofSources
            .putArray(file.toString())
            .add(source.checksum())
            .add(source.modifiedNanos())
            .add(source.statusChangedNanos()));
    ObjectNode ofOutputs = json.putObject("outputs");
    outputs.forEach((file, nanos) -> ofOutputs.put(file.toString(), nanos));
    return Json.bytes(json);
  }

  /** Reads a record, unless its file is missing or damaged. */
  static Optional<BuildRecord> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      var json = Json.parse(in.readAllBytes());
      var record = new BuildRecord(new HashMap<>(), new HashMap<>());
      json.required("sources")
          .forEachEntry((name, state) ->
              record.sources.put(
                  Path.of(name),
                  new Source(
                      state.path(0).asLong(), state.path(1).asLong(), state.path(2).asLong())));
      json.required("outputs")
          .forEachEntry((name, nanos) -> record.outputs.put(Path.of(name), nanos.asLong()));
      return Optional.of(record);
    } catch (IOException | JacksonException _) {
      return Optional.empty();
    }
  }
}
