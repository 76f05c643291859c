package glomers.bench.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a JUnit test that simulates a cluster with many seeds, on all cores. The method takes a
 * {@link Seeds} parameter, and calls one of its assertions with the program to test:
 *
 * <pre>{@code
 * @Simulated("--workload broadcast --nemesis kill,partition --loss 0.2")
 * void acknowledged_values_are_never_lost(Seeds seeds) {
 *   seeds.areValid(MyNode::main);
 * }
 * }</pre>
 *
 * <p>The value accepts {@code --runs} and every option of the {@code test} command that describes a
 * run. The defaults are 5 nodes, 20 seconds, 20 operations per second, a nemesis interval of 5
 * seconds, exponentially distributed latencies, and the seeds 1 to 100.
 *
 * <p>The system property {@code simulated.seed} runs only that seed, {@code simulated.times}
 * multiplies the number of seeds, and {@code simulated.maxSeeds} caps it for assertions that must
 * hold for every seed.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
@ExtendWith(Seeds.Parameter.class)
public @interface Simulated {

  /** Options of the {@code test} command, for example {@code -w broadcast --loss 0.2}. */
  String value();

  /** The nodes' command line. */
  String[] arguments() default {};
}
