package glomers.bench.suite;

import static glomers.bench.flag.Flags.require;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.bench.json.Json;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunSummary;
import glomers.bench.swarm.FaultCoverage;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The outcome of one seed of a sweep, stored as one line so that the files of several shards can be
 * merged.
 *
 * @param place the seed's index within its test
 * @param seconds the elapsed real time
 * @param features the configuration that a swarm generated; empty for other sweeps
 * @param command the command that reproduces the seed
 * @param coverage for a swarm, the faults that occurred in this seed
 */
public record SeedLine(
    @JsonUnwrapped Test test,
    int place,
    @JsonUnwrapped RunSummary outcome,
    double seconds,
    List<String> features,
    String command,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<FaultCoverage> coverage) {

  /** Returns whether a search sampled the seed's configuration. */
  @JsonIgnore
  public boolean isSampled() {
    return !features.isEmpty();
  }

  /**
   * One test of a sweep.
   *
   * @param sweep identifies the sweep, because lines of different sweeps must not be merged
   * @param order the test's index within the sweep
   * @param seeds the number of seeds in all shards together; 0 if the sweep had a time budget
   *     instead
   * @param limits the limits on its metrics
   */
  public record Test(
      String sweep, @JsonProperty("test") String name, int order, int seeds, Limits limits) {}

  /** Returns the seed's verdict under its test's limits. */
  public Validity verdict() {
    return Ruling.validityUnderLimits(outcome.validity(), outcome.metrics(), test.limits());
  }

  public String write() {
    return Json.line(this);
  }

  /**
   * Parses a line.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static SeedLine read(String line) {
    JsonNode json;
    try {
      json = Json.parse(line);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(Json.flaw(e), e);
    }
    upgrade(json);
    try {
      Json.convert(json, Test.class); // parse each part to detect missing fields
      Json.convert(json, RunSummary.class);
      SeedLine seed = Json.convert(json, SeedLine.class);
      require(seed.place() >= 0, "place must be at least 0, not %d", seed.place());
      return seed;
    } catch (JacksonException e) {
      throw new IllegalArgumentException(Json.flaw(e, json), e);
    }
  }

  /**
   * Upgrades the line of an earlier release. Its searches did not wait for recovery, so a seed in
   * which a type of operation never succeeded proves nothing.
   */
  private static void upgrade(JsonNode json) {
    if (json instanceof ObjectNode line && line.path("details") instanceof ObjectNode details) {
      details.putIfAbsent("requests", Json.tree(RunSummary.Requests.NONE));
      if (details.path("models") instanceof ObjectNode models) {
        models.putIfAbsent("tested", Json.tree(true));
      }
      if (!line.path("features").isEmpty()
          && !details.path("neverSucceeded").isEmpty()
          && line.path("verdict").asString("").equals(Validity.VALID.label())) {
        line.put("verdict", Validity.UNKNOWN.label())
            .put("reason", "a type of operation never succeeded");
      }
    }
  }
}
