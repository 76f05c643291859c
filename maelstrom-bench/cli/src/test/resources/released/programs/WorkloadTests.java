import glomers.bench.junit.Seeds;
import glomers.bench.options.TestOptions;
import glomers.bench.workload.Workloads;
import glomers.core.message.UniqueIdsVerbs.*;
import glomers.core.node.NodeProgram;
import java.util.concurrent.atomic.AtomicLong;

/** Runs MyWorkload against a correct node and a broken one. */
void main() {
  Workloads.register("my-ids", options -> new MyWorkload(), "generate");
  Seeds seeds = Seeds.of(TestOptions.defaults("my-ids", 3), 1);
  seeds.areValid(counting(true));
  IO.println(seeds.anomalies(counting(false)));
}

NodeProgram<?, ?> counting(boolean hasPrefix) {
  return NodeProgram.of(Request.class, context -> {
    AtomicLong count = new AtomicLong();
    String prefix = hasPrefix ? context.self() + "-" : "";
    return request -> context.reply(request, new GenerateOk(prefix + count.incrementAndGet()));
  });
}
