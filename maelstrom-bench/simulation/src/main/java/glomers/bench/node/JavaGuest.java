package glomers.bench.node;

import glomers.bench.network.Packet;
import glomers.bench.node.origin.JavaOrigins;
import glomers.bench.node.origin.Origin;
import glomers.core.message.Message;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.OpenRequest;
import glomers.core.runtime.Platform;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.runtime.wire.MessageEncoder;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * An incarnation of a program built on {@code maelstrom-core}. It uses the same node host and the
 * same message serialization as when the program runs as a process.
 */
public class JavaGuest implements Guest, Platform {

  private final World world;
  private final MessageCodec codec;
  private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();
  private final MessageEncoder encoder;
  private final NodeHost host;

  /** Null unless the run records origins, which keeps other runs fast. */
  private final JavaOrigins origins;

  @SuppressWarnings("this-escape") // the host only stores its platform until init arrives
  public JavaGuest(
      NodeProgram<?, ?> program, MessageCodec codec, List<String> arguments, World world) {
    this.world = world;
    this.codec = codec;
    this.origins = world.output().origins().isPresent() ? new JavaOrigins() : null;
    this.encoder = codec.newEncoder(encoded::writeBytes);
    this.host = new NodeHost(program, Options.parse(arguments), this);
  }

  @Override
  public void receive(Packet packet) {
    deliver(packet);
    host.runTimers();
  }

  protected void deliver(Packet packet) {
    if (origins != null) {
      origins.receives(packet, host.node().isPresent());
    }
    codec.decodeLines(packet.json()).forEach(host::receive);
  }

  @Override
  public void runTimers() {
    host.runTimers();
  }

  @Override
  public long nextTimerNanos() {
    return host.nextTimerNanos();
  }

  protected Optional<OpenRequest> currentRequest() {
    return host.currentRequest();
  }

  /** Returns the node object; empty before {@code init}. */
  public Optional<Object> node() {
    return host.node();
  }

  @Override
  public Optional<String> waitsFor() {
    return host.waitsFor();
  }

  @Override
  public long nanoTime() {
    return world.nanoTime();
  }

  @Override
  public long wallClockMillis() {
    return TimeUnit.NANOSECONDS.toMillis(world.wallClockNanos());
  }

  @Override
  public RandomGenerator random() {
    return world.random();
  }

  @Override
  public void transmit(Message<?> message) {
    encoded.reset();
    encoder.write(message);
    encoder.flush();
    Origin origin = origins == null ? Origin.UNKNOWN : origins.here(message.msgId().isPresent());
    send(message.src(), message.dest(), RoundTrip.ofEncoded(encoded.toByteArray()), origin);
  }

  protected void send(String src, String dest, byte[] json, Origin origin) {
    world.send(src, dest, json, origin);
  }

  @Override
  public Runnable timerAction(Runnable action) {
    return origins == null ? action : origins.continuing(action);
  }

  @Override
  public Disk disk(String folder, String file) {
    return world.disk();
  }

  @Override
  public MessageCodec codec() {
    return codec;
  }

  @Override
  public void log(String line) {
    world.log(line);
  }

  /** Returns whether, in a process, another thread would be running beside the handler. */
  protected boolean hasDueBackgroundTask() {
    return false;
  }
}
