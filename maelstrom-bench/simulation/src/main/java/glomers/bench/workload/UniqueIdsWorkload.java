package glomers.bench.workload;

import glomers.bench.checker.Checker;
import glomers.bench.checker.UniqueIdsChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.history.Deaths;
import glomers.bench.json.Json;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Challenge 2: all generated IDs must be unique. */
final class UniqueIdsWorkload implements Workload {

  @Override
  public boolean keepsClients() {
    return true;
  }

  @Override
  public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
    return new Invocation("generate", Json.nothing());
  }

  @Override
  public Map<String, ValueShape> inputs() {
    return Map.of("generate", ValueShape.ANY);
  }

  @Override
  public void invoke(Invocation invocation, Attempt attempt) {
    attempt.call(
        Json.request("generate"),
        Map.of("id", ValueShape.ANY),
        reply -> attempt.ok(reply.get("id")));
  }

  @Override
  public List<Invocation> recoveryProbes(long unused) {
    return List.of(new Invocation("generate", Json.nothing()));
  }

  @Override
  public Checker checker(Deaths excuses) {
    return new UniqueIdsChecker();
  }
}
