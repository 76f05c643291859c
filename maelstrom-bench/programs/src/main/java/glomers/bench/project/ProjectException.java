package glomers.bench.project;

import java.util.Locale;

/** A program cannot be found or built. The message says why, and what to do next. */
public final class ProjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ProjectException(String format, Object... values) {
    super(String.format(Locale.ROOT, format, values));
  }

  static void require(boolean condition, String format, Object... values) {
    if (!condition) {
      throw new ProjectException(format, values);
    }
  }
}
