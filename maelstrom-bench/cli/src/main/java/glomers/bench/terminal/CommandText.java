package glomers.bench.terminal;

import glomers.bench.flag.ShellWords;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats a command line so that it can be pasted into a shell. */
public final class CommandText {

  /** The path of the {@code java} executable that runs the bench. */
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  public static final String MAIN_CLASS = "glomers.bench.cli.Main";

  private CommandText() {}

  /** Returns the shell command that runs the bench with the given arguments. */
  public static String of(List<String> arguments) {
    return program() + " " + ShellWords.printable(arguments);
  }

  public static String of(String... arguments) {
    return of(List.of(arguments));
  }

  /**
   * Returns the command that starts the bench. The executable jar's launcher stores the name under
   * which it was invoked in a system property.
   */
  static String program() {
    String classPath =
        System.getProperty("glomers.program", System.getProperty("java.class.path", ""));
    Path jar = Path.of(classPath);
    if (classPath.isEmpty() || !Files.isRegularFile(jar)) {
      return "maelstrom-bench"; // the class path has several entries, as in tests
    }
    if (isOnPath(jar)) {
      return ShellWords.printable(jar.getFileName().toString());
    }
    String text = ShellWords.printable(jar.getNameCount() == 1 ? "./" + jar : jar.toString());
    return Files.isExecutable(jar) ? text : "java -jar " + text;
  }

  /** Returns whether a {@code PATH} lookup of the file's name resolves to this file. */
  private static boolean isOnPath(Path program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> Path.of(folder).resolve(program.getFileName()))
        .filter(Files::isExecutable)
        .findFirst()
        .equals(Optional.of(program));
  }

  /** Returns the command that starts another bench process with the same heap and JIT options. */
  public static List<String> ownCommand() {
    String classPath = System.getProperty("java.class.path", "");
    Path jar = Path.of(classPath).toAbsolutePath();
    boolean isJar = Files.isRegularFile(jar);
    if (isJar && Files.isExecutable(jar)) {
      // Use the name under which the user started the bench, which may be a link on the PATH.
      Path invoked = Path.of(System.getProperty("glomers.program", classPath));
      return List.of((invoked.isAbsolute() ? invoked : jar).toString());
    }
    List<String> command = new ArrayList<>(List.of(JAVA));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-X"))
        .forEach(command::add);
    command.addAll(isJar ? List.of("-jar", jar.toString()) : List.of("-cp", classPath, MAIN_CLASS));
    return command;
  }
}
