package glomers.web.build;

import java.util.List;
import org.teavm.extension.spi.reflection.SimpleReflectionPolicy;

/** Tells TeaVM which classes need reflection: codecs, JSON and option records, and nodes. */
public final class Reflection extends SimpleReflectionPolicy {

  private static final List<String> RECORDS =
      List.of(
          "glomers.bench.options.",
          "glomers.bench.play.",
          "glomers.bench.network.Latency",
          "glomers.bench.network.LinkFaults",
          "glomers.bench.network.TracedMessage",
          "glomers.bench.network.Partition",
          "glomers.bench.plan.DecisionName",
          "glomers.bench.nemesis.FaultSpan",
          "glomers.bench.plan.PlannedOperation",
          "glomers.bench.client.Invocation",
          "glomers.bench.runner.Limits",
          "glomers.core.log.RaftView",
          "glomers.counter.SeqKvNode$StampedSum");

  @Override
  protected void setup() {
    selectClasses(type -> type.name().endsWith("_Codec"))
        .foundByName()
        .reflectableMethods(named("<init>")::test);
    selectClasses(type -> type.isRecord() && RECORDS.stream().anyMatch(type.name()::startsWith))
        .reflectableMembers(_ -> true);
    selectClasses(type -> type.name().matches("glomers\\.(?!bench|core|web).*Node"))
        .reflectableFields(_ -> true);
  }
}
