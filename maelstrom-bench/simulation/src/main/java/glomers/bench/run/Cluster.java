package glomers.bench.run;

import glomers.bench.client.ReplyShape;
import glomers.bench.client.RpcClient;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.history.MemoryLoss;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.nemesis.NodeFault;
import glomers.bench.node.NodeOutput;
import glomers.bench.node.NodeOutput.FailureListener;
import glomers.bench.node.ServerNode;
import glomers.bench.node.log.Invariants;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.NodeLogs;
import glomers.bench.recording.RunRecord.Failure;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes under test and their setup: {@code init}, followed by the workload's setup requests.
 *
 * <p>Simulated nodes start 2 µs apart, so that they read different times.
 *
 * <p>Maelstrom's setup requests reach the nodes of a large cluster at different times, so a peer's
 * gossip can overtake {@code topology}. A run has that order if it {@link RunSpec#hasLateSetup}.
 */
final class Cluster {

  private static final long INIT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long SETUP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long MAX_INIT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Processes never start in the same microsecond, and programs seed their RNGs with that time. */
  private static final long STAGGER_NANOS = 2_000;

  /**
   * On Maelstrom, a node can wait this long between its {@code init} and the first node's setup.
   */
  private static final long MAX_SETUP_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Maelstrom takes up to about this long to send a setup request to each of 25 nodes. */
  private static final long SETUP_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(45);

  /** The number of the first setup client, which is higher than any worker's process number. */
  private static final int FIRST_CLIENT = 1_000_000_000;

  /** The times at which nodes were killed, or exited because of a disk fault. */
  final List<MemoryLoss> memoryLosses = new ArrayList<>();

  private final ActiveRun run;
  private final SetupTimeouts timeouts;
  private final List<ObjectNode> setupCalls;
  private final Map<String, ServerNode> nodes = new LinkedHashMap<>();
  private final Map<String, Integer> incarnationsByNode = new HashMap<>();
  private final Map<String, Integer> clientsByNode = new HashMap<>();
  private final List<NodeOutput> outputs = new ArrayList<>();
  private final Invariants invariants = new Invariants();
  private int nextClient = FIRST_CLIENT;

  Cluster(ActiveRun run) {
    this.run = run;
    this.timeouts = new SetupTimeouts(run);
    this.setupCalls = run.workload.setupCalls();
    List<String> names = run.options.nodes();
    ServerNode.Factory factory = run.spec.program().nodes(names.size(), run.spec.arguments());
    for (String name : names) {
      FailureListener listener =
          (isCrash, sentence) ->
              run.failed(
                  isCrash
                      ? new Failure(
                          true, sentence, name, Optional.empty(), nodes.get(name).lastStep())
                      : new Failure(false, sentence));
      var output =
          new NodeOutput(name, run.loop, run.network, run.observer.openLog(name), listener);
      output
          .logRecorder()
          .setBudget(run.journal.keepsMessages() ? NodeLogs.BUDGET_BYTES / names.size() : 0);
      output.share(invariants);
      outputs.add(output);
      ServerNode node = factory.create(output, run.chance, run.decisions);
      run.options.adversity().clockTickNanos().ifPresent(node::setWallTickNanos);
      node.observeSyncs(() -> run.syncBegins(name));
      nodes.put(name, node);
      incarnationsByNode.put(name, 0);
      run.network.attach(name, node);
    }
  }

  void recordOrigins(OriginLog log) {
    outputs.forEach(output -> output.recordOrigins(log));
  }

  /** Starts all nodes, and calls back when each has replied to all setup requests. */
  void start(Runnable onReady) {
    Runnable onSetUp =
        atLast(
            nodes.size(),
            () -> {
              timeouts.endSetup();
              outputs.forEach(NodeOutput::clientsStart);
              onReady.run();
            });
    Runnable onInitialized =
        atLast(
            nodes.size(),
            () -> {
              run.network.allAreThere();
              setUp(onSetUp);
            });
    long staggerNanos =
        run.spec.isSimulated()
            ? run.decisions
                .about(Decisions.ALL_NODES)
                .decide(Kind.STAGGER, 0, 0, STAGGER_NANOS, _ -> STAGGER_NANOS)
            : 0;
    nodes.forEach(
        (name, node) -> node.startAfter(staggerNanos * run.options.nodes().indexOf(name)));
    nodes.values().forEach(ServerNode::awaitSystem); // before the init timeout starts
    // Delay each init slightly, as for real processes, so that a peer's message sometimes arrives
    // before a node's init.
    Decisions.Draw delay = random -> random.nextLong(MAX_INIT_DELAY_NANOS);
    for (String name : nodes.keySet()) {
      long delayNanos = run.decisions.about(name).decide(Kind.START, 0, 0, 0, delay);
      run.loop.after(delayNanos, () -> sendAll(name, List.of(init(name)), onInitialized));
    }
  }

  /**
   * Sends the workload's setup requests. In a late setup, they follow a pause, and about half of
   * them lag.
   */
  private void setUp(Runnable onSetUp) {
    boolean isUneven = run.spec.hasLateSetup() && !setupCalls.isEmpty();
    Decisions.Draw pause = random -> isUneven ? random.nextLong(MAX_SETUP_PAUSE_NANOS) : 0;
    Decisions.Draw lag = random -> isUneven ? random.nextLong(2) * SETUP_LAG_NANOS : 0;
    long pauseNanos = run.decisions.about(Decisions.ALL_NODES).decide(Kind.START, 1, 0, 0, pause);
    for (String name : nodes.keySet()) {
      long delayNanos = pauseNanos + run.decisions.about(name).decide(Kind.START, 1, 0, 0, lag);
      // A timer of 0 would change the order of simultaneous events in stored plans.
      if (delayNanos == 0) {
        sendAll(name, setupCalls, onSetUp);
      } else {
        run.loop.after(delayNanos, () -> sendAll(name, setupCalls, onSetUp));
      }
    }
  }

  /** Returns a callback that runs the action on the last of the given number of calls. */
  private static Runnable atLast(int calls, Runnable action) {
    int[] left = {calls};
    return () -> {
      if (--left[0] == 0) {
        action.run();
      }
    };
  }

  /** Returns a node as the target of faults. */
  NodeFault.Target target(String name) {
    return new NodeFault.Target() {
      @Override
      public ServerNode node() {
        return nodes.get(name);
      }

      @Override
      public String kill() {
        return Cluster.this.kill(name);
      }

      @Override
      public void exit(NemesisKind cause, String reason) {
        String disk = kill();
        String what = name + " ended: " + reason + (disk.isEmpty() ? "" : "; it" + disk);
        run.nemesis.note(
            new FaultEvent(run.elapsedNanos(), cause, true, List.of(name), what, what));
      }

      @Override
      public void restart(Runnable onReady) {
        Cluster.this.restart(name, onReady);
      }
    };
  }

  /** Kills a node, and returns a description of what its disk keeps and loses. */
  private String kill(String name) {
    memoryLosses.add(new MemoryLoss(name, run.elapsedNanos()));
    incarnationsByNode.merge(name, 1, Integer::sum);
    return nodes.get(name).kill();
  }

  /**
   * Restarts a killed node. As on Maelstrom, the node receives only {@code init}. Plans of older
   * releases lack this decision, and repeat all setup requests.
   */
  private void restart(String name, Runnable onReady) {
    run.network.dropRequests(name); // they would otherwise arrive before init
    nodes.get(name).start();
    List<ObjectNode> calls = new ArrayList<>(List.of(init(name)));
    int incarnation = incarnationsByNode.get(name);
    if (!setupCalls.isEmpty()
        && run.decisions.about(name).decide(Kind.SETUP, incarnation, 0, 1, _ -> 0) != 0) {
      calls.addAll(setupCalls);
    }
    sendAll(name, calls, onReady);
  }

  /** Reports any node that has exited and whose exit has not been reported yet. */
  void checkAllAreUp() {
    nodes.values().forEach(ServerNode::checkIsUp);
  }

  /** Queries all nodes, and returns the non-empty results by node name. */
  <T> Map<String, T> ask(Function<ServerNode, Optional<T>> query) {
    Map<String, T> answers = new LinkedHashMap<>();
    nodes.forEach((name, node) -> query.apply(node).ifPresent(answer -> answers.put(name, answer)));
    return answers;
  }

  /** Returns the nodes' STDERR, with times counted from the given time on the loop's clock. */
  NodeLogs logs(long originNanos) {
    return NodeLogs.merge(outputs, invariants, originNanos);
  }

  void stop() {
    nodes.values().forEach(ServerNode::kill); // signal all first, so that they exit in parallel
    nodes.values().forEach(ServerNode::stop);
  }

  private ObjectNode init(String name) {
    ObjectNode request = Json.request("init").put("node_id", name);
    nodes.keySet().forEach(request.putArray("node_ids")::add);
    return request;
  }

  /**
   * Sends requests to a node in sequence, each from a new client. In decisions, these clients are
   * numbered per node, so that removing one node from a plan does not affect the others.
   */
  private void sendAll(String name, List<ObjectNode> calls, Runnable onDone) {
    if (calls.isEmpty()) {
      onDone.run();
      return;
    }
    String type = calls.getFirst().get("type").stringValue();
    long timeoutNanos = type.equals("init") ? INIT_TIMEOUT_NANOS : SETUP_TIMEOUT_NANOS;
    int incarnation = incarnationsByNode.get(name);
    nextClient = run.unusedProcess(nextClient, 1);
    run.network.expectSetupClient(
        "c" + nextClient, "c-" + name + "-" + clientsByNode.merge(name, 1, Integer::sum));
    RpcClient client = new RpcClient(run.loop, run.network, "c" + nextClient);
    if (timeouts.isActive()) {
      timeouts.after(timeoutNanos, client::timeOut);
    }
    client.call(
        List.of(name),
        calls.getFirst(),
        0,
        timeoutNanos + (timeouts.isActive() ? SetupTimeouts.MAX_EXTENSION_NANOS : 0),
        result -> {
          client.close();
          if (incarnationsByNode.get(name) != incarnation) {
            return; // the node was killed, and its restart repeats the setup
          }
          String failure = failure(result, type, timeoutNanos);
          if (failure.isEmpty()) {
            sendAll(name, calls.subList(1, calls.size()), onDone);
          } else {
            run.failed(new Failure(true, name + failure + nodes.get(name).lastOutput()));
          }
        });
  }

  /** Describes why a request failed, for printing after the node's name; empty if it succeeded. */
  private static String failure(RpcClient.Result result, String type, long timeoutNanos) {
    return switch (result) {
      case RpcClient.Result.Answered(ObjectNode answer, _) ->
          new ReplyShape(type + "_ok", Map.of())
              .flaw(answer)
              .map(flaw -> " answered " + type + " with " + answer + ", but " + flaw + ".")
              .orElse("");
      case RpcClient.Result.Refused(int code, String text, _) ->
          " refused " + type + " with error " + code + ": " + text + ".";
      case RpcClient.Result.TimedOut(String stray) ->
          PlainText.format(
              " did not reply to %s within %s%s.", type, Seconds.of(timeoutNanos), stray);
    };
  }
}
