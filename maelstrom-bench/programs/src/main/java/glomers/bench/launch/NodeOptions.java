package glomers.bench.launch;

import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.wasm.WasmProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The options of simulated nodes that are not built on {@code maelstrom-core}.
 *
 * @param memoryMegabytes the memory limit of a WebAssembly node
 * @param keepsFiles whether a node's files survive a kill
 * @param traces whether the user has asked for tracing
 */
public record NodeOptions(
    int memoryMegabytes, boolean keepsFiles, boolean traces, PreemptionPolicy preemption) {

  public static final NodeOptions DEFAULTS =
      new NodeOptions(
          WasmProgram.DEFAULT_MEMORY_MEGABYTES, false, false, PreemptionPolicy.SOMETIMES);

  public NodeOptions keepingFiles() {
    return new NodeOptions(memoryMegabytes, true, traces, preemption);
  }

  public NodeOptions tracing() {
    return new NodeOptions(memoryMegabytes, keepsFiles, true, preemption);
  }

  public NodeOptions withPreemption(PreemptionPolicy policy) {
    return new NodeOptions(memoryMegabytes, keepsFiles, traces, policy);
  }

  /** Returns the options that differ from their defaults, as command-line arguments. */
  public List<String> words() {
    List<String> words = new ArrayList<>();
    if (memoryMegabytes != DEFAULTS.memoryMegabytes) {
      words.addAll(List.of("--node-memory", "" + memoryMegabytes));
    }
    if (keepsFiles) {
      words.add("--keep-files");
    }
    if (traces) {
      words.add("--trace");
    }
    if (preemption != DEFAULTS.preemption) {
      words.addAll(List.of("--preempt", preemption.name().toLowerCase(Locale.ROOT)));
    }
    return words;
  }
}
