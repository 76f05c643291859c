package glomers.bench.cli;

import glomers.bench.text.PlainText;

/** An invalid command line. The message is a sentence that says how to correct it. */
final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The sentence is a format if there are values. */
  UsageException(String sentence, Object... values) {
    super(PlainText.lines(values.length == 0 ? sentence : sentence.formatted(values)));
  }

  static void require(boolean condition, String sentence, Object... values) {
    if (!condition) {
      throw new UsageException(sentence, values);
    }
  }

  /** Requires that an option's number is above 0, if it is given. */
  static void requirePositive(String option, Number value) {
    require(value == null || value.doubleValue() > 0, option + " must be positive.");
  }
}
