package glomers.bench.suite;

import static glomers.bench.flag.Flags.require;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.bench.json.Json;
import glomers.bench.search.SeedOutcome;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * What one seed of a sweep came to, as a line of a file that can be put together with those of
 * other shards.
 *
 * @param place where the seed stands among the test's seeds, from 0 on
 * @param seconds how long it took, in real time
 * @param features what a swarm drew for it; nothing if it is of no swarm
 * @param command what repeats it
 */
public record SeedLine(
    @JsonUnwrapped Test test,
    int place,
    @JsonUnwrapped SeedOutcome outcome,
    double seconds,
    List<String> features,
    String command) {

  /**
   * One test of a sweep.
   *
   * @param sweep which sweep it belongs to: lines of two sweeps cannot be put together
   * @param order where it stands among the sweep's tests, from 0 on
   * @param seeds how many seeds it has in all shards together; 0 if that was a matter of time
   * @param limits what its figures are held against
   */
  public record Test(
      String sweep, @JsonProperty("test") String name, int order, int seeds, Limits limits) {}

  /** Whether it is valid and keeps its limits; a swarm's seed has to be repeatable, too. */
  @JsonIgnore
  public boolean isGood() {
    return features.isEmpty()
        ? outcome.isValid() && test.limits().areKept(outcome.figures())
        : outcome.findings().isEmpty();
  }

  public String write() {
    return Json.line(this);
  }

  /**
   * Reads what was written.
   *
   * @throws IllegalArgumentException if it is something else
   */
  public static SeedLine read(String line) {
    JsonNode json;
    try {
      json = Json.parse(line);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(Json.flaw(e), e);
    }
    try {
      Json.convert(json, Test.class); // the whole says nothing of what its parts lack
      Json.convert(json, SeedOutcome.class);
      SeedLine seed = Json.convert(json, SeedLine.class);
      require(seed.place() >= 0, "place must not be %d", seed.place());
      return seed;
    } catch (JacksonException e) {
      throw new IllegalArgumentException(Json.flaw(e, json), e);
    }
  }
}
