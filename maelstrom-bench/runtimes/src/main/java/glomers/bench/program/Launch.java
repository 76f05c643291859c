package glomers.bench.program;

import static glomers.bench.flag.ShellWords.quote;

import glomers.bench.flag.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How to start a built program. Processes, tracing and the preludes all start a node from this
 * description, so they cannot differ in its interpreter, packages or arguments.
 *
 * @param file the file that messages name as the program
 * @param command the words before the node's own arguments; the first is an absolute path
 * @param directory the working directory, if the program needs a particular one
 * @param environment the variables to set in addition to those of the bench
 */
public record Launch(
    Path file, List<String> command, Optional<Path> directory, Map<String, String> environment) {

  public Launch {
    command = List.copyOf(command);
    // The order of Map.copyOf differs between JVMs, and a traced node can see that order.
    environment = Collections.unmodifiableMap(new HashMap<>(environment));
  }

  /** Describes a file that starts by itself, or that the given words start. */
  public static Launch of(Path file, String... interpreter) {
    List<String> command = new ArrayList<>(List.of(interpreter));
    command.add(file.toString());
    return new Launch(file, command, Optional.empty(), Map.of());
  }

  /** Returns the file name of the executable that the command starts, such as {@code python3}. */
  public String executableName() {
    return Path.of(command.getFirst()).getFileName().toString();
  }

  /** Returns a command that also enters the directory and sets the environment. */
  public List<String> words() {
    if (directory.isEmpty() && environment.isEmpty()) {
      return command;
    }
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", setup() + "exec \"$@\"", "sh"));
    words.addAll(command);
    return words;
  }

  /** Returns a shell script that starts the program, for {@code --bin} and for Maelstrom. */
  public String script() {

    return "#!/bin/sh\n" + setup() + "exec " + ShellWords.join(command) + " \"$@\"\n";
  }

  private String setup() {
    StringBuilder lines = new StringBuilder();
    directory.ifPresent(path -> lines.append("cd " + quote(path.toString()) + " || exit\n"));
    new TreeMap<>(environment)
        .forEach((name, value) -> lines.append("export " + name + "=" + quote(value) + "\n"));
    return lines.toString();
  }
}
