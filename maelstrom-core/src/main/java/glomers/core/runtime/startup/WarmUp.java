package glomers.core.runtime.startup;

import glomers.core.message.Body;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.Platform;
import glomers.core.runtime.disk.BlockFile;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.disk.MemoryBlockFile;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.LineReader;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.runtime.wire.MessageEncoder;
import glomers.core.runtime.wire.MessageTypes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Warms up the JVM while the cluster is starting, by running throwaway nodes whose output is
 * discarded. A program with a script must therefore have no side effects outside its {@code
 * Context}.
 *
 * <p>A cold JVM pays twice. The first message of a type loads and links code, which takes about 10
 * ms; {@link #loadCode} does that in advance. The next few hundred messages are interpreted while
 * the JIT compiler works. When 25 JVMs do that at once on two cores, they delay each other's
 * messages by hundreds of milliseconds; {@link #compileCode} moves that work before the load.
 *
 * <p>The warm-up runs only if the jar has sample messages in {@code META-INF/training.jsonl}, or if
 * the process was started with a {@link StandIn}, which then replaces those messages. In a cluster
 * of ten or more nodes, a node withholds {@code init_ok} until the warm-up has finished or the node
 * has run for three seconds.
 */
public final class WarmUp implements Platform, Disk {

  /** The warm-up's input lines, starting with {@code init}. They also train the JVM's AOT cache. */
  public static final String SCRIPT = "/META-INF/training.jsonl";

  /** The first node often has a special role, and the other two show how the rest interact. */
  private static final List<String> CLUSTER = List.of("n0", "n1", "n2");

  /** Enough to compile the hottest code. More runs delay the start and gain little. */
  private static final int CLUSTER_RUNS = 6;

  /** From this size on, the JVMs of a cluster are likely to compete for the processor. */
  private static final int LARGE_CLUSTER = 10;

  /** Leaves most of the 10 s in which Maelstrom expects {@code init_ok}. */
  private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int TICKS_PER_RUN = 12;
  private static final long TICK_MILLIS = 100;

  private final NodeProgram<?, ?> program;
  private final List<String> arguments;
  private final MessageCodec codec;
  private final byte[] script;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final MessageEncoder encoder;
  private final RandomGenerator random = new SplittableRandom(0);
  private long nowMillis;

  /**
   * Prepares a warm-up, which does nothing if the program has no script.
   *
   * @param codec the real node's codec, which keeps what it caches for each type
   */
  public WarmUp(NodeProgram<?, ?> program, List<String> arguments, MessageCodec codec)
      throws IOException {
    this(program, arguments, codec, SCRIPT);
  }

  private WarmUp(
      NodeProgram<?, ?> program, List<String> arguments, MessageCodec codec, String scriptName)
      throws IOException {
    this.program = program;
    this.arguments = arguments;
    this.codec = codec;
    try (InputStream in = WarmUp.class.getResourceAsStream(scriptName)) {
      script = in == null ? new byte[0] : readableLines(in, codec);
    }
    encoder = codec.newEncoder(output::writeBytes);
  }

  /**
   * Warms up a process whose {@code init_ok} is still in its output buffer. Clients start as soon
   * as all nodes have sent that reply. A node in a large cluster therefore withholds it until the
   * node is warm; any other node replies first, and starts faster.
   *
   * @param startNanos when the process started, on the clock of {@code System.nanoTime}
   */
  public static void afterInit(
      NodeProgram<?, ?> program,
      List<String> arguments,
      MessageCodec codec,
      int clusterSize,
      long startNanos,
      Runnable sendInitOk,
      PrintStream log) {
    BooleanSupplier hasTimeLeft = () -> System.nanoTime() - startNanos < DEADLINE_NANOS;
    boolean isThorough = clusterSize >= LARGE_CLUSTER && hasTimeLeft.getAsBoolean();
    if (!isThorough) {
      sendInitOk.run();
    }
    try {
      WarmUp warmUp =
          Boolean.getBoolean(StandIn.PROPERTY)
              ? withStandIn(program, codec)
              : new WarmUp(program, arguments, codec);
      warmUp.loadCode();
      if (isThorough) {
        warmUp.compileCode(hasTimeLeft);
      }
    } catch (IOException | RuntimeException | LinkageError e) {
      log.println("the warm-up failed: " + e);
    }
  }

  /**
   * Prepares a warm-up that creates no node and no message of the given program. Jackson only
   * inspects the program's message types, which the stand-in does not use.
   */
  static WarmUp withStandIn(NodeProgram<?, ?> program, MessageCodec codec) throws IOException {
    messageTypesOf(program).forEach(codec::prepare);
    NodeProgram<?, ?> standIn = StandIn.program();
    return new WarmUp(standIn, List.of(), MessageCodec.forProgram(standIn), StandIn.SCRIPT);
  }

  /**
   * Returns the records of a program's requests and peer messages. A program does not list the
   * types of its replies, so the result includes the other bodies of the same top-level classes.
   */
  static List<Class<? extends Body>> messageTypesOf(NodeProgram<?, ?> program) {
    return Stream.of(program.requestType(), program.peerMessageType())
        .flatMap(family -> MessageTypes.membersOf(family).stream())
        .flatMap(member -> Stream.of(member.getNestMembers()))
        .filter(type -> !type.isInterface() && Body.class.isAssignableFrom(type))
        .distinct()
        .<Class<? extends Body>>map(type -> type.asSubclass(Body.class))
        .toList();
  }

  /**
   * Returns the script without the lines that a generated codec rejects. All steps of a program
   * share one script, and two steps may give different messages the same type name. Decoding such a
   * line would load Jackson Databind only to report the mismatch.
   */
  static byte[] readableLines(InputStream script, MessageCodec codec) throws IOException {
    var readable = new ByteArrayOutputStream();
    var reader = new LineReader(script, Integer.MAX_VALUE);
    for (byte[] line = reader.nextLine(); line != null; line = reader.nextLine()) {
      if (codec.isRegular(line)) {
        readable.writeBytes(line);
      }
    }
    return readable.toByteArray();
  }

  /** Passes the script, which has one message of each type, to a single node. */
  public void loadCode() {
    NodeHost host = newHost();
    codec.decodeLines(script).forEach(host::receive);
    nowMillis += 1_000;
    host.runTimers();
    takeOutput();
  }

  /** Runs small clusters on the script's client requests, for as long as there is time left. */
  public void compileCode(BooleanSupplier hasTimeLeft) {
    for (int run = 0;
        run < CLUSTER_RUNS && script.length > 0 && hasTimeLeft.getAsBoolean();
        run++) {
      runCluster();
    }
  }

  /** Starts a node, and returns the options that it has read. */
  Options readOptions() {
    Options options = Options.parse(arguments);
    Init init = new Init(CLUSTER.getFirst(), CLUSTER);
    new NodeHost(program, options, this)
        .receive(new Inbound.Delivered(new Message<>("c0", init.nodeId(), init)));
    return options;
  }

  private void runCluster() {
    List<NodeHost> hosts = new ArrayList<>();
    for (String name : CLUSTER) {
      hosts.add(newHost());
      hosts
          .getLast()
          .receive(new Inbound.Delivered(new Message<>("c0", name, new Init(name, CLUSTER))));
    }
    for (int tick = 0; tick < TICKS_PER_RUN; tick++) {
      for (Inbound line : codec.decodeLines(script)) {
        if (line instanceof Inbound.Delivered delivered
            && program.requestType().isInstance(delivered.message().body())) {
          hosts.get(random.nextInt(hosts.size())).receive(line);
        }
      }
      nowMillis += TICK_MILLIS;
      hosts.forEach(NodeHost::runTimers);
      for (Inbound line : codec.decodeLines(takeOutput())) {
        if (line instanceof Inbound.Delivered delivered
            && CLUSTER.contains(delivered.message().dest())) {
          hosts.get(CLUSTER.indexOf(delivered.message().dest())).receive(line);
        } else if (line instanceof Inbound.Response) {
          hosts.forEach(host -> host.receive(line)); // only the caller knows the msg_id
        }
      }
    }
    takeOutput();
  }

  private NodeHost newHost() {
    return new NodeHost(program, Options.parse(arguments), this);
  }

  private byte[] takeOutput() {
    encoder.flush();
    byte[] lines = output.toByteArray();
    output.reset();
    return lines;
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
  public OptionalLong syncedBytes() {
    return OptionalLong.of(0);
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
