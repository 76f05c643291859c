package glomers.bench.play;

import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.explain.Explainer;
import glomers.bench.explain.KeptFaults;
import glomers.bench.explain.Trial;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.Latency;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.Partition;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.options.TestOptions.Load;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.play.Choice.Act;
import glomers.bench.play.GameState.Sent;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.OriginReplay;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.RunChecker;
import glomers.core.node.Hardship;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Durability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A run that a player controls. The player's choices are converted to a plan, which is replayed
 * from the start after every choice. This makes undo and saving trivial. After the last choice, the
 * run continues without further faults to find out whether it can still pass.
 */
final class Game {

  /**
   * The virtual duration of one turn, which equals the network latency. A message sent during a
   * turn is therefore still in flight at its end, and the player can decide its fate.
   */
  static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final Latency LATENCY = new Latency(1, Latency.Distribution.CONSTANT);

  /** The offset within a turn at which a choice takes effect. */
  private static final long ACT_NANOS = 10_000;

  static final long FOREVER_NANOS = TimeUnit.DAYS.toNanos(10);
  private static final int MAX_KNOWN = 300;

  /**
   * The number of clients per node: one sends requests, and one takes over while the first is
   * waiting for a reply.
   */
  private static final int CLIENTS = 2;

  /**
   * The workload's concurrency, by which a client's process number increases after an unknown
   * outcome. It must be a multiple of {@code lin-kv}'s group size.
   */
  private static final int CONCURRENCY = 120;

  final ProgramSource program;
  final Promises promises;
  private final Plan beginning;
  private final Map<List<Choice>, GameState> known = new ConcurrentHashMap<>();

  /** Null until the first call of {@link #overlay()}. */
  private volatile List<List<String>> overlay;

  /** Creates a game that allows every fault, whatever the program claims to tolerate. */
  Game(ProgramSource program, TestOptions options, List<String> arguments) {
    this.program = program;
    this.promises = program.promises(arguments);
    Map<Integer, String> clients = new LinkedHashMap<>();
    for (int i = 0; i < CLIENTS; i++) {
      options.nodes().forEach(node -> clients.put(clients.size(), node));
    }
    var nemeses = Set.of(NemesisKind.KILL, NemesisKind.PARTITION);
    Adversity adversity = options.adversity().withLatency(LATENCY).withNemeses(nemeses);
    TestOptions played = options.withLoad(new Load(CONCURRENCY, 1, 1, 10)).withAdversity(adversity);
    this.beginning =
        new Plan(
                Clock.VIRTUAL,
                checked(
                    played,
                    options.nodes().size(),
                    Durability.CLUSTER,
                    promises.consistencyModels()),
                arguments,
                clients,
                List.of(),
                List.of(),
                new TreeMap<>(),
                TURN_NANOS,
                true)
            .markedFor(program);
  }

  private static TestOptions checked(
      TestOptions options, int maxDown, Durability durability, List<String> models) {
    return options
        .withAdversity(options.adversity().withMaxDown(maxDown).withDurability(durability))
        .withDemands(
            new Demands(
                models.isEmpty() ? List.of("read-committed") : models,
                OptionalDouble.of(0), // dead nodes cannot reply
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                options.demands().rules(),
                TestOptions.Severity.FAIL));
  }

  List<String> nodes() {
    return beginning.options().nodes();
  }

  String workload() {
    return beginning.options().workload();
  }

  List<String> arguments() {
    return beginning.arguments();
  }

  /** Returns the state after some choices, starting from the longest prefix that is known. */
  GameState after(List<Choice> choices) {
    int count = choices.size();
    GameState moment = known.get(choices);
    while (moment == null && count > 0) {
      moment = known.get(choices.subList(0, --count));
    }
    if (moment == null) {
      moment = remember(List.of(), moment(beginning, Set.of(), Set.of()));
    }
    for (; count < choices.size(); count++) {
      moment = remember(choices.subList(0, count + 1), next(moment, choices.get(count)));
    }
    return moment;
  }

