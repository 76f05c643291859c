package glomers.core.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import glomers.core.crdt.GCounter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.opentest4j.AssertionFailedError;

/** Runs failing tests with the extension, and reads their failures. */
class ConciseFailuresTest {

  private static final String SAMPLE = "fails on purpose, so only ConciseFailuresTest runs it";

  private static final String ORIGIN =
      "java.lang.IllegalArgumentException: a grow-only counter cannot add -1"
          + " at glomers.core.crdt.GCounter.plus(GCounter.java:";

  private static final String[] RUNNER_FRAMES = {
    "at org.junit.", "at org.apache.maven.", "Method.invoke", "ForkJoin", "ConciseFailures.java"
  };

  @ParameterizedTest
  @ValueSource(
      classes = {
        InTest.class,
        InNestedParameterizedTest.class,
        InDynamicTest.class,
        InConstructor.class,
        InBeforeAll.class,
        InBeforeEach.class,
        InAfterEach.class,
        InAfterAll.class,
        InCauseAndSuppressed.class,
        OnAnotherThread.class
      })
  void an_exception_names_the_line_that_threw_it_and_has_no_frames_below_the_test(Class<?> sample) {
    Throwable failure = failureOf(sample);

    assertThat(failure).hasMessageStartingWith(ORIGIN);
    assertThat(printed(failure))
        .contains("at " + sample.getName(), "ConciseFailuresTest.throwInCore(")
        .doesNotContain(RUNNER_FRAMES);
  }

  @Test
  void the_trace_of_another_thread_stays_whole() {
    assertThat(printed(failureOf(OnAnotherThread.class))).contains("java.lang.Thread.run(");
  }

  @Test
  void a_failed_assertion_keeps_its_type_and_ends_at_the_test_method() {
    Throwable failure = failureOf(WrongValue.class);

    assertThat(failure).isInstanceOf(AssertionFailedError.class);
    assertThat(printed(failure).lines().toList().getLast()).contains("WrongValue.test(");
  }

  @Test
  void a_trace_that_an_assertion_quotes_ends_at_the_test_method() {
    assertThat(printed(failureOf(WrongException.class)))
        .contains("to be an instance of", "GCounter.plus(GCounter.java:", "WrongException.test(")
        .doesNotContain(RUNNER_FRAMES);
  }

  @Test
  void a_failed_assumption_still_skips_the_test() {
    assertThat(run(Skipped.class).getTestsAbortedCount()).isOne();
  }

  private static TestExecutionSummary run(Class<?> sample) {
    var listener = new SummaryGeneratingListener();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(sample))
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
            .configurationParameter(
                "junit.jupiter.conditions.deactivate", "org.junit.*DisabledCondition");
    LauncherFactory.create().execute(request.build(), listener);
    return listener.getSummary();
  }

  private static Throwable failureOf(Class<?> sample) {
    var failures = run(sample).getFailures();
    assertThat(failures).hasSize(1);
    return failures.getFirst().getException();
  }

  private static String printed(Throwable failure) {
    var text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  private static GCounter throwInCore() {
    return GCounter.ZERO.plus("n0", -1);
  }

  abstract static class Passing {
    @Test
    void test() {}
  }

  @Disabled(SAMPLE)
  static class InTest {
    @Test
    void test() {
      throwInCore();
    }
  }

  @Disabled(SAMPLE)
  static class InNestedParameterizedTest {
    @Nested
    class Inner {
      @ParameterizedTest
      @ValueSource(ints = 1)
      void test(int unused) {
        throwInCore();
      }
    }
  }

  @Disabled(SAMPLE)
  static class InDynamicTest {
    @TestFactory
    DynamicTest test() {
      return dynamicTest("test", () -> throwInCore());
    }
  }

  @Disabled(SAMPLE)
  static class InConstructor extends Passing {
    final GCounter counter = throwInCore();
  }

  @Disabled(SAMPLE)
  static class InBeforeAll extends Passing {
    @BeforeAll
    static void setUp() {
      throwInCore();
    }
  }

  @Disabled(SAMPLE)
  static class InBeforeEach extends Passing {
    @BeforeEach
    void setUp() {
      throwInCore();
    }
  }

  @Disabled(SAMPLE)
  static class InAfterEach extends Passing {
    @AfterEach
    void tearDown() {
      throwInCore();
    }
  }

  @Disabled(SAMPLE)
  static class InAfterAll extends Passing {
    @AfterAll
    static void tearDown() {
      throwInCore();
    }
  }

  @Disabled(SAMPLE)
  static class InCauseAndSuppressed {
    @Test
    void test() {
      try {
        throwInCore();
      } catch (IllegalArgumentException cause) {
        var failure = new IllegalStateException(cause);
        failure.addSuppressed(new IllegalStateException(failure));
        throw failure;
      }
    }
  }

  @Disabled(SAMPLE)
  static class OnAnotherThread {
    @Test
    void test() {
      CompletableFuture.runAsync(() -> throwInCore(), task -> new Thread(task).start()).join();
    }
  }

  @Disabled(SAMPLE)
  static class WrongValue {
    @Test
    void test() {
      assertThat(GCounter.ZERO.value()).isEqualTo(1);
    }
  }

  @Disabled(SAMPLE)
  static class WrongException {
    @Test
    void test() {
      assertThatThrownBy(() -> throwInCore()).isInstanceOf(ArithmeticException.class);
    }
  }

  @Disabled(SAMPLE)
  static class Skipped {
    @Test
    void test() {
      assumeTrue(false);
    }
  }
}
