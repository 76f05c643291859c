package glomers.bench.cli;

import glomers.core.message.CounterVerbs;
import glomers.core.runtime.Nodes;
import java.util.function.LongBinaryOperator;

/**
 * The nodes of {@link CallersTest}. They are not nested in the test, because the bench rewrites
 * every class that a program refers to, and the test refers to the whole command line.
 */
public final class CounterNodes {

  private CounterNodes() {}

  /** Runs a counter that calls a function with the sum and the delta of each addition. */
  private static void count(String[] options, LongBinaryOperator addition) {
    Nodes.run(
        options,
        CounterVerbs.Request.class,
        context -> {
          long[] sum = new long[1];
          return request -> {
            if (request.body() instanceof CounterVerbs.Add add) {
              sum[0] = addition.applyAsLong(sum[0], add.delta());
              context.reply(request, new CounterVerbs.AddOk());
            } else {
              context.reply(request, new CounterVerbs.ReadOk(sum[0]));
            }
          };
        });
  }

  /** Counts correctly on one node, but sends nothing to its peers. */
  public static final class Unreplicated {
    public static void main(String[] options) {
      count(options, Long::sum);
    }
  }

  public static final class Overwriting {
    public static void main(String[] options) {
      count(options, (_, delta) -> delta);
    }
  }

  public static final class Crashing {
    public static void main(String[] options) {
      count(
          options,
          (sum, delta) -> {
            if (sum > 5) {
              throw new AssertionError("the sum is too large");
            }
            return sum + delta;
          });
    }
  }
}