  private GameState remember(List<Choice> choices, GameState moment) {
    if (known.size() >= MAX_KNOWN) {
      known.clear();
    }
    known.put(List.copyOf(choices), moment);
    return moment;
  }

  private GameState moment(Plan plan, Set<String> down, Set<String> cut) {
    RunRecord result = run(plan, program);
    var verdict = RunChecker.check(result, true, checker -> {});
    List<Sent> sent =
        GameState.sent(result).stream()
            .filter(one -> one.message().sentNanos() <= plan.endNanos())
            .toList();
    return new GameState(plan, down, cut, new CheckedRun(result, verdict), sent);
  }

  /** Explains a run, and tests the cause of a failure by experiment. */
  CheckedRun explained(CheckedRun run, boolean isMinimal) {
    return explained(run, isMinimal, this::trial, KeptFaults.NONE);
  }

  /** Explains a run with experiments that keep some of its faults. */
  CheckedRun explained(
      CheckedRun run, boolean isMinimal, Function<Plan, Trial> experiment, KeptFaults kept) {
    if (run.record().isRunaway()) { // each experiment would use up the budget of work again
      RunSpec test = RunSpec.of(run.record().plan().orElseThrow(), program);
      RunRecord located = OriginReplay.addOrigins(run.record(), test);
      return new CheckedRun(located, Explainer.explained(run.verdict(), located));
    }
    return run.verdict().validity().isFailure()
        ? new CheckedRun(
            run.record(),
            Explainer.tested(
                run.verdict(), run.record(), run.record(), experiment, isMinimal, kept))
        : run;
  }

  /** Runs and checks a variant of a failing plan. */
  Trial trial(Plan plan) {
    RunRecord variant = run(plan, program);
    return Trial.of(RunChecker.check(variant, true, _ -> {}).validity(), variant);
  }

  /** Runs a plan and records its messages. */
  static RunRecord run(Plan plan, ProgramSource program) {
    return run(plan, program, RunObserver.NONE);
  }

  static RunRecord run(Plan plan, ProgramSource program, RunObserver observer) {
    return RunSpec.of(plan, program).run(observer, new MessageJournal());
  }

  /** Simulates a state's run again, and stops it at the state's current time. */
  RunRecord runUntil(GameState now) {
    long loopNanos = now.run().record().timing().beganNanos() + now.nanos();
    return run(now.plan(), program, Cutoff.after(loopNanos));
  }

  /** Returns the messages that are sent when a plan runs. */
  List<Sent> sentIn(Plan plan) {
    return GameState.sent(run(plan, program));
  }

  /**
   * Returns whether a client request makes a node send any message to another node or a service.
   */
  boolean hasMessages() {
    return !sentAfter(firstRequest()).isEmpty();
  }

  /** Returns the move that sends the first node the first request that the page offers. */
  Choice firstRequest() {
    return Choice.ask(nodes().getFirst(), new Requests(beginning).next().getFirst());
  }

  /** Returns all messages of the run that has only one move. */
  List<Sent> sentAfter(Choice move) {
    return GameState.sent(after(List.of(move)).run().record());
  }

  /** Returns the links of the program's {@link Overlay}. Only the first call simulates a run. */
  List<List<String>> overlay() {
    if (overlay == null) {
      overlay = Overlay.of(this);
    }
    return overlay;
  }

  /** Returns whether a message travels between two nodes, rather than to or from a service. */
  boolean isAmongNodes(DecisionName message) {
    return nodes().containsAll(List.of(message.subject().split(">")));
  }

  /**
   * Returns whether the program claims to tolerate the fault that a choice injects. No program has
   * to tolerate an unresponsive service.
   */
  boolean isPromised(Choice choice) {
    return choice.act().hardship.stream().allMatch(promises::tolerates)
        && (choice.act() != Act.KILL || !neverKilled().contains(choice.node()))
        && (choice.act() != Act.LOSE || choice.message().stream().allMatch(this::isAmongNodes));
  }

