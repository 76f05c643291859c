package glomers.bench.run;

import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ReplyShape;
import glomers.bench.client.RpcClient;
import glomers.bench.client.RpcClient.Result;
import glomers.bench.client.ValueShape;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.plan.PlanFormatException;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.Unanswered;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Executes operations sequentially against one node, or also against a second node after a timeout.
 * After an operation with an unknown outcome, it continues as a new client process, because the old
 * process's operation may still be in progress.
 */
final class Worker {

  private final ActiveRun run;
  final int id;
  final String node;

  /** The nodes to try, in order. The next node is tried if a request's outcome is unknown. */
  private final List<String> asked;

  private int process;
  private RpcClient rpc;

  /** The client that had to give up most recently, because it got no definite reply. */
  private Optional<RpcClient> abandoned = Optional.empty();

  private final Queue<Runnable> waiting = new ArrayDeque<>();
  boolean isBusy;

  Worker(ActiveRun run, int id, String node) {
    this.run = run;
    this.id = id;
    this.node = node;
    List<String> nodes = run.options.nodes();
    boolean isPatient = run.options.load().patienceSeconds().isEmpty() || nodes.size() == 1;
    this.asked =
        isPatient
            ? List.of(node)
            : List.of(node, nodes.get((nodes.indexOf(node) + 1) % nodes.size()));
    open(id);
  }

  private void open(int number) {
    process = number;
    rpc = new RpcClient(run.loop, run.network, "c" + process);
  }

  /**
   * Executes an operation after the earlier ones have completed.
   *
   * @param finalRound its round in the final phase; 0 outside that phase
   */
  void invoke(Invocation invocation, int finalRound, Consumer<Operation> onEnd) {
    invoke(invocation, finalRound, run::elapsedNanos, onEnd);
  }

  /**
   * Executes an operation after the earlier ones have completed.
   *
   * @param invokedNanos supplies the time at which the history records the invocation
   */
  void invoke(
      Invocation invocation, int finalRound, LongSupplier invokedNanos, Consumer<Operation> onEnd) {
    waiting.add(() -> {
      var operation = new OpenOperation(invocation, finalRound, invokedNanos.getAsLong(), onEnd);
      runClientCode(invocation, () -> run.workload.invoke(invocation, operation));
    });
    invokeNext();
  }

  /**
   * Runs a workload's code for an operation. An edited plan may hold a malformed operation, and
   * whether a client can perform it also depends on the node's reply.
   *
   * @throws PlanFormatException if the code fails and the operation is malformed
   */
  private void runClientCode(Invocation invocation, Runnable code) {
    try {
      code.run();
    } catch (PlanFormatException ofNextOperation) {
      throw ofNextOperation;
    } catch (RuntimeException e) {
      if (invocation.flaw(run.workload.inputs()).isEmpty()) {
        throw e;
      }
      throw new PlanFormatException(
          PlainText.format(
              "At %s, client %d cannot perform the plan's operation '%s' with the input %s. Correct its \"ask\" or \"with\", or remove it.",
              Seconds.of(run.elapsedNanos()), id, invocation.function(), invocation.input()),
          e);
    }
  }

  /** Returns the current client, and the latest client that gave up on a request. */
  List<RpcClient> recentClients() {
    return Stream.concat(abandoned.stream(), Stream.of(rpc)).toList();
  }

  private void invokeNext() {
    if (!isBusy && !waiting.isEmpty()) {
      isBusy = true;
      waiting.remove().run();
    }
  }

  /** The operation in progress. */
  private final class OpenOperation implements Attempt {
    private final Invocation invocation;
    private final int finalRound;
    private final Consumer<Operation> onEnd;
    private final int index = run.beginOperation(this::unfinished);
    private final long invokedNanos;
    private final long timeoutNanos = run.workload.callTimeout().toNanos();
    private JsonNode input;

    /** The node that the client asked. If it asked two, this is the one whose reply counted. */
    private String target = node;

    private boolean isOpen = true;

    /** Names the current request in an error, if it is not the operation's first request. */
    private String laterRequest = "";

    private int requests;

    OpenOperation(
        Invocation invocation, int finalRound, long invokedNanos, Consumer<Operation> onEnd) {
      this.invocation = invocation;
      this.input = invocation.input();
      this.finalRound = finalRound;
      this.invokedNanos = invokedNanos;
      this.onEnd = onEnd;
      run.observer.operation(unfinished());
    }

    private Operation unfinished() {
      String why = "the run was aborted before this operation completed";
      return operation(Outcome.INFO, Json.nothing(), ErrorKind.OTHER, why);
    }

    private Operation operation(
        Outcome outcome, JsonNode output, ErrorKind errorKind, String error) {
      return new Operation(
          index,
          process,
          target,
          invocation.function(),
          input,
          invokedNanos,
          outcome,
          run.elapsedNanos(),
          output,
          errorKind,
          error,
          finalRound);
    }

