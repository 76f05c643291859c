package glomers.bench.play;

import static glomers.bench.flag.Flags.require;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.RuleSet;
import glomers.bench.explain.MessageLog;
import glomers.bench.explain.Trace;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.json.JsonSummary;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.play.Choice.Act;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunReport;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import glomers.core.node.Journal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The playground's back end, which computes the state that follows from a list of choices. Equal
 * requests get equal responses until a program is reloaded.
 */
public final class PlayApp {

  public static final int MAX_NODES = 5;

  private static final List<String> DISK = List.of(Journal.OPTION, "data");

  /** The number of runs that one search request tries. */
  private static final int SEARCHED = 20;

  /**
   * A program that can be played.
   *
   * @param name the workload
   * @param options the test's options, including its nodes
   * @param arguments the program's command line, without the step
   * @param load loads the current version of the program for a command line
   * @param keep stores a run, and returns what the page shows about its files, by heading
   */
  public record Playable(
      String name,
      TestOptions options,
      List<String> arguments,
      Function<List<String>, ProgramSource> load,
      BiFunction<Plan, CheckedRun, Map<String, String>> keep) {}

  /**
   * A request from the page.
   *
   * @param program the program to play; empty for the first program
   * @param step the step to play; if empty or unknown, the first whose nodes exchange messages
   * @param nodeCount the cluster size; 0 for the size given on the command line
   * @param hasDisk whether nodes have a disk that survives kills; ignored if the step uses none
   * @param choices the player's choices so far
   * @param chosenIn the step in which those choices were made; empty for the current step
   * @param wish an additional action: {@code reload} the program, {@code save} the run, {@code
   *     search} for a failure, {@code report} on the step, or {@code adapt} the choices of a {@link
   *     PreparedRun}; empty for none
   * @param tried the number of runs that earlier searches from this state have tried, which lets
   *     the next search try different runs
   * @param recording the encoded {@link Recording} that {@code REPLAY} choices step through; empty
   *     for none
   */
  record Request(
      String program,
      String step,
      int nodeCount,
      boolean hasDisk,
      List<Choice> choices,
      String chosenIn,
      String wish,
      int tried,
      Optional<String> recording) {}

  private final Map<String, Playable> programs = new LinkedHashMap<>();
  private final Request first;

  /** Keyed by program, step, cluster size, and whether nodes have a disk. */
  private final Map<List<Object>, Game> games = new ConcurrentHashMap<>();

  private final Map<List<Object>, Replay> replays = new ConcurrentHashMap<>();

