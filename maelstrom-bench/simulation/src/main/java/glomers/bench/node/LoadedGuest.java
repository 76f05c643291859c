package glomers.bench.node;

import glomers.bench.network.Packet;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.MessageCodec;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * An incarnation of a {@link LoadedProgram}, which runs in its own {@link JavaEnvironment}. While
 * the node sleeps, its input, its output and its timers wait, as they do in a process.
 */
final class LoadedGuest extends JavaGuest {

  private final JavaEnvironment environment;
  private final Queue<Runnable> unsent = new ArrayDeque<>();
  private final Queue<Packet> unread = new ArrayDeque<>();

  LoadedGuest(
      NodeProgram<?, ?> program,
      MessageCodec codec,
      List<String> arguments,
      World world,
      JavaEnvironment environment) {
    super(program, codec, arguments, world);
    this.environment = environment;
  }

  @Override
  public void receive(Packet packet) {
    unread.add(packet);
    catchUp();
  }

  @Override
  public void runTimers() {
    catchUp();
    if (isAwake()) {
      environment.run(super::runTimers);
    }
  }

  private void catchUp() {
    while (isAwake() && !unsent.isEmpty()) {
      unsent.remove().run();
    }
    while (isAwake() && !unread.isEmpty()) {
      environment.run(() -> super.receive(unread.remove()));
    }
  }

  private boolean isAwake() {
    return environment.remainingSleepNanos() == 0;
  }

  @Override
  public long nextTimerNanos() {
    return isAwake() ? super.nextTimerNanos() : environment.nanoTime();
  }

  @Override
  void send(String src, String dest, byte[] json, Origin origin) {
    if (isAwake()) {
      super.send(src, dest, json, origin);
    } else {
      unsent.add(() -> super.send(src, dest, json, origin));
    }
  }

  @Override
  public long nanoTime() {
    return environment.nanoTime();
  }

  @Override
  public long wallClockMillis() {
    return TimeUnit.NANOSECONDS.toMillis(environment.wallClockNanos());
  }
}
