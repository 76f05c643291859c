package glomers.bench.plan;

/** Thrown for an invalid plan. The message gives the location and the problem. */
public final class PlanFormatException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  PlanFormatException(String message) {
    super(message);
  }

  /** Reports a flaw that shows only when the plan is replayed. */
  public PlanFormatException(String message, Throwable cause) {
    super(message, cause);
  }
}
