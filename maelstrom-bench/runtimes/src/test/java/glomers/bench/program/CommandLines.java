package glomers.bench.program;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits the command lines that tests write as one string. */
public final class CommandLines {

  /** This path is valid from each of the bench's modules. */
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

  private static final Pattern WORD =
      Pattern.compile("(?:" + Pattern.quote(CHECKOUT.toString()) + "|[^ ])++");

  private CommandLines() {}

  /** Splits at each space, except for the spaces in the checkout's own path. */
  public static List<String> split(String commandLine) {
    return WORD.matcher(commandLine).results().map(MatchResult::group).toList();
  }
}
