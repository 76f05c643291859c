package glomers.bench.cli.stored;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.exchange.InputLimits;
import glomers.bench.file.UserText;
import glomers.bench.json.Json;
import glomers.bench.runner.Tally;
import glomers.bench.suite.ReleasedSearch;
import glomers.bench.suite.SeedLine;
import glomers.bench.suite.SuiteTable;
import glomers.bench.suite.SweepResults;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Validity;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code merge}: combines the results of a sweep's shards. */
@Command(name = "merge")
public final class MergeCommand extends Subcommand {

  @Parameters(paramLabel = "FILE", arity = "1..*")
  List<Path> files;

  @Option(names = "--coverage")
  boolean coverage;

  public MergeCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() {
    SweepResults results = new SweepResults();
    Tally tally = new Tally();
    ReleasedSearch released = new ReleasedSearch();
    files.forEach(file ->
        read(
            file,
            text -> {
              SeedLine line = SeedLine.read(text);
              if (results.add(line)) {
                tally.add(line.outcome(), line.verdict(), line.isSampled());
                released.add(Json.parse(text));
              }
            }));
    require(tally.seeds() > 0, "The files contain no results.");
    int missing = results.missing();
    Validity validity =
        released.decide(
            tally.validity() == Validity.VALID && missing > 0
                ? Validity.UNKNOWN
                : tally.validity());
    print(results.failures(tally.validity() == Validity.UNKNOWN, terminal.hasColor()));
    if (!results.isSwarm()) {
      print(SuiteTable.lines(results.rows(), terminal.hasColor()));
    } else if (coverage) {
      print(results.coverage());
    }
    print(results.gaps());
    if (results.repeated() > 0) {
      print("%,d duplicate seeds were counted only once", results.repeated());
    }
    String suffix =
        (missing == 0 ? "" : PlainText.format(", %,d missing", missing))
            + PlainText.format(", in %,d file%s", files.size(), files.size() == 1 ? "" : "s");
    print(results.verdict(validity, tally, Optional.empty(), suffix, terminal.hasColor()));
    released.note().ifPresent(terminal::println);
    return exitStatusOfMany(validity);
  }

  /**
   * Reads a results file. An incomplete last line, which a killed shard may leave behind, is
   * ignored.
   */
  private static void read(Path file, Consumer<String> onLine) {
    try (BufferedReader reader =
        UserText.reader(Files.newInputStream(InputLimits.loadable(file)))) {
      List<String> lines = reader.readAllLines();
      for (int number = 1; number <= lines.size(); number++) {
        try {
          if (!lines.get(number - 1).isBlank()) {
            onLine.accept(lines.get(number - 1));
          }
        } catch (IllegalArgumentException e) {
          String sentence = "%s, line %d is not a valid result: %s.";
          require(number == lines.size(), sentence, file, number, e.getMessage());
        }
      }
    } catch (CharacterCodingException e) {
      throw new UsageException(file + ": " + UserText.NO_TEXT + ".");
    } catch (NoSuchFileException e) {
      throw new UsageException("There is no file " + file + ".");
    } catch (IOException e) {
      throw new UsageException(e.getMessage() + ".");
    }
  }
}
