package glomers.bench.lockstep;

import glomers.bench.json.Json;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.Packet;
import glomers.bench.node.ExitPhrase;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.StreamGuest;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.node.origin.OwnCode;
import glomers.bench.program.ThreadDecisions;
import glomers.bench.text.PlainText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One incarnation of a Python, JavaScript or Go node, which runs in another process in lockstep
 * with the simulation. In each turn, the bench sends the time and any input, and the node reports
 * its actions until it blocks.
 */
final class LockstepGuest extends StreamGuest {

  private static final String KINDS = "oepiwcsxbtlra";
  private static final long MAX_TRIAL_NANOS = 1_000_000_000;
  private static final Pattern PLACE = Pattern.compile("File \"(.*)\", line (\\d+)");

  /** Matches the stack of a Python thread that is waiting for its turn. */
  private static final Pattern WAITING_THREAD =
      Pattern.compile("first\\):\n.*lockstep/threads\\.py\", line \\d+ in (until|run)\n");

  /**
   * The properties of a node's simulated machine that differ between runs.
   *
   * @param backoff selects the polling loops that are slowed down
   * @param preemptionShare the fraction of the preemption points at which a thread pauses
   * @param hasInterfaces whether a Go node can list network interfaces
   * @param keepsStdinMode whether a Python node's STDIN stays non-blocking when the node begins
   */
  record Machine(
      PollingBackoff.Mode backoff,
      double preemptionShare,
      boolean hasInterfaces,
      boolean keepsStdinMode) {}

  private final NodeServer server;
  private final Path program;
  private final NodeFiles files;
  private final int process;
  private final ByteArrayOutputStream input = new ByteArrayOutputStream();
  private final PollingBackoff backoff = new PollingBackoff();
  private final Machine machine;
  private final boolean recordsOrigins;
  private final TaskTracker tasks;

  /** Null until the node starts. */
  private SocketChannel channel;

  private DataInputStream in;

  /** Whether the node can list blocked threads. */
  private boolean answersQueries;

  LockstepGuest(
      NodeServer server, Path program, NodeFiles files, int process, Machine machine, World world) {
    super(world);
    this.machine = machine;
    this.server = server;
    this.program = program;
    world.output().setProgram(program);
    this.files = files;
    this.process = process;
    this.recordsOrigins = world.output().origins().isPresent();
    this.tasks =
        new TaskTracker(world.output().name(), world.output().origins().orElseGet(OriginLog::new));
  }

