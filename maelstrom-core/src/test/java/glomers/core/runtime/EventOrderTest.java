package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.EchoVerbs.Request;
import glomers.core.node.NodeProgram;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class EventOrderTest {

  private static final String LINE = "{'src':'c1','dest':'n0','body':{%s}}\n";

  private final Semaphore started = new Semaphore(0);
  private final Semaphore allQueued = new Semaphore(0);

  /** Delivers each line in a separate read. All but the first arrive while the node is starting. */
  private final class SpacedLines extends InputStream {
    private final Queue<String> bodies =
        new ArrayDeque<>(
            List.of(
                "'type':'init','node_id':'n0','node_ids':['n0']",
                "'type':'echo','echo':1",
                "'type':'echo','echo':2",
                "'type':'echo','echo':3"));

    @Override
    public int read(byte[] buffer, int offset, int length) {
      if (bodies.size() == 3) {
        started.acquireUninterruptibly();
      } else if (bodies.isEmpty()) {
        allQueued.release();
        return -1;
      }
      byte[] line =
          LINE.formatted(bodies.remove()).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      System.arraycopy(line, 0, buffer, offset, line.length);
      return line.length;
    }

    @Override
    public int read() {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void input_that_is_already_queued_is_handled_before_a_timer_that_is_due() {
    List<String> events = new ArrayList<>();
    NodeProgram<?, ?> program =
        NodeProgram.of(
            Request.class,
            context -> {
              started.release();
              allQueued.acquireUninterruptibly();
              allQueued.release();
              return request -> {
                events.add("request");
                context.after(Duration.ZERO, () -> events.add("timer"));
              };
            });
    var err = new PrintStream(OutputStream.nullOutputStream());
    new StdioRuntime(program, List.of(), new SpacedLines(), OutputStream.nullOutputStream(), err)
        .run();

    assertThat(events).containsExactly("request", "request", "request", "timer", "timer", "timer");
  }
}
