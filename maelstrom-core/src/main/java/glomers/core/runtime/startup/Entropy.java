package glomers.core.runtime.startup;

import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.security.SecureRandom;

/**
 * Reads random bits from the operating system. {@link SecureRandom} uses the same source, but first
 * loads every security provider, which takes longer than the rest of handling {@code init}.
 */
public final class Entropy {

  private static final String SOURCE = "/dev/urandom";

  private Entropy() {}

  /** Returns 64 unpredictable bits. */
  public static long nextLong() {
    try (var source = new DataInputStream(new FileInputStream(SOURCE))) {
      return source.readLong();
    } catch (IOException e) {
      return new SecureRandom().nextLong(); // this system has no /dev/urandom
    }
  }
}