  /** Names the kind of fault that a choice injects, as narrowly as {@link #isPromised} decides. */
  String nameOfFault(Choice choice) {
    boolean isKindTolerated = choice.act().hardship.stream().allMatch(promises::tolerates);
    return switch (choice.act()) {
      case KILL -> isKindTolerated ? "a crash of " + choice.node() : "crashes";
      case LOSE -> isKindTolerated ? "lost messages to or from a service" : "lost messages";
      case TWICE -> "duplicates";
      case CUT -> "partitions";
      case ARRIVE, ALL, WAIT, ASK, REPLAY ->
          throw new IllegalArgumentException(choice + " is not a fault");
    };
  }

  /** Returns the nodes whose crash the program does not tolerate, although it tolerates others. */
  List<String> neverKilled() {
    return promises.down() == Promises.Down.ALL_BUT_FIRST ? nodes().subList(0, 1) : List.of();
  }

  /**
   * Returns options that demand only the crash tolerance and durability that the program claims.
   */
  TestOptions promised(boolean hasKills) {
    int count = nodes().size();
    int maxDown =
        switch (promises.down()) {
          case MINORITY -> (count - 1) / 2;
          case ALL_BUT_ONE, ALL_BUT_FIRST -> count - 1;
          case ALL -> count;
        };
    return checked(
        beginning.options(),
        maxDown,
        promises.durability(),
        hasKills ? promises.consistencyModelsAfterKills() : promises.consistencyModels());
  }

  /**
   * Describes the limits of the program's crash tolerance. The result is empty if the tolerance is
   * unlimited, or if the program tolerates no crashes.
   */
  String limitsOfKills() {
    if (!promises.tolerates(Hardship.KILL)) {
      return "";
    }
    TestOptions killed = promised(true);
    int maxDown = killed.adversity().maxDown().orElseThrow();
    List<String> limits = new ArrayList<>();
    if (!neverKilled().isEmpty()) {
      limits.add(neverKilled().getFirst() + " must not crash");
    } else if (maxDown < nodes().size()) {
      limits.add(
          PlainText.format("at most %d of %d nodes may be down at once", maxDown, nodes().size()));
    }
    if (promises.durability() == Durability.SURVIVORS) {
      limits.add("data held only by a crashed node may be lost");
    }
    if (!killed.demands().equals(promised(false).demands())) {
      limits.add(
          "transactions guarantee only " + String.join(", ", killed.demands().consistencyModels()));
    }
    return String.join("; ", limits);
  }

  /**
   * Returns whether a run has only faults that the program claims to tolerate, and fails even by
   * the program's own guarantees. Unlike {@link Blame}, it runs no experiment on the faults.
   */
  boolean isPromiseBroken(List<Choice> choices, GameState broken) {
    return choices.stream().allMatch(this::isPromised) && !isWithinLimitsOfKills(broken.plan());
  }

  /** Returns whether a failing plan meets the weaker guarantees that hold when nodes crash. */
  boolean isWithinLimitsOfKills(Plan failing) {
    return failing.faults().stream().anyMatch(span -> span.kind() == NemesisKind.KILL)
        && !moment(failing.withOptions(promised(true)), Set.of(), Set.of()).isBroken();
  }

  // ----------------------------------------------------------------------------------- one choice

