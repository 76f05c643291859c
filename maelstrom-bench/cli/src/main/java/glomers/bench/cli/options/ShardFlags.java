package glomers.bench.cli.options;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.runner.Shard;
import glomers.bench.terminal.UsageException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that split a sweep over machines, and write its results to a file. */
public final class ShardFlags {

  @Option(names = "--shard", paramLabel = "K/N")
  String shard;

  @Option(names = "--results", paramLabel = "FILE")
  Path results;

  public boolean areGiven() {
    return shard != null || results != null;
  }

  public Optional<Path> results() {
    return Optional.ofNullable(results);
  }

  /**
   * Returns the part of the sweep to perform.
   *
   * @param isSeedFixed whether all shards start at the same seed
   */
  public Shard shard(boolean isSeedFixed) {
    require(
        isSeedFixed || shard == null,
        "--shard needs --seed, so that all shards use the same range of seeds.");
    try {
      return shard == null ? Shard.WHOLE : Shard.parse(shard);
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          "--shard must be K/N, for example 3/20 for the third of twenty shards; %s.",
          e.getMessage());
    }
  }
}
