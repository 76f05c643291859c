package glomers.bench.project;

import java.util.List;

/**
 * The program that solves a challenge.
 *
 * @param reason why this program was chosen; empty if the user named it
 * @param testOptions the recorded options of {@code test}
 * @param arguments the recorded arguments of the node
 */
public record Choice(
    Program program, String reason, List<String> testOptions, List<String> arguments) {

  /** Creates a choice for which nothing is recorded. */
  Choice(Program program, String reason) {
    this(program, reason, List.of(), List.of());
  }
}
