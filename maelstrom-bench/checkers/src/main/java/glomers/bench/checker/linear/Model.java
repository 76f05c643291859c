package glomers.bench.checker.linear;

import java.util.Optional;

/**
 * The sequential specification of an object.
 *
 * @param <S> the type of its states, which are immutable and implement {@code equals} and {@code
 *     hashCode}. Reports show their {@code toString}
 */
public interface Model<S> {

  S initial();

  /**
   * Its state after an action. An action whose answer nobody knows may be given any answer.
   *
   * @return empty if an object in this state would have answered otherwise, or could not have done
   *     it
   * @throws IllegalArgumentException if the object knows no such function
   */
  Optional<S> step(S state, Action action);

  /**
   * Whether an action leaves every state as it is. Saying no is never wrong; a yes where it is true
   * makes a search much shorter.
   */
  default boolean isReadOnly(Action action) {
    return false;
  }
}
