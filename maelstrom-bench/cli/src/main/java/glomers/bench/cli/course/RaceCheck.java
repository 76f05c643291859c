package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;

import glomers.bench.explain.Snippet;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.RaceDetector;
import glomers.bench.node.log.DataRace;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.SourceFiles;
import glomers.bench.recording.Origins;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a program that has passed once more with its toolchain's race detector. A race is only a
 * warning, because Maelstrom passes such programs, so this run has no verdict.
 *
 * <p>The detector also runs if the check uses processes or tracing, but then recognizes a setup
 * race only in the {@code init} handler of Maelstrom's library.
 */
final class RaceCheck {

  private static final int MAX_SHOWN_RACES = 3;

  private RaceCheck() {}

  /**
   * Returns the lines to print, which are none for a program without races or without a detector.
   *
   * @param launcher the launcher of the runs that have passed
   * @param executable builds the program with the detector, for a runtime that has no detector
   * @param quotesSource whether to quote both lines of the first race
   */
  static List<String> perform(
      RunSpec test,
      NodeLauncher launcher,
      Optional<Supplier<BuiltProgram>> executable,
      Terminal terminal,
      boolean quotesSource) {
    Optional<RaceDetector> detector =
        test.program()
            .raceDetector()
            .or(() ->
                executable
                    .filter(_ -> launcher.program().process().isPresent())
                    .map(build -> ofExecutable(build, launcher, test.isSimulated())));
    if (detector.isEmpty()) {
      return List.of();
    }
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants);
        var progress =
            new StageProgress(
                terminal, "race detector", "building, which is slow only the first time")) {
      long builtMillis = System.currentTimeMillis();
      List<DataRace> races =
          detector
              .get()
              .detect(program -> {
                progress.update("running");
                return test.withProgram(program).run(new Limit()).logs().races();
              });
      return describe(races, race -> quotesSource ? quote(race, builtMillis) : List.of());
    } catch (Guest.Unsupported e) {
      return List.of(PlainText.line("  race detector skipped: " + e.reason()));
    }
  }

  /** Keeps a traced program under tracing, because processes could change the user's files. */
  private static RaceDetector ofExecutable(
      Supplier<BuiltProgram> build, NodeLauncher original, boolean isTraced) {
    return run -> {
      var launcher = new NodeLauncher(build.get(), original.arguments(), original.options());
      ProgramSource program = isTraced ? launcher.simulate() : launcher.processes();
      return program.isolated(run);
    };
  }

  private static List<String> describe(
      List<DataRace> races, Function<DataRace, List<String>> source) {
    List<DataRace> serious = races.stream().filter(not(DataRace::isWithSetup)).toList();
    List<DataRace> ofSetup = races.stream().filter(DataRace::isWithSetup).toList();
    List<String> lines = new ArrayList<>();
    if (!serious.isEmpty()) {
      lines.add(
          format(
              "  data race     between %s. The course's test does not count this, but it is a bug",
              serious.getFirst().describe()));
      lines.addAll(source.apply(serious.getFirst()));
      serious.stream()
          .limit(MAX_SHOWN_RACES)
          .skip(1)
          .forEach(race -> lines.add("  data race     between " + race.describe()));
      lines.add(lines.removeLast() + more(serious.size() - MAX_SHOWN_RACES));
    }
    if (!ofSetup.isEmpty()) {
      lines.add(
          format(
              "  setup race    between %s%s; a data race with init or topology is mostly harmless",
              ofSetup.getFirst().describe(), more(ofSetup.size() - 1)));
    }
    return lines.stream().map(PlainText::line).toList();
  }

  private static String more(int count) {
    return count > 0 ? format(" (and %,d more)", count) : "";
  }

  private static List<String> quote(DataRace race, long builtMillis) {
    List<Origin.Frame> frames = race.accesses().stream().map(DataRace.Access::frame).toList();
    Origins text =
        Origins.quoting(
            Map.of(),
            Stream.of(Origin.UNKNOWN.at(frames)),
            file -> SourceFiles.read(file, builtMillis));
    List<Snippet> snippets =
        frames.getFirst().withoutFunction().equals(frames.getLast().withoutFunction())
            ? List.of(
                Snippet.of(
                    frames.getFirst(),
                    "two goroutines run this line without synchronization",
                    text))
            : List.of(
                Snippet.of(frames.getFirst(), "one goroutine writes", text),
                Snippet.of(
                    frames.getLast(),
                    format(
                        "another one %s, without synchronization",
                        race.accesses().getLast().isWrite() ? "writes" : "reads"),
                    text));
    return snippets.stream().flatMap(one -> one.briefLines().stream()).toList();
  }

  /**
   * Ends the run after a burst of requests, and some time for periodic tasks. The detector makes
   * each message several times as expensive, and needs no final reads.
   */
  private static final class Limit implements RunObserver {
    private static final int BURST_MESSAGES = 700;
    private static final int MAX_MESSAGES = 1_200;
    private static final long MAX_NANOS = 3_000_000_000L;

    private ActiveRun run;

    @Override
    public void starts(ActiveRun started) {
      run = started;
    }

    @Override
    public void began(long loopNanos) {
      run.loop().after(MAX_NANOS, run.loop()::stop);
    }

    @Override
    public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {
      if (packet.id() >= MAX_MESSAGES) {
        run.loop().stop();
      } else if (packet.id() == BURST_MESSAGES) {
        run.loop().post(run::stopClients);
      }
    }
  }
}
