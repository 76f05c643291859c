package glomers.bench.node.jvm;

import java.security.SecureRandom;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * The replacements for the JDK's random sources in {@link InterceptedCalls}. They derive their
 * numbers from the run's seed. Only a node's rewritten code calls them.
 */
public final class GuestRandom {
  private GuestRandom() {}

  public static Random generator() {
    return GuestSystem.environment().random();
  }

  public static long seed() {
    return generator().nextLong();
  }

  public static double random() {
    return generator().nextDouble();
  }

  /** Sets the bits of version 4 and of the standard variant (RFC 9562, section 5.4). */
  public static UUID randomUUID() {
    return new UUID(seed() & ~0xf000L | 0x4000L, seed() >>> 2 | Long.MIN_VALUE);
  }

  public static RandomGenerator getDefault() {
    return create(RandomGeneratorFactory.getDefault());
  }

  public static RandomGenerator of(String algorithm) {
    return create(RandomGeneratorFactory.of(algorithm));
  }

  public static RandomGenerator create(RandomGeneratorFactory<?> factory) {
    return factory.isStochastic() ? factory.create() : factory.create(seed());
  }

  /**
   * Returns the generator to use in place of one that takes no seed. SHA1PRNG is kept, because a
   * program can seed it and rely on its sequence.
   */
  public static RandomGenerator seeded(RandomGenerator original) {
    boolean takesNoSeed =
        original instanceof ThreadLocalRandom
            || original instanceof SecureRandom secure && !secure.getAlgorithm().equals("SHA1PRNG");
    return takesNoSeed ? generator() : original;
  }
}
