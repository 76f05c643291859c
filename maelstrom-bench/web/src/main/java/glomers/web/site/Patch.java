package glomers.web.site;

import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A change to a program, written as one hunk of a unified diff without its header. The lines around
 * the change, rather than line numbers, locate it.
 *
 * @param before the context and the removed lines
 * @param after the context and the added lines
 */
record Patch(String before, String after) {

  static Patch parse(String diff) {
    return new Patch(without('+', diff), without('-', diff));
  }

  private static String without(char sign, String diff) {
    return diff.lines()
        .filter(line -> line.isEmpty() || line.charAt(0) != sign)
        .map(line -> (line.isEmpty() ? "" : line.substring(1)) + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the changed program, or nothing unless it has the old lines exactly once. */
  Optional<String> applyTo(String program) {
    int index = program.indexOf(before);
    return index < 0 || index != program.lastIndexOf(before)
        ? Optional.empty()
        : Optional.of(program.replace(before, after));
  }
}
