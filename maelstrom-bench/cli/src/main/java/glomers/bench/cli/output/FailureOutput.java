package glomers.bench.cli.output;

import glomers.bench.cli.options.TestedProgram;
import glomers.bench.explain.Summary;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.log.LoggedExceptions;
import glomers.bench.page.PageWriter;
import glomers.bench.project.NamedFile;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunAttempt;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrinker;
import glomers.bench.shrink.Shrunk;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import glomers.bench.swarm.Guarantees;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Explanation.Topic;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Saves and shrinks a failed run, and prints one explanation, from the smallest run that there is.
 *
 * @param store where to save runs; empty to save nothing
 */
public record FailureOutput(Terminal terminal, TestedProgram program, Optional<Path> store) {

  private static final int MAX_SHORT_OPERATIONS = 1_000;
  private static final int MAX_GUARANTEE_LINES = 2;

  /**
   * Saves a failed run, and explains it below its verdict.
   *
   * @param remarks returns lines to print between the explanation and the closing commands
   * @param onSaved receives the run's folder before the run is shrunk
   */
  public void explain(
      CombinedResult.Failure failure, Supplier<List<String>> remarks, Consumer<Path> onSaved) {
    String title = "  run           " + RunFiles.title(failure.spec().options());
    // The trace of a hang may need a replay, which hangs too.
    List<String> early =
        failure.isHang()
            ? List.of(title, "  - " + failure.summary().reason().lines().findFirst().orElse(""))
            : List.of();
    early.forEach(terminal::println);
    showProgress(failure, 0);
    Optional<Path> folder = save(failure);
    folder.ifPresent(onSaved);
    Optional<Shrunk> shrunk = shrink(failure, folder);
    if (shrunk.isEmpty() && early.isEmpty()) {
      terminal.println(title);
    }
    print(
        failure, shrunk, folder, command(failure.spec(), folder), remarks.get(), List.of(), early);
  }

  /** Returns the command that reproduces a run. A seed does not reproduce the replay of a plan. */
  private String command(RunSpec test, Optional<Path> folder) {
    return folder
        .filter(_ -> test.plan().isPresent())
        .map(path -> program.replayCommand(path.resolve(RunFolder.PLAN).toString()))
        .orElseGet(() -> program.testCommand(test));
  }

  /**
   * Explains a failed run that has been saved already, and saves its shrunk version.
   *
   * @param command the command that reproduces the original run
   */
  public void print(
      CombinedResult.Failure failure,
      Optional<Shrunk> shrunk,
      Optional<Path> folder,
      String command,
      List<String> remarks,
      List<String> files) {
    print(failure, shrunk, folder, command, remarks, files, List.of());
  }

  private void print(
      CombinedResult.Failure failure,
      Optional<Shrunk> shrunk,
      Optional<Path> folder,
      String command,
      List<String> remarks,
      List<String> files,
      List<String> above) {
    shrunk.ifPresent(small -> terminal.println(small.headline()));
    List<String> findings = findings(failure, shrunk);
    findings.stream().filter(line -> !above.contains(line)).forEach(terminal::println);
    failure.exceptionsLine(shrunk.isPresent(), findings).ifPresent(terminal::println);
    exceededGuarantees(failure.spec()).forEach(terminal::println);
    failure
        .run()
        .flatMap(run -> run.record().logs().refusedCall())
        .map("  note          a refused call may have caused this. "::concat)
        .ifPresent(terminal::println);
    remarks.forEach(terminal::println);
    shrunk
        .map(Shrunk::run)
        .or(failure::run)
        .flatMap(FailureOutput::afterStorm)
        .ifPresent(terminal::println);
    files.forEach(terminal::println);
    if (shrunk.isEmpty() || folder.isEmpty() || !save(shrunk.get(), folder.get())) {
      printClosing(folder, command);
    }
  }

  /** Returns the next step, if a run has no verdict because it exceeded its budget of work. */
  private static Optional<String> afterStorm(CheckedRun run) {
    if (!run.record().isRunaway() || run.verdict().validity() != Validity.UNKNOWN) {
      return Optional.empty();
    }
    boolean hasLoop =
        run.verdict().evidence().explanations().stream().anyMatch(one -> one.topic() == Topic.LOOP);
    return Optional.of(
        hasLoop
            ? "  next          fix the loop that keeps sending messages, so that the run can finish"
            : "  next          look for a loop, or send fewer or smaller messages. If you intend this traffic, check with --processes or test without --simulate, which can overload your machine");
  }

  private List<String> exceededGuarantees(RunSpec test) {
    Optional<ProgramSource> declaring =
        test.isSimulated()
            ? Optional.of(test.program())
            : NamedFile.loadCoreJar(program.built(), test.arguments());
    return declaring.stream()
        .flatMap(
            source -> Guarantees.of(source, test.arguments()).exceededBy(test.options()).stream())
        .limit(MAX_GUARANTEE_LINES)
        .map(sentence -> "  guarantee     " + sentence)
        .toList();
  }

  /**
   * Explains a run that broke only a stricter rule. The run does not fail the check, so it is not
   * saved, and is not worth the time that shrinking a long run or processes takes.
   *
   * @param above lines that have been printed, and are not repeated. They name the models that held
   *     in all runs
   */
  public void explainStricter(CombinedResult.Failure failure, List<String> above) {
    if (failure.summary().details().orElseThrow().requests().operations() > MAX_SHORT_OPERATIONS) {
      terminal.println("  - " + failure.summary().reason());
      return;
    }
    Optional<Shrunk> shrunk =
        failure.spec().isSimulated() ? shrink(failure, Optional.empty()) : Optional.empty();
    shrunk.ifPresent(small -> terminal.println(small.headline()));
    findings(failure, shrunk).stream()
        .filter(line -> !above.contains(line) && !line.startsWith(Summary.MODEL_LABEL))
        .forEach(terminal::println);
  }

