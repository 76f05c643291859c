package glomers.bench.node.log;

import glomers.bench.node.log.DataRace.Access;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.node.origin.OwnCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the reports of Go's race detector in a log. Other lines may interrupt a report.
 * Thread-safe.
 */
public final class RaceFinder {

  private static final String START = "WARNING: DATA RACE";
  private static final String END = "==================";
  private static final int MAX_RACES = 100;
  private static final int MAX_REPORT_LINES = 1_000;

  private static final Pattern ACCESS =
      Pattern.compile("(?i)(?:previous )?(?:atomic )?(read|write) at 0x\\w+ by .*:");
  private static final Pattern CREATION = Pattern.compile("Goroutine \\d+ .*created at:");
  private static final Pattern FUNCTION = Pattern.compile(" {2}(\\S.*)\\(\\)");
  private static final Pattern LOCATION = Pattern.compile(" {6}(.+):(\\d{1,9})(?: \\+0x\\w+)?");

  /** Matches the functions of the simulated runtime, whose own data the detector sees too. */
  private static final Pattern SIMULATOR_FILE =
      Pattern.compile(".*/src/(runtime|syscall)/lockstep_\\w+\\.go");

  /**
   * The simulated runtime marks the goroutines of setup handlers. In other builds, only the
   * course's library does.
   */
  private static final Pattern SETUP_FUNCTION =
      Pattern.compile("runtime\\.lockstepSetupHandler|.*\\.handleInitMessage");

  private final List<DataRace> races = new ArrayList<>();

  /** The lines of the current report; empty between reports. */
  private final List<String> report = new ArrayList<>();

  public synchronized void look(String line) {
    if (line.equals(START)) {
      report.clear();
      report.add(line);
    } else if (!report.isEmpty() && (line.equals(END) || report.size() == MAX_REPORT_LINES)) {
      parse()
          .filter(race -> races.size() < MAX_RACES && !races.contains(race))
          .ifPresent(races::add);
      report.clear();
    } else if (!report.isEmpty()) {
      report.add(line);
    }
  }

  public synchronized List<DataRace> races() {
    return List.copyOf(races);
  }

  private Optional<DataRace> parse() {
    List<Boolean> areWrites = new ArrayList<>();
    List<List<Frame>> stacks =
        new ArrayList<>(); // of the two accesses, and then of the go statements
    String function = "";
    for (String line : report) {
      Matcher match;
      if ((match = ACCESS.matcher(line)).matches()) {
        areWrites.add(match.group(1).equalsIgnoreCase("write"));
        stacks.add(new ArrayList<>());
      } else if (CREATION.matcher(line).matches()) {
        stacks.add(new ArrayList<>());
      } else if ((match = FUNCTION.matcher(line)).matches()) {
        function = match.group(1);
      } else if (!stacks.isEmpty() && (match = LOCATION.matcher(line)).matches()) {
        stacks.getLast().add(new Frame(match.group(1), Integer.parseInt(match.group(2)), function));
      }
    }
    if (areWrites.size() != 2
        || stacks.subList(0, 2).stream()
            .anyMatch(stack -> stack.isEmpty() || isInSimulator(stack))) {
      return Optional.empty();
    }
    boolean isWithSetup =
        IntStream.range(0, stacks.size())
            .anyMatch(index ->
                stacks.get(index).stream()
                    .limit(index < 2 ? Long.MAX_VALUE : 1)
                    .anyMatch(frame -> SETUP_FUNCTION.matcher(frame.function()).matches()));
    return Optional.of(
        new DataRace(
            access(areWrites.get(1), stacks.get(1)),
            access(areWrites.get(0), stacks.get(0)),
            isWithSetup));
  }

  private static boolean isInSimulator(List<Frame> stack) {
    return stack.stream().anyMatch(frame -> SIMULATOR_FILE.matcher(frame.file()).matches());
  }

  private static Access access(boolean isWrite, List<Frame> stack) {
    return new Access(
        isWrite, stack.stream().filter(OwnCode::contains).findFirst().orElse(stack.getFirst()));
  }
}