    @Override
    public int process() {
      return process;
    }

    @Override
    public void call(
        ObjectNode request, Map<String, ValueShape> keys, Consumer<ObjectNode> onReply) {
      ReplyShape shape = new ReplyShape(request.get("type").stringValue() + "_ok", keys);
      laterRequest =
          requests++ == 0
              ? ""
              : HistoryWriter.laterRequestPrefix(request.path("type").asString(""));
      long patienceNanos = (long) (run.options.load().patienceSeconds().orElse(0) * 1e9);
      List<String> nodes = finalRound == 0 ? asked : List.of(node);
      long sentNanos = run.elapsedNanos();
      rpc.call(
          nodes,
          request,
          patienceNanos,
          timeoutNanos,
          result -> {
            if (result instanceof Result.TimedOut(String stray) && stray.isEmpty()) {
              awaitLateReply(request, sentNanos);
            }
            take(result, shape, onReply);
          });
    }

    private void awaitLateReply(ObjectNode request, long sentNanos) {
      String type = request.path("type").asString("");
      run.unansweredRequests.timedOut(
          rpc.name(),
          request.get("msg_id").asLong(),
          new Unanswered.Request(index, type, rpc.silentNodes().getFirst(), sentNanos));
    }

    private void take(Result result, ReplyShape shape, Consumer<ObjectNode> onReply) {
      switch (result) {
        case Result.Answered(ObjectNode answer, String by) -> {
          repliedFrom(by);
          shape
              .flaw(answer)
              .ifPresentOrElse(
                  flaw -> unknown(ErrorKind.MALFORMED_REPLY, flaw + ": " + answer),
                  () -> runClientCode(invocation, () -> onReply.accept(answer)));
        }
        case Result.Refused refusal -> refused(refusal);
        case Result.TimedOut(String stray) -> {
          ErrorKind kind = stray.isEmpty() ? ErrorKind.NO_ANSWER : ErrorKind.MALFORMED_REPLY;
          fail(false, kind, "no answer within " + Seconds.of(timeoutNanos) + stray);
        }
      }
    }

    /**
     * Ignores a sender to which a node forwarded the request, because the client did not ask it.
     */
    private void repliedFrom(String sender) {
      target = rpc.hasAsked(sender) ? sender : node;
    }

    private void refused(Result.Refused refusal) {
      repliedFrom(refusal.node());
      String name = refusal.known().map(PlainText::label).orElse("error " + refusal.code());
      ErrorKind kind =
          switch (refusal.known().orElse(null)) {
            case KEY_DOES_NOT_EXIST -> ErrorKind.NO_SUCH_KEY;
            case PRECONDITION_FAILED -> ErrorKind.PRECONDITION_FAILED;
            case CRASH -> ErrorKind.CRASHED;
            case null, default -> ErrorKind.REFUSED;
          };
      boolean isDefinite = refusal.isDefinite() && run.workload.trustsDefiniteErrors();
      fail(isDefinite, kind, name + ": " + refusal.text());
    }

    /**
     * Completes the operation without success. It counts as failed if the error is definite or the
     * operation is idempotent.
     */
    private void fail(boolean isDefinite, ErrorKind kind, String error) {
      boolean isFailure = isDefinite || run.workload.isIdempotent(invocation.function());
      end(isFailure ? Outcome.FAIL : Outcome.INFO, Json.nothing(), kind, error);
    }

    @Override
    public void asked(JsonNode asked) {
      input = asked;
    }

    @Override
    public void ok(JsonNode output) {
      end(Outcome.OK, output, ErrorKind.NONE, "");
    }

    @Override
    public void unknown(ErrorKind kind, String error) {
      end(Outcome.INFO, Json.nothing(), kind, error);
    }

    private void end(Outcome outcome, JsonNode output, ErrorKind errorKind, String error) {
      if (!isOpen) {
        throw new IllegalStateException("a " + invocation.function() + " completed twice");
      }
      isOpen = false;
      Operation operation =
          operation(outcome, output, errorKind, error.isEmpty() ? "" : laterRequest + error);
      run.endOperation(operation);
      if (outcome == Outcome.INFO) {
        rpc.close();
        if (rpc.retriable().isPresent()) {
          abandoned = Optional.of(rpc);
        }
        // As in Jepsen, add the number of workers, so that the workers' process numbers stay
        // distinct.
        int step = Math.max(run.options.load().concurrency(), run.options.nodes().size());
        open(run.unusedProcess(process + step, step));
      }
      // Defer the callback, because it may start the next operation before this one has completed.
      run.loop.after(
          0,
          () -> {
            isBusy = false;
            runClientCode(invocation, () -> onEnd.accept(operation));
            invokeNext();
          });
    }
  }
}
