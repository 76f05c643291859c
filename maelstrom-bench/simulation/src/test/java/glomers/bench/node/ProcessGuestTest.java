package glomers.bench.node;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.RealTimeEventLoop;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.Network;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class ProcessGuestTest {

  private static final int LINES = 1_000;

  /** Speaks to people, then to the network, and then waits for what never comes. */
  private static final List<String> TALKATIVE =
      List.of(
          "/bin/sh",
          "-c",
          "echo first >&2; sleep 0.1; i=1; while [ $i -lt "
              + LINES
              + " ]; do echo \"line $i of many\" >&2; i=$((i+1)); done; echo ready; read unused");

  /** A log that takes its time with the first line, so that the others wait in the pipe. */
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
    return ProgramSource.ofProcesses(command)
        .nodes(1, List.of())
        .create(output, chance, Decisions.drawnFrom(chance));
  }

  @Test
  void what_a_process_said_before_it_was_killed_is_in_its_log() {
    var loop = new RealTimeEventLoop();
    SlowLog log = new SlowLog();
    ServerNode node = node(TALKATIVE, loop, log);
    node.start();
    loop.run(); // its word to the network is no message, and ends the run
    log.ready.countDown();

    node.stop();

    assertThat(log.lines).hasSize(LINES).endsWith("line " + (LINES - 1) + " of many");
  }

  /** The loop serves all nodes. */
  @Test
  void nobody_waits_for_what_is_done_to_a_process() {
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
