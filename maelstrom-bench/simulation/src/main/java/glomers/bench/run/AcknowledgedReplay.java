package glomers.bench.run;

import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.recording.Unanswered;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Distinguishes unanswered calls from numbered one-way gossip, which looks the same on the network.
 * It replays a simulation, and acknowledges the requests on the receiver's behalf once the main
 * phase has ended. Only a sender that was waiting for replies then stops resending.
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
   * Returns whether acknowledgements make the sender stop resending.
   *
   * @param spec the inputs of the simulation that had the unanswered call
   */
  public static boolean stopsResending(Unanswered.Call call, RunSpec spec) {
    var replay = new AcknowledgedReplay(call);
    try {
      // A node that crashes on the acknowledgement did not expect one.
      return spec.run(replay).failure().isEmpty()
          && replay.resends.filter(resends -> !resends.hasLateResends()).isPresent();
    } catch (Guest.Unsupported _) {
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
