package glomers.core.testing;

import java.lang.reflect.Constructor;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.IncompleteExecutionException;

/**
 * Makes a failing test print its failure and little else. JUnit loads this extension in every
 * module, through {@code META-INF/services}.
 *
 * <p>The extension drops the stack frames below the test method. Surefire's {@code trimStackTrace}
 * would also drop those above it, which show where an exception was thrown.
 */
public final class ConciseFailures
    implements TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler,
        InvocationInterceptor {

  /** Matches the start of a frame that may lie below a test method. */
  private static final String RUNNER =
      "(?:java\\.|jdk\\.|org\\.junit\\.|org\\.apache\\.maven\\.|"
          + Pattern.quote(ConciseFailures.class.getName() + ".")
          + ")";

  private static final Pattern RUNNER_FRAME = Pattern.compile(RUNNER);
  private static final Pattern PRINTED_RUNNER_FRAMES =
      Pattern.compile("(?:\\R\\h+at " + RUNNER + ".*)++");
  private static final String ENGINE = "org.junit.jupiter.engine.";

  /** Names the line that threw an exception. Surefire's summary shows only the test's line. */
  static final class UnexpectedException extends Exception {
    private static final long serialVersionUID = 1L;

    UnexpectedException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private static Throwable concise(Throwable failure) {
    dropRunnerFrames(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    if (failure instanceof IncompleteExecutionException) {
      return failure; // the test is skipped
    }
    return failure instanceof AssertionError
        ? withoutPrintedRunnerFrames(failure)
        : withOrigin(failure);
  }

  private static void dropRunnerFrames(Throwable failure, Set<Throwable> seen) {
    if (failure == null || !seen.add(failure)) {
      return;
    }
    List<StackTraceElement> frames = List.of(failure.getStackTrace());
    int end = frames.size();
    while (end > 0 && RUNNER_FRAME.matcher(frames.get(end - 1).toString()).lookingAt()) {
      end--;
    }
    // The trace of another thread does not pass through JUnit, and stays whole.
    if (end > 0 && frames.subList(end, frames.size()).toString().contains(ENGINE)) {
      failure.setStackTrace(frames.subList(0, end).toArray(StackTraceElement[]::new));
    }
    dropRunnerFrames(failure.getCause(), seen);
    Stream.of(failure.getSuppressed()).forEach(other -> dropRunnerFrames(other, seen));
  }

  /** Shortens the traces within a message. AssertJ quotes them, and so does a node's log. */
  private static Throwable withoutPrintedRunnerFrames(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    if (!message.contains(ENGINE)) {
      return failure;
    }
    String shorter =
        PRINTED_RUNNER_FRAMES
            .matcher(message)
            .replaceAll(
                run -> run.group().contains(ENGINE) ? "" : Matcher.quoteReplacement(run.group()));
    var copy = new AssertionError(shorter, failure.getCause());
    copy.setStackTrace(failure.getStackTrace());
    Stream.of(failure.getSuppressed()).forEach(copy::addSuppressed);
    return copy;
  }

  private static Throwable withOrigin(Throwable failure) {
    List<StackTraceElement> frames = List.of(failure.getStackTrace());
    Optional<String> origin = origin(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    if (frames.isEmpty() || origin.isEmpty()) {
      return failure;
    }
    var located = new UnexpectedException(origin.get(), failure);
    located.setStackTrace(new StackTraceElement[] {frames.getLast()});
    return located;
  }

  /** Describes the innermost cause that passed through the project's code, and that line. */
  private static Optional<String> origin(Throwable failure, Set<Throwable> seen) {
    if (failure == null || !seen.add(failure)) {
      return Optional.empty();
    }
    return origin(failure.getCause(), seen)
        .or(() ->
            Stream.of(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("glomers."))
                .findFirst()
                .map(frame -> failure + " at " + frame));
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw concise(failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw concise(failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw concise(failure);
  }

  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw concise(failure);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw concise(failure);
  }

  // JUnit has no exception handlers for constructors and dynamic tests.

  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Constructor<T>> constructor,
      ExtensionContext context)
      throws Throwable {
    return proceed(invocation);
  }

  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
      throws Throwable {
    proceed(invocation);
  }

  private static <T> T proceed(Invocation<T> invocation) throws Throwable {
    try {
      return invocation.proceed();
    } catch (Exception | AssertionError failure) {
      throw concise(failure);
    }
  }
}
