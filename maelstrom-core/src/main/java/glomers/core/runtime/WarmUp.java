package glomers.core.runtime;

import glomers.core.message.Message;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Warms up the JVM while the cluster is starting, by passing one message of each type to a
 * throwaway node whose output is discarded. The first message of a type costs a cold JVM about 10
 * ms, which adds up when many nodes share few cores. The warm-up is safe because a node has no side
 * effects outside its {@code Context}.
 */
final class WarmUp implements Platform, Disk {

  /** The warm-up's input lines, starting with {@code init}. They also train the JVM's AOT cache. */
  static final String SCRIPT = "/META-INF/training.jsonl";

  private final MessageEncoder encoder;
  private final RandomGenerator random = new SplittableRandom(0);
  private long nowMillis;

  private WarmUp(MessageCodec codec) {
    encoder = new MessageEncoder(codec, lines -> {});
  }

  /**
   * Runs the warm-up if the program has a script.
   *
   * @param codec the real node's codec, which keeps what it caches for each type
   */
  static void run(NodeProgram<?, ?> program, List<String> arguments, MessageCodec codec)
      throws IOException {
    try (InputStream script = WarmUp.class.getResourceAsStream(SCRIPT)) {
      if (script != null) {
        var platform = new WarmUp(codec);
        var host = new NodeHost(program, Options.parse(arguments), platform);
        LineDecoder.decode(codec, script.readAllBytes()).forEach(host::receive);
        platform.nowMillis += 1_000;
        host.runTimers();
        platform.encoder.flush();
      }
    }
  }

  @Override
  public long nanoTime() {
    return nowMillis * 1_000_000;
  }

  @Override
  public long wallClockMillis() {
    return nowMillis;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void transmit(Message<?> message) {
    encoder.write(message);
  }

  @Override
  public void log(String line) {}

  @Override
  public Disk disk(String folder, String file) {
    return this; // discards everything
  }

  @Override
  public InputStream read() {
    return InputStream.nullInputStream();
  }

  @Override
  public void recoverUpTo(long size) {}

  @Override
  public void append(byte[] bytes) {}

  @Override
  public void replace(byte[] bytes) {}

  @Override
  public BlockFile archive() {
    return new MemoryBlockFile();
  }
}
