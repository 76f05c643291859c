package glomers.bench.run;

import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.Unanswered;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Distinguishes unanswered calls from numbered one-way gossip, which looks the same on the network.
 * It replays a simulation, and acknowledges the requests on the receiver's behalf from the end of
 * the faults on. Only a sender that was waiting for replies then stops resending.
 */
public final class AcknowledgedReplay implements RunObserver {

  private final Unanswered.Call call;
  private ActiveRun run;

  /** Sees the requests but not their acknowledgements; empty until the faults have ended. */
  private Optional<UnansweredCalls> resends = Optional.empty();

  private AcknowledgedReplay(Unanswered.Call call) {
    this.call = call;
  }

  /**
   * Returns a record that keeps its unanswered call only if acknowledgements end the resending. The
   * record of processes is returned unchanged, because a replay would double the real time.
   *
   * @param spec the inputs that produced the record
   */
  public static RunRecord confirmCall(RunRecord record, RunSpec spec) {
    Optional<Unanswered.Call> call = record.finalState().unanswered().call();
    return call.isEmpty() || !spec.isSimulated() || stopsResending(call.get(), spec)
        ? record
        : record.withUnanswered(
            new Unanswered(record.finalState().unanswered().request(), Optional.empty()));
  }

  private static boolean stopsResending(Unanswered.Call call, RunSpec spec) {
    var replay = new AcknowledgedReplay(call);
    try {
      // A node that crashes on the acknowledgement did not expect one.
      return spec.run(replay).failure().isEmpty()
          && replay.resends.filter(resends -> resends.first().isEmpty()).isPresent();
    } catch (Guest.Unsupported | CancellationException _) {
      return false;
    }
  }

  @Override
  public void starts(ActiveRun started) {
    run = started;
  }

  @Override
  public void mainPhaseEnds() {
    resends = Optional.of(new UnansweredCalls(run.options.nodes(), run.settledNanosFromNow()));
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    if (resends.isPresent() && fate == Fate.DELIVERED && isRequest(packet)) {
      resends.get().saw(packet, fate, nowNanos);
      // The reply keeps the request's fields, in case the sender identifies a request by them.
      ObjectNode reply = packet.body().put("type", call.type() + "_ok");
      reply.set("in_reply_to", reply.get("msg_id"));
      run.loop.post(() -> run.network.send(call.dest(), call.src(), reply));
    }
  }

  private boolean isRequest(Packet packet) {
    return packet.src().equals(call.src())
        && packet.dest().equals(call.dest())
        && packet.type().equals(call.type());
  }
}
