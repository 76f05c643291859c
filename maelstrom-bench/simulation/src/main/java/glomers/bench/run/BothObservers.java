package glomers.bench.run;

import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.log.LogSink;

/** Notifies two observers in order; see {@link RunObserver#and}. */
record BothObservers(RunObserver first, RunObserver second) implements RunObserver {

  @Override
  public LogSink openLog(String node) {
    return first.openLog(node);
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    first.saw(packet, fate, nowNanos);
    second.saw(packet, fate, nowNanos);
  }

  @Override
  public void starts(ActiveRun run) {
    first.starts(run);
    second.starts(run);
  }

  @Override
  public void began(long loopNanos) {
    first.began(loopNanos);
    second.began(loopNanos);
  }

  @Override
  public void operation(Operation operation) {
    first.operation(operation);
    second.operation(operation);
  }

  @Override
  public void syncBegins(String node) {
    first.syncBegins(node);
    second.syncBegins(node);
  }

  @Override
  public void fault(FaultEvent event) {
    first.fault(event);
    second.fault(event);
  }

  @Override
  public void mainPhaseEnds() {
    first.mainPhaseEnds();
    second.mainPhaseEnds();
  }

  @Override
  public void awaitsRecovery() {
    first.awaitsRecovery();
    second.awaitsRecovery();
  }

  @Override
  public void checks(String checker, int operations) {
    first.checks(checker, operations);
    second.checks(checker, operations);
  }
}
