package glomers.bench.node.jvm;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replaces {@code System.out} and {@code System.err}, so that whatever the JDK prints for a
 * simulated Java node goes to the node's {@link JavaStreams}. That includes stack traces and log
 * records. The output of all other code passes through unchanged.
 */
final class GuestConsole extends PrintStream {

  private GuestConsole(PrintStream console, Function<JavaStreams, PrintStream> ofNode) {
    super(new Router(console, ofNode), false, console.charset());
  }

  /** Replaces both streams, unless that has already happened. */
  static synchronized void install() {
    if (!(System.out instanceof GuestConsole)) {
      System.setOut(new GuestConsole(System.out, JavaStreams::out));
    }
    if (!(System.err instanceof GuestConsole)) {
      System.setErr(new GuestConsole(System.err, JavaStreams::err));
    }
  }

  /** Leaves the stream open, because all nodes and the bench share it. */
  @Override
  public void close() {
    flush();
  }

  private static final class Router extends OutputStream {
    private final PrintStream console;
    private final Function<JavaStreams, PrintStream> ofNode;

    Router(PrintStream console, Function<JavaStreams, PrintStream> ofNode) {
      this.console = console;
      this.ofNode = ofNode;
    }

    @Override
    public void write(int next) {
      write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      Optional<JavaEnvironment> node = JavaEnvironment.current();
      if (node.isEmpty()) {
        console.write(bytes, offset, length);
        return;
      }
      JavaStreams streams = node.get().streams;
      streams.forward(ofNode.apply(streams), bytes, offset, length);
    }

    @Override
    public void flush() {
      console.flush();
    }
  }
}
