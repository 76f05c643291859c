package glomers.bench.node;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;

/**
 * Replaces {@code System.out} and {@code System.err}, so that whatever a simulated Java node prints
 * goes to its log, as it does in a process. That includes stack traces and the output of logging
 * libraries. The output of all other code passes through unchanged.
 */
final class GuestConsole extends PrintStream {

  private GuestConsole(PrintStream console) {
    super(new Router(console), false, console.charset());
  }

  /** Replaces both streams, unless that has already happened. */
  static synchronized void install() {
    if (!(System.out instanceof GuestConsole)) {
      System.setOut(new GuestConsole(System.out));
    }
    if (!(System.err instanceof GuestConsole)) {
      System.setErr(new GuestConsole(System.err));
    }
  }

  /** Leaves the stream open, because all nodes and the bench share it. */
  @Override
  public void close() {
    flush();
  }

  private static final class Router extends OutputStream {
    private final PrintStream console;

    Router(PrintStream console) {
      this.console = console;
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
      for (int i = offset; i < offset + length; i++) {
        node.get().print(bytes[i]);
      }
    }

    @Override
    public void flush() {
      console.flush();
    }
  }
}
