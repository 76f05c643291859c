package glomers.txn.deltas;

import glomers.core.gossip.VersionVector;
import glomers.txn.registers.RegisterMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * The replicated state: a map of last-writer-wins registers, and a version vector. The vector's
 * entry for a writer is a time. For every write by that writer up to that time, the map holds that
 * version or one that supersedes it.
 */
final class Registers {

  private final RegisterMap<Version> current = new RegisterMap<>(Version::value);

  /** Each writer's current versions by key, oldest first, so that a delta needs no full scan. */
  private final TreeMap<String, SequencedMap<JsonNode, Version>> byWriter = new TreeMap<>();

  private final VersionVector known = new VersionVector();

  /** A hybrid logical clock: at least the time of every version that this node has seen. */
  private long clock;

  JsonNode read(JsonNode key) {
    return current.read(key);
  }

  /** Installs a local transaction's writes under one new timestamp, and returns their versions. */
  List<Version> commit(String writer, long wallClockMillis, Map<JsonNode, JsonNode> writes) {
    clock = Math.max(clock + 1, wallClockMillis);
    List<Version> versions = new ArrayList<>();
    writes.forEach((key, value) -> versions.add(new Version(key, value, clock, writer)));
    versions.forEach(this::install);
    known.raise(writer, clock);
    return versions;
  }

  /** Returns the versions that a replica with the given vector is missing. */
  Delta deltaSince(VersionVector other) {
    List<Version> missing = new ArrayList<>();
    byWriter.forEach((writer, versions) ->
        missing.addAll(
            versions.sequencedValues().reversed().stream()
                .takeWhile(version -> version.time() > other.get(writer))
                .toList()
                .reversed()));
    return new Delta(missing, known());
  }

  /** Merges a delta, and returns the part of it that changed a register. */
  Delta merge(Delta delta) {
    List<Version> installed = new ArrayList<>();
    for (Version version : delta.versions()) {
      clock = Math.max(clock, version.time());
      if (current.get(version.key()).map(version::supersedes).orElse(true)) {
        install(version);
        installed.add(version);
      }
    }
    known.merge(delta.known());
    return new Delta(installed, delta.known());
  }

  private void install(Version version) {
    JsonNode key = version.key();
    Optional<Version> previous = current.get(key);
    previous.ifPresent(old -> byWriter.get(old.writer()).remove(key));
    var versions = byWriter.computeIfAbsent(version.writer(), _ -> new LinkedHashMap<>());
    // Share one copy of the writer's name and of the key: each message brings its own.
    String writer = byWriter.ceilingKey(version.writer());
    JsonNode sharedKey = previous.map(Version::key).orElse(key);
    Version shared = new Version(sharedKey, version.value(), version.time(), writer);
    versions.put(sharedKey, shared);
    current.put(sharedKey, shared);
  }

  /** Returns a copy of the version vector. */
  VersionVector known() {
    return known.copy();
  }

  RegisterMap<Version> current() {
    return current;
  }
}
