package glomers.bench.workload;

import glomers.bench.checker.Checker;
import glomers.bench.checker.EchoChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.history.Deaths;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Challenge 1: a node echoes each request. */
final class EchoWorkload implements Workload {

  private static final int NUMBERS = 128;

  private final Padding padding;

  EchoWorkload(TestOptions options) {
    this.padding = new Padding(options.data().valueBytes());
  }

  @Override
  public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
    return new Invocation("echo", Json.text("Please echo " + random.nextInt(NUMBERS)));
  }

  @Override
  public Map<String, ValueShape> inputs() {
    return Map.of("echo", ValueShape.NOT_NULL);
  }

  @Override
  public void invoke(Invocation invocation, Attempt attempt) {
    attempt.call(
        Json.request("echo").set("echo", padding.padded(invocation.input())),
        Map.of("echo", ValueShape.ANY),
        reply -> attempt.ok(padding.plain(reply.get("echo"))));
  }

  @Override
  public List<Invocation> recoveryProbes(long unused) {
    return List.of(new Invocation("echo", Json.text("Please echo " + unused % NUMBERS)));
  }

  @Override
  public Checker checker(Deaths excuses) {
    return new EchoChecker();
  }
}
