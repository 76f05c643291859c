package glomers.bench.cli.options;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.runner.Limits;
import java.util.OptionalDouble;
import picocli.CommandLine.Option;

/** The options that set performance limits. */
public final class LimitFlags {

  @Option(names = "--messages-per-operation", paramLabel = "N")
  Double messagesPerOperation;

  @Option(names = "--median-millis", paramLabel = "MS")
  Double medianMillis;

  @Option(names = "--max-millis", paramLabel = "MS")
  Double maxMillis;

  public Limits limits() {
    return new Limits(optional(messagesPerOperation), optional(medianMillis), optional(maxMillis));
  }

  private static OptionalDouble optional(Double value) {
    require(value == null || Double.isFinite(value), "A limit must be a finite number.");
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }
}