  /** Applies one more choice. */
  GameState next(GameState before, Choice choice) {
    Act act = choice.act();
    String node = choice.node();
    long at = before.nanos() + ACT_NANOS;
    long now =
        TURN_NANOS + (act == Act.WAIT ? ObservedState.nextWordNanos(this, before) : before.nanos());
    List<PlannedOperation> operations = new ArrayList<>(before.plan().operations());
    List<FaultSpan> faults = new ArrayList<>(before.plan().faults());
    Set<String> down = new TreeSet<>(before.down());
    Set<String> cut = new TreeSet<>(before.cut());
    SortedMap<DecisionName, Long> decisions = holding(before, now);
    switch (act) {
      case ARRIVE, LOSE, TWICE ->
          before.about(choice).ifPresent(sent -> decide(sent, act, at, now, decisions));
      case ALL -> before.flying().forEach(sent -> hold(sent, at, decisions));
      case WAIT -> {}
      case REPLAY -> throw new IllegalArgumentException("There is no recorded run to replay.");
      case ASK -> {
        int client = freeClient(before, node);
        new Requests(before.plan())
            .invocations(choice.ask().orElseThrow())
            .forEach(ask -> operations.add(new PlannedOperation(at, client, ask)));
      }
      case KILL -> {
        if (down.add(node)) {
          faults.add(new FaultSpan(NemesisKind.KILL, at, FOREVER_NANOS, List.of(node)));
        } else {
          down.remove(node);
          end(faults, span -> span.nodes().contains(node), at);
        }
      }
      case CUT -> {
        if (!cut.add(node)) {
          cut.remove(node);
        }
      }
    }
    if (!cut.equals(before.cut())) {
      end(faults, span -> span.kind() == NemesisKind.PARTITION, at - 1);
      if (!cut.isEmpty()) {
        var partition =
            Partition.of(nodes(), (one, other) -> cut.contains(one) || cut.contains(other));
        faults.add(new FaultSpan(at, FOREVER_NANOS, partition, ""));
      }
    }
    // Drop the messages that cross the partition now, so that they cannot arrive after it heals.
    before.flying().stream()
        .filter(sent -> isCut(sent, cut) && decisions.containsKey(sent.name()))
        .forEach(sent -> hold(sent, at + ACT_NANOS, decisions));
    Plan plan = before.plan().withOperations(operations).withFaults(faults);
    return moment(plan.withDecisions(decisions).withEnd(now), down, cut);
  }

  /** Returns the decisions so far, with all messages in flight delayed until the given time. */
  static SortedMap<DecisionName, Long> holding(GameState now, long untilNanos) {
    SortedMap<DecisionName, Long> decisions = new TreeMap<>(now.plan().decisions());
    now.flying().forEach(sent -> hold(sent, untilNanos, decisions));
    return decisions;
  }

  /**
   * Delays a message until the given time. Other messages to the same node can still be delivered
   * before it.
   */
  private static void hold(Sent sent, long untilNanos, SortedMap<DecisionName, Long> decisions) {
    decisions.put(sent.name(), untilNanos - sent.message().sentNanos());
    decisions.put(named(Kind.LATENCY, sent.name()), 0L);
  }

  private static DecisionName named(Kind kind, DecisionName name) {
    return new DecisionName(kind, name.subject(), name.number(), name.copy());
  }

  /** Records the fate of a message. */
  private static void decide(
      Sent sent, Act act, long at, long now, SortedMap<DecisionName, Long> decisions) {
    DecisionName name = sent.name();
    DecisionName copy = new DecisionName(Kind.COPY, name.subject(), name.number(), 0);
    if (act == Act.LOSE) {
      decisions.remove(name);
      decisions.remove(named(Kind.LATENCY, name));
      if (name.copy() == 1) {
        decisions.remove(copy);
      } else {
        decisions.put(named(Kind.LOSS, name), 1L);
      }
      return;
    }
    hold(sent, at, decisions);
    if (act == Act.TWICE) {
      decisions.put(copy, 1L);
      DecisionName second = new DecisionName(Kind.HOLD, name.subject(), name.number(), 1);
      hold(new Sent(second, sent.message()), now, decisions);
    }
  }

  private boolean isCut(Sent sent, Set<String> cut) {
    return isAmongNodes(sent.name())
        && (cut.contains(sent.message().sender()) || cut.contains(sent.message().dest()));
  }

  private static void end(List<FaultSpan> faults, Predicate<FaultSpan> which, long at) {
    faults.replaceAll(span ->
        span.stopNanos() == FOREVER_NANOS && which.test(span)
            ? span.at(span.startNanos(), at)
            : span);
  }

  /** Returns a client of the node that is not waiting for a reply. */
  private int freeClient(GameState now, String node) {
    int client = nodes().indexOf(node);
    boolean isBusy =
        now.run().record().history().stream()
            .filter(one -> !one.isFinal() && one.completedNanos() > now.nanos())
            .anyMatch(one -> one.process() % CONCURRENCY == client);
    return isBusy ? client + nodes().size() : client;
  }
}