  /**
   * Creates the back end for some programs.
   *
   * @param step the step to open first, in the first program that has such a step; empty for any
   *     step
   * @param plan a stored run to replay
   */
  public PlayApp(List<Playable> programs, String step, Optional<Plan> plan) {
    programs.forEach(program -> this.programs.put(program.name(), program));
    String name =
        programs.stream()
            .map(Playable::name)
            .filter(one -> plan.stream().allMatch(run -> run.options().workload().equals(one)))
            .filter(one -> step.isEmpty() || game(one, "").program.steps().contains(step))
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("There is no step " + step + knownSteps()));
    // Without a step argument, a program runs its last step.
    String planned = plan.isPresent() && step.isEmpty() ? lastStep(name) : step;
    Optional<String> recording = plan.map(one -> Recording.encode(one, ""));
    this.first = new Request(name, planned, 0, false, List.of(), "", "", 0, recording);
  }

  /** Lists the steps of all programs for an error message; empty if they have none. */
  private String knownSteps() {
    List<String> steps =
        programs.keySet().stream()
            .flatMap(name -> game(name, "").program.steps().stream())
            .distinct()
            .toList();
    return steps.isEmpty() ? "" : ". Choose one of: " + String.join(", ", steps);
  }

  private Game game(String program, String step) {
    return game(program, step, 0, false);
  }

  private Game game(Request request, String step) {
    return game(request.program(), step, request.nodeCount(), hasDisk(request, step));
  }

  private boolean hasDisk(Request request, String step) {
    return request.hasDisk() && canStore(game(request.program(), step));
  }

  private Game game(String name, String step, int nodeCount, boolean hasDisk) {
    Playable program = programs.get(name);
    List<String> commandLine = new ArrayList<>(program.arguments);
    commandLine.addAll(step.isEmpty() ? List.of() : List.of("--step", step));
    commandLine.addAll(hasDisk ? DISK : List.of());
    TestOptions options =
        nodeCount == 0
            ? program.options
            : program.options.withNodes(TestOptions.defaults(name, nodeCount).nodes());
    return games.computeIfAbsent(
        List.of(name, step, nodeCount, hasDisk),
        _ -> new Game(program.load.apply(commandLine), options, commandLine));
  }

  private String lastStep(String program) {
    return game(program, "").program.steps().reversed().stream().findFirst().orElse("");
  }

  /**
   * Returns the first step whose nodes exchange messages. In earlier steps, the player would have
   * no messages to drop.
   */
  private String firstStep(String program) {
    List<String> steps = game(program, "").program.steps();
    return steps.stream()
        .filter(step -> game(program, step).hasMessages())
        .findFirst()
        .orElse(steps.isEmpty() ? "" : steps.getFirst());
  }

  /** Handles a request from the page. Both the request and the response are JSON. */
  public byte[] answer(byte[] json) {
    try {
      Request parsed = Json.convert(Json.parse(json), Request.class);
      return Json.bytes(answer(parsed.program().isEmpty() ? first : parsed));
    } catch (RuntimeException e) { // for example, the program no longer compiles
      String problem = e.getMessage() == null ? "The simulation failed: " + e : e.getMessage();
      return Json.bytes(Map.of("problem", problem));
    }
  }

  private Object answer(Request request) {
    String name = request.program();
    require(
        programs.containsKey(name),
        "This run uses the %s workload, but no program is loaded for it.",
        name);
    int nodeCount = request.nodeCount();
    require(
        nodeCount >= 0 && nodeCount <= MAX_NODES,
        "A cluster has at most %s nodes here.",
        MAX_NODES);
    if (request.wish().equals("reload")) {
      games.keySet().removeIf(key -> key.getFirst().equals(name));
      replays.clear();
    }
    List<String> steps = game(name, "").program.steps();
    String step = steps.contains(request.step()) ? request.step() : firstStep(name);
    Game game = game(request, step);
    if (request.wish().equals("adapt")) {
      return Map.of("choices", PreparedRun.adapt(request.choices(), game, hasDisk(request, step)));
    }
    for (Choice choice : request.choices()) {
      boolean isPossible = choice.node().isEmpty() || game.nodes().contains(choice.node());
      require(isPossible, "This cluster has no node %s.", choice.node());
    }
    int replayed = (int) request.choices().stream().takeWhile(Replay.STEP::equals).count();
    List<Choice> choices = request.choices();
    if (request.recording().orElse(null) instanceof String recording) {
      Replay replay =
          replays.computeIfAbsent(List.of(recording, game), _ -> new Replay(recording, game));
      int count = Math.min(replayed, replay.length());
      if (replayed == choices.size()) {
        return view(request, steps, step, game, replay, count);
      }
      // The player has left the recorded run.
      choices = new ArrayList<>(replay.asChoices(count));
      choices.addAll(request.choices().subList(replayed, request.choices().size()));
    }
    boolean isElsewhere = steps.contains(request.chosenIn()) && !request.chosenIn().equals(step);
    return switch (request.wish()) {
      case "search" -> Search.from(game, choices, SEARCHED, new SplittableRandom(request.tried()));
      case "report" -> StepReport.of(game);
      default ->
          view(
              request,
              steps,
              step,
              game,
              isElsewhere ? Walk.again(choices, game(request, request.chosenIn()), game) : choices);
    };
  }

  /** Returns the view of a run that the player controls. */
  private Map<String, Object> view(
      Request request, List<String> steps, String step, Game game, List<Choice> choices) {
    List<GameState> moments =
        IntStream.rangeClosed(0, choices.size())
            .mapToObj(count -> game.after(choices.subList(0, count)))
            .toList();
    GameState now = moments.getLast();
    Blame blame = new Blame(game, choices, moments);
    CheckedRun run = blame.explainedRun();
    List<Operation> asked = run.record().history().stream().filter(one -> !one.isFinal()).toList();

    Map<String, Object> view = cluster(request, steps, step, game, now, asked);
    view.put("choices", choices);
    view.put(
        "done", moments.stream().map(each -> new Done(each.nanos(), each.isBroken())).toList());
    view.put("ends", ends(game, now));
    view.put("overlay", game.overlay());
    view.put("sight", ObservedState.of(game, now));
    view.put(
        "verdict", verdict(kind(game, choices, now, blame), run, now.nanos(), now.failsLater()));
    view.put("untolerated", blame.untolerated());
    view.put("kept", kept(request, now.plan(), run));
    return view;
  }

  /** Returns the view of a recorded run after some of its steps. */
  private Map<String, Object> view(
      Request request, List<String> steps, String step, Game game, Replay replay, int count) {
    GameState now = replay.after(count);
    boolean isOver = count == replay.length();
    List<Operation> asked = replay.operationsAfter(count);
    String kind = !isOver ? "replaying" : now.isBroken() ? "broken" : "replayed";

    Map<String, Object> view = cluster(request, steps, step, game, now, asked);
    view.put("replay", replay.view());
    view.put("choices", Collections.nCopies(count, Replay.STEP));
    view.put(
        "done",
        IntStream.rangeClosed(0, count)
            .mapToObj(i -> new Done(replay.nanosAfter(i), i == replay.length() && now.isBroken()))
            .toList());
    view.put("ends", isOver ? ends(game, now) : Map.of());
    view.put("sight", replay.observedAfter(count));
    view.put("verdict", verdict(kind, now.run(), now.nanos(), false));
    view.put("kept", kept(request, replay.plan(), now.run()));
    return view;
  }

  /** Returns the parts of a view that do not depend on who controls the run. */
  private Map<String, Object> cluster(
      Request request,
      List<String> steps,
      String step,
      Game game,
      GameState now,
      List<Operation> asked) {
    RunRecord record = now.run().record();
    Requests requests = new Requests(now.plan());
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("programs", programs.keySet());
    view.put("program", request.program());
    view.put("steps", steps);
    view.put("step", step);
    view.put("nodeCount", request.nodeCount());
    view.put("hasDisk", hasDisk(request, step));
    view.put("canStore", canStore(game));
    view.put("nodes", game.nodes());
    view.put("services", services(record, now.nanos()));
    view.put("down", now.down());
    view.put("cut", now.cut());
    ShownMessages messages = ShownMessages.of(now);
    view.put("sent", messages.latest());
    view.put("omittedCount", messages.omittedCount());
    view.put("flyingCount", messages.flyingCount());
    view.put(
        "asked",
        asked.stream()
            .filter(one -> !one.function().equals("assign"))
            .map(HistoryWriter::toJson)
            .toList());
    view.put("asks", requests.next());
    view.put("logKey", requests.logKey());
    view.put("finalReads", finalReads(record, requests.next().getLast().function()));
    view.put("limitsOfKills", game.limitsOfKills());
    return view;
  }

  /**
   * Returns what each node returns at the end of the run. Only a node's first final read counts,
   * because a later poll continues at a later offset.
   */
  private static Map<String, JsonNode> finalReads(RunRecord record, String function) {
    Map<String, JsonNode> reads = new TreeMap<>();
    record.history().stream()
        .filter(one -> one.isFinal() && one.isOk() && one.function().equals(function))
        .forEach(one -> reads.putIfAbsent(one.node(), one.output()));
    return reads;
  }

  /** Returns a line of text for each key that a service holds, by service. */
  private static Map<String, List<String>> services(RunRecord record, long nanos) {
    Map<String, List<String>> services = new TreeMap<>();
    MessageLog.lastWrites(record.messages(), nanos)
        .forEach((service, values) ->
            services.put(
                service,
                values.entrySet().stream()
                    .map(one ->
                        JsonSummary.brief(one.getKey()) + " = " + JsonSummary.brief(one.getValue()))
                    .toList()));
    return services;
  }

  private Map<String, String> kept(Request request, Plan plan, CheckedRun run) {
    return request.wish().equals("save")
        ? programs.get(request.program()).keep.apply(plan, run)
        : Map.of();
  }

  /** Returns whether the program makes different guarantees when its nodes have a disk. */
  private static boolean canStore(Game game) {
    List<String> without = new ArrayList<>(game.arguments());
    without.removeAll(DISK);
    List<String> with = new ArrayList<>(without);
    with.addAll(DISK);
    return !game.program.promises(with).equals(game.program.promises(without));
  }

  /** The time and the status of the run after a choice. */
  record Done(long nanos, boolean isBroken) {}

  /**
   * A node's reason for exiting, or another error that it reports.
   *
   * @param isForecast whether the error has not happened yet
   */
  record End(String text, boolean isForecast) {}

  private static Map<String, End> ends(Game game, GameState now) {
    RunRecord record = now.run().record();
    Map<String, String> exceptions = record.finalState().exceptions();
    // A record lacks the time of each node's exception, so only a shorter run can show it.
    RunRecord past = exceptions.isEmpty() ? record : game.runUntil(now);
    Map<String, End> ends = new HashMap<>();
    exceptions.forEach((node, text) ->
        ends.put(node, new End(text, !past.finalState().exceptions().containsKey(node))));
    boolean endsLater = record.timing().endNanos() > now.nanos();
    record.failure().ifPresent(one -> ends.put(one.ended(), new End(one.sentence(), endsLater)));
    return ends;
  }

  /**
   * The verdict as the page shows it.
   *
   * @param kind selects the page's wording
   * @param reason the guarantee that the run violates
   * @param cause the first explanation of the failure; empty if there is none
   * @param story the trace of the failure; empty if there is none
   * @param kinds the {@link FailureKinds} of the failure
   * @param isPassed whether the run is valid under Maelstrom's weaker rules
   * @param isForecast whether the failure has not happened yet
   */
  record Verdict(
      String kind,
      String reason,
      String cause,
      List<ObjectNode> story,
      List<String> kinds,
      boolean isPassed,
      boolean isForecast) {}

  private static String kind(Game game, List<Choice> choices, GameState now, Blame blame) {
    if (!now.isBroken()) {
      return choices.stream().anyMatch(choice -> choice.act() == Act.ASK) ? "valid" : "open";
    }
    if (choices.stream().allMatch(choice -> choice.act().hardship.isEmpty())
        || now.run().verdict().decisiveAnomaly().isEmpty()) {
      return "calm";
    }
    if (!blame.untolerated().isEmpty()) {
      return "unpromised";
    }
    return game.isWithinLimitsOfKills(blame.promisedPlan()) ? "limited" : "broken";
  }

  private static Verdict verdict(String kind, CheckedRun run, long nowNanos, boolean isForecast) {
    RunVerdict verdict = run.verdict();
    boolean hasFailed = verdict.validity().isFailure() || run.record().isRunaway();
    if (!hasFailed || kind.equals("replaying")) {
      return new Verdict(kind, "", "", List.of(), List.of(), true, false);
    }
    Trace trace = run.trace();
    String cause =
        FailureKinds.hiddenMalformedReply(verdict)
            .map(Anomaly::description)
            .or(verdict::cause)
            .orElse("");
    if (verdict.decisiveAnomaly().isEmpty()) {
      return new Verdict(
          "crashed", trace.title(), cause, List.of(), FailureKinds.of(verdict), false, isForecast);
    }
    return new Verdict(
        kind,
        trace.title(),
        cause,
        // Omit the messages after the current time, unless they are anomalous. They do not change
        // the failure.
        trace.lines().stream()
            .filter(line ->
                line.timeNanos() <= nowNanos || line.isAnomalous() || line.operation().isPresent())
            .map(RunReport::toJson)
            .toList(),
        FailureKinds.of(verdict),
        verdict.validity(RuleSet.MAELSTROM) == Validity.VALID,
        isForecast);
  }
}
