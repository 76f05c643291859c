package glomers.bench.project;

import glomers.bench.node.log.LogLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes an interpreter's error about a module that it cannot find, and names the remedy. */
public enum MissingModule {
  PYTHON(
      "ModuleNotFoundError: No module named '([\\w.]+)'",
      "Install your dependencies in a .venv in the repository, or set PYTHONPATH to the module's directory."),
  NODE_JS(
      "Cannot find (?:module|package) '(@?\\w[\\w./-]*)'",
      "In the directory of your package.json, run: npm install"),
  RUBY(
      "cannot load such file -- (\\w[\\w./-]*)",
      "Install your gems, or set RUBYLIB to the file's directory.");

  private final Pattern error;
  private final String remedy;

  MissingModule(String error, String remedy) {
    this.error = Pattern.compile(error);
    this.remedy = remedy;
  }

  /**
   * Returns the remedy for the first missing module in the nodes' logs.
   *
   * @param program the file or directory of the nodes' program
   */
  public static Optional<String> remedy(List<LogLine> log, Path program) {
    for (LogLine line : log) {
      for (MissingModule language : values()) {
        Matcher error = language.error.matcher(line.text());
        if (error.find()) {
          return Optional.of(language.remedy(error.group(1), program));
        }
      }
    }
    return Optional.empty();
  }

  private String remedy(String module, Path program) {
    Optional<String> ofOwnModule =
        this == PYTHON ? new PythonImports(program).explainMissing(module) : Optional.empty();
    return ofOwnModule.orElse("The module " + module + " is missing. " + remedy);
  }
}
