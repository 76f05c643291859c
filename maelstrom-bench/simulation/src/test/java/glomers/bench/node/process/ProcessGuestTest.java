package glomers.bench.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.RealTimeEventLoop;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.Network;
import glomers.bench.node.NodeOutput;
import glomers.bench.node.ServerNode;
import glomers.bench.node.log.LogSink;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
final class ProcessGuestTest {

  private static final int LINES = 1_000;

  /** A script that writes many lines to STDERR and one to STDOUT, and then blocks on STDIN. */
  private static final List<String> TALKATIVE =
      List.of(
          "/bin/sh",
          "-c",
          "echo first >&2; sleep 0.1; i=1; while [ $i -lt "
              + LINES
              + " ]; do echo \"line $i of many\" >&2; i=$((i+1)); done; echo ready; read unused");

  /** A log that blocks on the first line, so that the other lines stay in the pipe. */
  private static final class SlowLog implements LogSink {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final CountDownLatch ready = new CountDownLatch(1);

    @Override
    public void line(String line) {
      if (lines.isEmpty()) {
        try {
          ready.await();
          Thread.sleep(100);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      lines.add(line);
    }
  }

  private static ServerNode node(List<String> command, RealTimeEventLoop loop, LogSink log) {
    var network =
        new Network(
            loop,
            List.of("n0"),
            Latency.NONE,
            LinkFaults.NONE,
            false,
            Decisions.drawnFrom(new Chance(1)));
    var output = new NodeOutput("n0", loop, network, log, (isCrash, sentence) -> loop.stop());
    Chance chance = new Chance(1);
    return ProcessProgram.of(Path.of(command.getFirst()), command)
        .nodes(1, List.of())
        .create(output, chance, Decisions.drawnFrom(chance));
  }

  @Test
  void stderr_written_before_a_kill_reaches_the_log() {
    var loop = new RealTimeEventLoop();
    SlowLog log = new SlowLog();
    ServerNode node = node(TALKATIVE, loop, log);
    node.start();
    loop.run(); // ends when the invalid STDOUT line fails the run
    log.ready.countDown();

    node.stop();

    assertThat(log.lines).hasSize(LINES).endsWith("line " + (LINES - 1) + " of many");
  }

  /** All nodes share the event loop, so it must never block. */
  @Test
  void starting_pausing_and_killing_a_process_never_blocks_the_caller() {
    ServerNode node = node(TALKATIVE, new RealTimeEventLoop(), LogSink.NONE);
    long waits = waitsOfThisThread();
    for (int i = 0; i < 5; i++) {
      node.start();
      node.pause();
      node.resume();
      node.kill();
    }
    assertThat(waitsOfThisThread()).isEqualTo(waits);
    node.stop();
  }

  private static long waitsOfThisThread() {
    return ManagementFactory.getThreadMXBean()
        .getThreadInfo(Thread.currentThread().threadId())
        .getWaitedCount();
  }
}
