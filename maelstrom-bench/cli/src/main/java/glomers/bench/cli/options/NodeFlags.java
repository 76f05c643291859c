package glomers.bench.cli.options;

import glomers.bench.launch.NodeOptions;
import glomers.bench.linux.PreemptionPolicy;
import picocli.CommandLine.Option;

/** Parses the {@link NodeOptions}. */
public final class NodeFlags {

  @Option(names = "--node-memory", paramLabel = "MB")
  int memoryMegabytes = NodeOptions.DEFAULTS.memoryMegabytes();

  @Option(names = "--keep-files")
  boolean keepFiles;

  @Option(names = "--trace")
  boolean trace;

  @Option(names = "--preempt", paramLabel = "WHEN")
  PreemptionPolicy preemption = NodeOptions.DEFAULTS.preemption();

  public NodeOptions options() {
    return new NodeOptions(memoryMegabytes, keepFiles, trace, preemption);
  }
}
