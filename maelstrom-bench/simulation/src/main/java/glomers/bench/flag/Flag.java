package glomers.bench.flag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A component of a record that people write as an option: {@code --name value}. */
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Flag {

  /** Its names, the longest last. */
  String[] value();

  /** What stands for its value in a command's help. */
  String label();

  /** Its value if none is given. */
  String preset() default "";

  /** Whether a number has to be above 0. None may be below. */
  boolean isPositive() default false;

  /** The largest number that it may be. */
  double max() default Double.MAX_VALUE;
}
