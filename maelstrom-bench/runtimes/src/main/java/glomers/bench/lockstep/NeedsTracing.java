package glomers.bench.lockstep;

import java.io.IOException;

/**
 * A prelude cannot control a program, but tracing may. The message completes a sentence whose
 * subject is the program.
 */
public final class NeedsTracing extends IOException {
  private static final long serialVersionUID = 1L;

  NeedsTracing(String reason) {
    super(reason);
  }
}