  private static List<String> findings(CombinedResult.Failure failure, Optional<Shrunk> shrunk) {
    return shrunk
        .map(Shrunk::run)
        .or(failure::run)
        .map(run ->
            Summary.findings(run.verdict().withoutWarning(LoggedExceptions.WARNING), run.record()))
        .orElse(List.of("  - " + failure.summary().reason()));
  }

  private void printClosing(Optional<Path> folder, String command) {
    Optional<Path> page = folder.map(path -> path.resolve(PageWriter.NAME)).filter(Files::exists);
    page.ifPresent(path -> terminal.println("  report        " + path));
    terminal.println("  reproduce     " + command);
  }

  /** Saves the files of a failed run, and returns their folder; empty if nothing was saved. */
  public Optional<Path> save(CombinedResult.Failure failure) {
    return store.flatMap(_ -> failure.run()).flatMap(run -> save(failure.spec(), run, ""));
  }

  /**
   * Prints an attempt whose outcome does not count. An attempt with processes is also saved,
   * because its seed does not reproduce it.
   */
  public void showOverruled(RunAttempt attempt, Ruling ruling) {
    RunSpec test = attempt.scheduled().spec();
    String label =
        switch (ruling) {
          case Ruling.Repeat.ALONE -> "retry alone";
          case Ruling.Repeat.ON_NEXT_RUNTIME -> "retry";
          case Ruling.Accept _ -> "not counted";
        };
    terminal.println(
        PlainText.format(
            "  %-13s %s, %s", label, attempt.scheduled().series().name(), attempt.describe()));
    attempt
        .run()
        .filter(_ -> store.isPresent() && !test.isSimulated())
        .map(CheckedRun::record)
        .map(record -> record.withPlan(record.plan().orElseGet(test::toPlan)))
        .flatMap(record -> save(test, CheckedRun.check(record, _ -> {}), StoredRun.NOT_COUNTED))
        .ifPresent(
            folder -> terminal.println("  its report    " + folder.resolve(PageWriter.NAME)));
  }

  private Optional<Path> save(RunSpec test, CheckedRun run, String titleSuffix) {
    try {
      Path folder = RunFolder.create(store.orElseThrow(), run.options().workload()).path();
      RunFiles.keep(
          folder,
          RunFiles.title(run.options()) + titleSuffix,
          command(test, Optional.of(folder)),
          run,
          run.record().plan().orElseThrow(),
          List.of());
      return Optional.of(folder);
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
      return Optional.empty();
    }
  }

  /**
   * Shrinks a stored run, and explains the result. Returns false if the failure cannot be shrunk.
   */
  public boolean shrinkStored(CombinedResult.Failure failure, Path folder) {
    Optional<Shrunk> shrunk = withProgress(failure, Optional.of(folder), failure::shrinkEvenIfHang);
    shrunk.ifPresent(small -> {
      small.text().forEach(terminal::println);
      save(small, folder);
    });
    return shrunk.isPresent();
  }

  /**
   * Shrinks a failed run.
   *
   * @param folder where the original run has been saved
   */
  public Optional<Shrunk> shrink(CombinedResult.Failure failure, Optional<Path> folder) {
    if (!failure.spec().isSimulated()
        && failure.canShrink()
        && Shrinker.canShrink(failure.run().orElseThrow())) {
      terminal.progress("  shrinking with processes can take over a minute; --no-shrink skips it");
    }
    return withProgress(failure, folder, failure::shrink);
  }

  private Optional<Shrunk> withProgress(
      CombinedResult.Failure failure,
      Optional<Path> folder,
      Function<IntConsumer, Optional<Shrunk>> shrinker) {
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants);
        var _ = ShutdownHook.of(() -> printInterrupted(failure, folder))) {
      return shrinker.apply(attempts -> showProgress(failure, attempts));
    }
  }

  /** Prints what is known about the original run, because its explanation will not follow. */
  private void printInterrupted(CombinedResult.Failure failure, Optional<Path> folder) {
    terminal.println("Shrinking was interrupted. The original run:");
    ("  - " + failure.summary().reason()).lines().forEach(terminal::println);
    printClosing(folder, command(failure.spec(), folder));
  }

  /** Shows the original run's reason on a terminal, until the explanation replaces it. */
  private void showProgress(CombinedResult.Failure failure, int attempts) {
    if (terminal.isInteractive()) {
      String reason = failure.summary().reason().lines().findFirst().orElse("");
      String line = attempts == 0 ? "  " + reason : "  shrinking, run " + attempts + ": " + reason;
      terminal.progress(line);
    }
  }

  /** Saves a shrunk run within the original's folder and names it, or returns false. */
  private boolean save(Shrunk shrunk, Path original) {
    Path folder = original.resolve(RunFolder.SHRUNK);
    String command = program.replayCommand(folder.resolve(RunFolder.PLAN).toString());
    try {
      new RunFiles().keep(folder, command, shrunk.run(), shrunk.plan(), shrunk.takenAway());
      printClosing(Optional.of(folder), command);
      return true;
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
      return false;
    }
  }
}
