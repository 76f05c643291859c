package glomers.bench.project;

import java.util.List;

/**
 * The program that solves a challenge.
 *
 * @param reason why this program was chosen; empty if the user named it
 * @param options the recorded options of {@code test}, possibly with {@code --} and the node's
 *     arguments
 */
public record Choice(Program program, String reason, List<String> options) {

  /** Returns the recorded options of {@code test}. */
  public List<String> testOptions() {
    return options.stream().takeWhile(word -> !word.equals("--")).toList();
  }

  /** Returns the recorded arguments of the node. */
  public List<String> arguments() {
    return options.stream().dropWhile(word -> !word.equals("--")).skip(1).toList();
  }
}
