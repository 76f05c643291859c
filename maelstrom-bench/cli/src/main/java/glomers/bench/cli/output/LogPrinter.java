package glomers.bench.cli.output;

import glomers.bench.cli.options.TestFlags;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.log.LogSink;
import glomers.bench.run.RunObserver;
import glomers.bench.terminal.Terminal;
import java.nio.charset.StandardCharsets;

/**
 * Prints the logs and messages that the {@code --log-*} options ask for.
 *
 * @param prefix distinguishes this run's output from that of concurrent runs
 */
public record LogPrinter(Terminal terminal, TestFlags flags, String prefix) implements RunObserver {

  @Override
  public LogSink openLog(String node) {
    return flags.logStderr
        ? line -> terminal.printVerbatim(prefix + node + ": " + line)
        : LogSink.NONE;
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    boolean isSent = fate == Fate.PENDING;
    if (isSent ? flags.logNetSend : fate == Fate.DELIVERED && flags.logNetRecv) {
      String json = new String(packet.json(), StandardCharsets.UTF_8);
      terminal.printVerbatim(prefix + (isSent ? "send " : "recv ") + json);
    }
  }
}
