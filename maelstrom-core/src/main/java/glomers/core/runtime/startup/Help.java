package glomers.core.runtime.startup;

import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.wire.MessageCodec;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Writes the output of {@code --help}. A node reads its options when it is created, so this class
 * starts a throwaway node to find out which options exist.
 */
public final class Help {

  /** The option that selects a step. */
  public static final String STEP_OPTION = "--step";

  private static final List<String> NAMES = List.of("--help", "-h");

  private static final String INTRODUCTION =
      """
      Usage: %s [--OPTION VALUE]...
      Runs a Maelstrom node, which reads messages from STDIN and writes messages to STDOUT.
      """;

  private Help() {}

  static boolean isRequested(String[] commandLine) {
    return Arrays.stream(commandLine).anyMatch(NAMES::contains);
  }

  /** Returns a command line without its request for help. */
  public static String[] otherArguments(String[] commandLine) {
    return Arrays.stream(commandLine).filter(it -> !NAMES.contains(it)).toArray(String[]::new);
  }

  /**
   * Lists the program's steps, and the options of the step that the command line selects.
   *
   * @throws IllegalArgumentException if the other arguments are invalid
   */
  static String text(NodeProgram<?, ?> program, String[] commandLine) {
    List<String> arguments = List.of(otherArguments(commandLine));
    Options options = optionsOf(program, arguments);
    List<String> rows =
        options.defaults().entrySet().stream()
            // Other options without a default are --step, and those that the step ignores.
            .filter(
                option -> !option.getValue().isEmpty() || option.getKey().equals(Journal.OPTION))
            .map(option -> row(option.getKey(), option.getValue()))
            .toList();

    StringBuilder text = new StringBuilder(String.format(Locale.ROOT, INTRODUCTION, command()));
    String subject = "This program";
    List<String> steps = program.steps();
    if (!steps.isEmpty()) {
      text.append("\nSelect a step with --step NAME. The last is the default:\n  ")
          .append(String.join(", ", steps))
          .append("\nFor the options of another step, use --step NAME --help.\n");
      subject = "The step " + options.text(STEP_OPTION, steps.getLast());
    }
    return text.append('\n')
        .append(subject)
        .append(rows.isEmpty() ? " has no options.\n" : " has these options:\n")
        .append(String.join("", rows))
        .toString();
  }

  /**
   * Rejects a lone name, such as {@code --version}. {@link Options#parse} would reject it too, but
   * cannot tell an unknown option from one that lacks its value.
   *
   * @throws IllegalArgumentException if an option has no value
   */
  static void rejectOptionWithoutValue(
      Function<String[], NodeProgram<?, ?>> programFor, String[] commandLine) {
    List<String> arguments = new ArrayList<>(List.of(otherArguments(commandLine)));
    if (arguments.size() % 2 == 0) {
      return;
    }
    int index = 0;
    while (index + 1 < arguments.size() && !arguments.get(index + 1).startsWith("--")) {
      index += 2;
    }
    Options.parse(arguments.subList(0, index)); // reports an earlier error first
    String name = arguments.remove(index);
    Options lone = Options.parse(List.of(name, ""));
    NodeProgram<?, ?> program = programFor.apply(arguments.toArray(String[]::new));
    optionsOf(program, arguments).defaults().forEach(lone::text); // marks the known options
    lone.rejectUnknown();
    throw new IllegalArgumentException(name + " needs a value");
  }

  /** Returns the command that started this program, as far as the JVM knows it. */
  private static String command() {
    String classPath = System.getProperty("java.class.path", "");
    boolean isOneJar = classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator);
    return System.getProperty("glomers.program", isOneJar ? "java -jar " + classPath : "PROGRAM");
  }

  private static String row(String name, String defaultValue) {
    return name.equals(Journal.OPTION)
        ? String.format(Locale.ROOT, "  %-26s a folder for persistent data; default: none\n", name)
        : String.format(Locale.ROOT, "  %-26s default: %s\n", name, defaultValue);
  }

  private static Options optionsOf(NodeProgram<?, ?> program, List<String> arguments) {
    try {
      return new WarmUp(program, arguments, MessageCodec.forProgram(program)).readOptions();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
