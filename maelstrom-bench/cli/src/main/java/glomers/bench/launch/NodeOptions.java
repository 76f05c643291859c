package glomers.bench.launch;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import glomers.bench.wasm.WasmProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The options of simulated nodes that are not built on maelstrom-core. */
public final class NodeOptions {

  @Option(names = "--node-memory", paramLabel = "MB")
  public int memoryMegabytes = WasmProgram.DEFAULT_MEMORY_MEGABYTES;

  @Option(names = "--keep-files")
  public boolean keepFiles;

  @Option(names = "--trace")
  public boolean trace;

  @Option(names = "--preempt", paramLabel = "WHEN")
  public PreemptionPolicy preemption = PreemptionPolicy.SOMETIMES;

  /** Returns the options that differ from their defaults, as command-line arguments. */
  public List<String> words() {
    List<String> words = new ArrayList<>();
    if (memoryMegabytes != WasmProgram.DEFAULT_MEMORY_MEGABYTES) {
      words.addAll(List.of("--node-memory", "" + memoryMegabytes));
    }
    if (keepFiles) {
      words.add("--keep-files");
    }
    if (trace) {
      words.add("--trace");
    }
    if (preemption != PreemptionPolicy.SOMETIMES) {
      words.addAll(List.of("--preempt", preemption.name().toLowerCase(Locale.ROOT)));
    }
    return words;
  }

  /**
   * Returns the command that replays a plan. The command includes the node options, because a plan
   * does not record them.
   */
  public String replayCommand(String subcommand, Path bin, String plan) {
    List<String> words =
        new ArrayList<>(List.of(subcommand, "--bin", bin.toString(), "--plan", plan));
    words.addAll(words());
    return CommandText.of(words);
  }

  /** Returns a node's memory limit, or throws a {@link UsageException} if it is out of range. */
  public int memoryMegabytes() {
    int max = WasmProgram.MAX_MEMORY_MEGABYTES;
    require(
        memoryMegabytes >= 1 && memoryMegabytes <= max,
        "--node-memory must be from 1 to %d MB.",
        max);
    return memoryMegabytes;
  }
}
