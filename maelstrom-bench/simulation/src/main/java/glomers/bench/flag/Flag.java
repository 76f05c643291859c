package glomers.bench.flag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a record component as a command-line option of the form {@code --name value}. */
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Flag {

  /** The option's names, the longest last. */
  String[] value();

  /** The placeholder for its value in help texts. */
  String label();

  /** The default value. */
  String preset() default "";

  /** Whether a number must be greater than 0. Negative numbers are never allowed. */
  boolean isPositive() default false;

  /** The largest allowed number. */
  double max() default Double.MAX_VALUE;
}
