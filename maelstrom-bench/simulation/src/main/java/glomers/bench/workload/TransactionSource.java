package glomers.bench.workload;

import glomers.bench.options.TestOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Generates reads and writes like Elle's generators. Each key in the pool is twice as likely as the
 * previous one, and reads and writes are equally likely. The values written to a key are 1, 2, 3
 * and so on. A key that reaches its write limit is replaced by a new key.
 */
final class TransactionSource {

  private static final int DEFAULT_KEY_COUNT = 10;
  private static final int MAX_PLACES = Double.MAX_EXPONENT;

  private final int maxLength;
  private final int maxWritesPerKey;
  private final List<Long> activeKeys = new ArrayList<>();
  private final Map<Long, Long> nextValueByKey = new HashMap<>();
  private final boolean isStrict;
  private final StrictValues strictValues = new StrictValues();
  private long nextKey;

  /** A read or a write of one key. For a read, the value is 0. */
  record Access(boolean isWrite, long key, long value) {}

  TransactionSource(TestOptions.Data data, int maxLength) {
    this.maxLength = maxLength;
    this.isStrict = StrictValues.areWanted(data);
    this.maxWritesPerKey = data.maxWritesPerKey();
    while (nextKey < data.keyCount().orElse(DEFAULT_KEY_COUNT)) {
      activeKeys.add(nextKey++);
    }
  }

  List<Long> activeKeys() {
    return List.copyOf(activeKeys);
  }

  List<Access> next(RandomGenerator random) {
    int length = 1 + random.nextInt(maxLength);
    List<Access> accesses = new ArrayList<>(length);
    while (accesses.size() < length) {
      boolean isWrite = random.nextBoolean();
      int place = drawPlace(random);
      long key = activeKeys.get(place);
      if (!isWrite) {
        accesses.add(new Access(false, key, 0));
        continue;
      }
      long value = nextValueByKey.getOrDefault(key, 1L);
      if (value > maxWritesPerKey) {
        nextValueByKey.remove(key);
        activeKeys.set(place, nextKey++);
      } else {
        nextValueByKey.put(key, value + 1);
        accesses.add(new Access(true, key, isStrict ? strictValues.next() : value));
      }
    }
    return accesses;
  }

  /**
   * Samples an index into a pool of n keys: index i has probability 2^i / (2^n - 1). The floor of
   * the logarithm of a uniform sample from 1 to 2^n has exactly that distribution. If 2^n overflows
   * a double, only the last indices are sampled, since the others would never occur in practice.
   */
  private int drawPlace(RandomGenerator random) {
    int n = Math.min(MAX_PLACES, activeKeys.size());
    double drawn = 1 + random.nextDouble() * (Math.scalb(1.0, n) - 1);
    return activeKeys.size() - n + Math.min(n - 1, Math.getExponent(drawn));
  }
}
