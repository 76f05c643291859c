package glomers.bench.cli.options;

import glomers.bench.text.PlainText;
import java.util.List;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains an invalid command line. */
public final class ParseErrors {

  /** The character that Java substitutes for bytes that are invalid in the current locale. */
  private static final char UNREADABLE = '\uFFFD';

  private ParseErrors() {}

  /** Returns a usage error, with suggestions for a misspelled option and a pointer to the help. */
  public static String explain(ParameterException e, String command) {
    String advice =
        e instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()
            ? adviceOnOption(unmatched)
            : "";
    return PlainText.format("%s.%s All options: %s --help-all", sentence(e), advice, command);
  }

  private static String adviceOnOption(UnmatchedArgumentException e) {
    List<String> similar = e.getSuggestions();
    String guess = similar.isEmpty() ? "" : " Did you mean " + String.join(" or ", similar) + "?";
    boolean takesNodeArguments =
        e.getCommandLine().getCommandSpec().positionalParameters().stream()
            .anyMatch(parameter -> parameter.paramLabel().equals("ARG"));
    return takesNodeArguments ? guess + " A node's own options follow '--'." : guess;
  }

  /** Rewrites picocli's error message for end users. */
  private static String sentence(ParameterException e) {

    if (e.getMessage().indexOf(UNREADABLE) >= 0) {
      return "The current locale cannot represent the command line. Run the command with LC_ALL=C.UTF-8";
    }
    if (e instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
      String word = unmatched.getUnmatched().getFirst();
      String commands = String.join(", ", e.getCommandLine().getSubcommands().keySet());
      return commands.isEmpty()
          ? "'" + word + "' is not expected here"
          : "Unknown command '" + word + "'. Known: " + commands;
    }
    return e.getMessage()
        .replaceFirst("\\.\\z", "")
        .replaceAll("is not an? (int|long)$", "is not an integer")
        .replaceAll("is not a double$", "is not a number");
  }
}
