package glomers.core.runtime;

import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.security.SecureRandom;

/**
 * Unpredictable numbers, from where the system keeps them. {@link SecureRandom} reads the same
 * place, but looks through all security providers first, which takes a starting process longer than
 * all of its own work for {@code init}.
 */
final class Entropy {

  private static final String SOURCE = "/dev/urandom";

  private Entropy() {}

  /** 64 unpredictable bits. */
  static long nextLong() {
    try (var source = new DataInputStream(new FileInputStream(SOURCE))) {
      return source.readLong();
    } catch (IOException e) {
      return new SecureRandom().nextLong(); // a system without that file
    }
  }
}