  /**
   * Runs a node outside any simulation until it waits for input.
   *
   * @return whether the node tried to start a process and then exited
   */
  static boolean endsForWantOfProcess(SocketChannel socket, Path folder) throws IOException {
    var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket)));
    byte[] surroundings =
        ("0 0 1 false CLOCKED false 1 false false " + folder).getBytes(StandardCharsets.UTF_8);
    socket.write(turn(0, 0, surroundings));
    boolean wantsProcess = false;
    int kind;
    while (KINDS.indexOf(kind = in.read()) >= 0 && kind != 'x') {
      ByteBuffer content = ByteBuffer.wrap(in.readNBytes(in.readInt()));
      wantsProcess |=
          kind == 'p'
              && new String(content.array(), StandardCharsets.UTF_8).equals("other processes");
      if (kind == 'i') {
        return false; // the node polls for input
      } else if (kind == 'w') {
        long dueNanos = content.getLong();
        if (content.get() != 0 || dueNanos > MAX_TRIAL_NANOS) {
          return false;
        }
        socket.write(turn(dueNanos, 0, new byte[0]));
      }
    }
    return wantsProcess;
  }

  private static ByteBuffer turn(long nanos, long wallOffsetNanos, byte[] input) {
    ByteBuffer turn = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + input.length);
    return turn.putLong(nanos).putInt(input.length).putLong(wallOffsetNanos).put(input).flip();
  }

  @Override
  protected void addInput(byte[] line) {
    input.writeBytes(line);
  }

  private void connect() throws IOException {
    channel = server.connect();
    in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
    long wallClockOffsetNanos = world.wallClockNanos() - world.nanoTime();
    long seed = world.random().nextLong(Long.MAX_VALUE);
    String surroundings =
        (wallClockOffsetNanos + " " + seed + " " + process + " ")
            + (files.areKept() + " " + machine.backoff + " " + recordsOrigins + " ")
            + (world.clock().wallTickNanos() + " " + machine.hasInterfaces + " ")
            + (machine.keepsStdinMode + " " + files.folder());
    input.writeBytes(surroundings.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  protected String goOn() {
    try {
      if (channel == null) {
        connect();
      }
      long now = world.nanoTime();
      tasks.beginsTurn(now);
      channel.write(turn(now, world.wallClockNanos() - now, input.toByteArray()));
      boolean hasInput = input.size() > 0;
      input.reset();
      return listen(hasInput);
    } catch (EOFException e) {
      return "exited unexpectedly";
    } catch (IOException e) {
      return Thread.currentThread().isInterrupted() // the run was cancelled
          ? ""
          : "ended: " + e.getMessage();
    }
  }

  /** Handles the node's frames until it waits or exits. */
  private String listen(boolean hasInput) throws IOException {
    boolean isActive = hasInput;
    boolean hasPolled = false;

    while (true) {
      char kind = (char) in.readByte();
      if (KINDS.indexOf(kind) < 0) {
        String trace = kind + new String(in.readAllBytes(), StandardCharsets.UTF_8);
        if (!trace.startsWith("Fatal")) {
          refuseIfThreadsWait(trace);
          throw hang(place(trace));
        }
        return "crashed" + place(trace) + ": " + trace.lines().findFirst().get();
      }
      int length = in.readInt();
      isActive |= kind != 'i' && kind != 'w' && kind != 'a';

      switch (kind) {
        case 'o' -> write(in.readNBytes(length));
        case 'a' -> tasks.accept(readText(length));
        case 'e' -> {
          byte[] data = in.readNBytes(length);
          errors.write(data, 0, data.length);
        }
        case 'p' ->
            world
                .output()
                .refusedCall(
                    PlainText.format(
                        "Cannot simulate %s with the prelude: %s needs %s",
                        program, world.output().name(), readText(length)));
        case 'i' -> hasPolled = true;
        case 'b' -> answersQueries = true;
        case 'w' -> {
          long dueNanos = in.readLong();
          wakeUpNanos = backoff.wakeUpNanos(world.nanoTime(), dueNanos, hasPolled && !isActive);
          wantsInput = in.readBoolean() || wakeUpNanos > dueNanos;
          if (wantsInput) {
            tasks.waitsForInput();
          }
          return "";
        }
        case 'c' -> answer(world.disk().onChange().number());
        case 's' -> answer(sync(in.readLong()));
        case 't' -> answer(ThreadDecisions.orderSeed(world.decisions()));
        case 'l' -> answer(pauseNanos(readText(length)));
        case 'r' ->
            throw new Unsupported(
                PlainText.format(
                    "Cannot simulate %s in lockstep: %s %s",
                    program, world.output().name(), readText(length)),
                Unsupported.ALTERNATIVES);
        default -> {
          int status = in.readInt();
          return ExitPhrase.of(status < 0 ? 128 - status : status); // as in shells
        }
      }
    }
  }

  private void write(byte[] data) {
    if (recordsOrigins) {
      tasks.writes(data, output.open().length == 0);
    }
    output.write(data, 0, data.length);
  }

  @Override
  protected void delivers(Packet packet) {
    if (recordsOrigins) {
      tasks.delivers(packet, world.nanoTime());
    }
  }

  @Override
  protected Origin originOf(String dest, byte[] message) {
    return tasks.sends(
        dest,
        dest.isEmpty()
            ? Json.object()
            : JsonSummary.body(new String(message, StandardCharsets.UTF_8)));
  }

  private String readText(int length) throws IOException {
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  /** Returns the pause at a preemption point, which is a digit followed by a source line. */
  private long pauseNanos(String point) {
    return ThreadDecisions.pauseNanos(
        world.decisions().about(" at " + point.substring(1)),
        point.charAt(0) - '0',
        machine.preemptionShare);
  }

  private void answer(long number) throws IOException {
    channel.write(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
  }

  /** Syncs a file, and returns the time at which it becomes durable. */
  private long sync(long inode) {
    long nanos = world.disk().syncNanos();
    SocketChannel socket = channel;
    world
        .loop()
        .after(
            nanos,
            () -> {
              if (socket.isOpen()) {
                files.synced(inode);
              }
            });
    return world.nanoTimeAfter(nanos);
  }

  /** Refuses a hung program whose other threads might have ended the loop. */
  private void refuseIfThreadsWait(String trace) {
    if (WAITING_THREAD.matcher(trace).find()) {
      throw new Unsupported(
          PlainText.format(
              "A thread of %s ran%s for 5 s without blocking, in a busy wait or an endless loop",
              world.output().name(), place(trace)),
          "The bench cannot interrupt it repeatably."
              + " Make the loop block or sleep, check a challenge with --processes, or test without --simulate.");
    }
  }

  /** Returns the innermost source line in the program's own code, or else in any code. */
  private String place(String trace) {
    String innermost = "";
    for (String thread : trace.split("\n\n")) {
      Matcher line = PLACE.matcher(thread);
      boolean isWaiting = line.find() && line.group(1).endsWith("lockstep/threads.py");
      line.reset();
      while (!isWaiting && line.find()) {
        Path file = Path.of(line.group(1));
        String place = " in " + file.getFileName() + ":" + line.group(2);
        if (file.startsWith(program.getParent())
            && OwnCode.contains(line.group(1), program.toString())) {
          return place;
        }
        innermost = innermost.isEmpty() ? place : innermost;
      }
    }
    return innermost;
  }

  @Override
  public List<BlockedThread> blockedThreads() {
    if (!answersQueries) {
      return List.of();
    }
    try {
      channel.write(turn(0, 0, new byte[0]).putInt(Long.BYTES, -1));
      while (in.readByte() == 'a') {
        tasks.accept(readText(in.readInt()));
      }
      in.readInt(); // the length of the closing frame
      return tasks.takeBlocked();
    } catch (IOException e) {
      return List.of(); // the process has been killed from outside
    }
  }

  @Override
  public void end() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    files.killed(world);
  }
}
