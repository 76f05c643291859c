package glomers.web;

import glomers.bench.json.Json;
import glomers.bench.network.Packet;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.ServerNode;
import glomers.bench.node.StreamGuest;
import glomers.bench.node.WorkLimit;
import glomers.bench.node.log.OutputLines;
import glomers.bench.node.origin.Origin;
import glomers.bench.play.Inspector;
import glomers.core.log.RaftView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;
import tools.jackson.databind.JsonNode;

/**
 * One incarnation of the learner's program, which runs in the Node.js emulation of {@code life.js}.
 *
 * <p>Stack traces and the source text of functions differ from those of Node.js. Reaction times
 * differ slightly from those of {@code --simulate}, which can change a seed's verdict.
 *
 * <p>A restarted node reads {@code init} before any message that has overtaken it, because the
 * tutorial's helpers cannot send until they know the node's name. Only the live cluster restarts
 * nodes, so a check keeps the command line's order.
 *
 * <p>A program exposes its Raft state by defining {@code globalThis.raftState}. That function
 * returns {@code role}, {@code term}, {@code commitIndex}, {@code timeoutMillis}, {@code
 * remainingMillis}, and a {@code log} of objects with a {@code term} and a {@code command}.
 */
final class ScriptGuest extends StreamGuest implements Inspector.Inspectable {

  /** Observes a node's STDIN, STDOUT and STDERR. */
  interface Tap {
    Tap NONE = (_, _, _) -> {};

    /**
     * The sign of a stream with one line for each message that the node writes. The line lists the
     * program's line numbers on the call stack, innermost first and separated by commas.
     */
    String CALL_STACKS = "@";

    /**
     * Receives zero or more lines of one stream.
     *
     * @param sign {@code →} for STDIN, {@code ←} for STDOUT, {@code #} for STDERR, or {@link
     *     #CALL_STACKS}
     */
    void accept(World world, String sign, String text);
  }

  /** The learner's program. Its code is part of the worker's script, next to the compiled bench. */
  static final class Program implements ProgramSource {

    /** Matches the command line, so that a program that uses its PID gets the same verdict. */
    private static final int FIRST_PID = 100;

    private final Tap tap;
    private final WorkLimit workLimit;
    private int nextPid = FIRST_PID;

    Program(Tap tap, WorkLimit workLimit) {
      this.tap = tap;
      this.workLimit = workLimit;
    }

    @Override
    public WorkLimit workLimit() {
      return workLimit;
    }

    @Override
    public boolean recordsOrigins() {
      return true;
    }

    @Override
    public Function<Guest.World, Guest> starter(List<String> arguments) {
      Set<String> started = new HashSet<>();
      return world -> {
        boolean isRestart = !started.add(world.output().name());
        return new ScriptGuest(world, nextPid++, tap, isRestart);
      };
    }

    /** Restarts the PIDs for each run. */
    @Override
    public ServerNode.Factory nodes(int count, List<String> arguments) {
      ProgramSource run = new Program(tap, workLimit)::starter;
      return run.nodes(count, arguments);
    }
  }

  private final JSObject process;
  private final Tap tap;

  /** The lines that have reached a restarted node before its {@code init}. */
  private final StringBuilder earlyInput = new StringBuilder();

  private boolean awaitsInit;

  private ScriptGuest(World world, int pid, Tap tap, boolean isRestart) {
    super(world);
    this.tap = tap;
    this.awaitsInit = isRestart;
    // The command line derives both values in the same way, so a seed gives the same run.
    String wallClockOffsetNanos = "" + (world.wallClockNanos() - world.nanoTime());
    String seed = "" + world.random().nextLong(Long.MAX_VALUE);
    this.process = start(wallClockOffsetNanos, seed, pid, tap != Tap.NONE);
    if (world.output().origins().isPresent()) {
      trackInputs(process);
    }
  }

  /** Leaves out the call stack, because the editor marks the lines that a report would quote. */
  @Override
  protected Origin originOf(String dest, byte[] message) {
    JsonNode origin = Json.parse(takeOrigin(process));
    OptionalLong input =
        origin.has("input")
            ? OptionalLong.of(origin.path("input").asLong(0))
            : OptionalLong.empty();
    return new Origin(List.of(), input, origin.path("isAfterTimer").asBoolean(false));
  }

  @Override
  protected void delivers(Packet packet) {
    awaitsInit = awaitsInit && !packet.type().equals("init");
  }

  @Override
  protected void addInput(byte[] line) {
    String text = new String(line, StandardCharsets.UTF_8);
    if (awaitsInit) {
      earlyInput.append(text);
      return;
    }
    if (!earlyInput.isEmpty()) {
      text += earlyInput;
      earlyInput.setLength(0);
    }
    tap.accept(world, "→", text);
    writeInput(process, text);
  }

  @Override
  protected String goOn() {
    resume(process, world.nanoTime());
    write(errors, "#", drain(process, "errors"));
    write(output, "←", drain(process, "output"));
    tap.accept(world, Tap.CALL_STACKS, drain(process, "callStacks"));
    wantsInput = wantsInput(process);
    double due = nextTimerNanos(process);
    wakeUpNanos = Double.isInfinite(due) ? Long.MAX_VALUE : (long) due;
    return exitDescription(process);
  }

  /** Converts the result of the program's {@code raftState} function, which may lack any field. */
  @Override
  public Optional<RaftView.State> raftState() {
    JsonNode state = Json.parse(raftStateJson(process, world.nanoTime()));
    if (!state.isObject()) {
      return Optional.empty();
    }
    JsonNode entries = state.path("log");
    List<RaftView.ShownEntry> log = new ArrayList<>();
    for (int i = Math.max(0, entries.size() - RaftView.MAX_ENTRIES); i < entries.size(); i++) {
      JsonNode entry = entries.path(i);
      log.add(
          new RaftView.ShownEntry(
              i + 1, entry.path("term").asLong(0), entry.path("command").asString("")));
    }
    return Optional.of(
        new RaftView.State(
            state.path("role").asString(""),
            state.path("term").asLong(0),
            log,
            state.path("commitIndex").asLong(0),
            (long) state.path("timeoutMillis").asDouble(0),
            (long) state.path("remainingMillis").asDouble(0)));
  }

  private void write(OutputLines to, String sign, String text) {
    tap.accept(world, sign, text);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    to.write(bytes, 0, bytes.length);
  }

  @JSBody(
      params = {"offset", "seed", "pid", "isTraced"},
      script = "return new Life(offset, seed, pid, isTraced);")
  private static native JSObject start(String offset, String seed, int pid, boolean isTraced);

  @JSBody(
      params = {"process", "now"},
      script = "return process.raftState(now);")
  private static native String raftStateJson(JSObject process, double now);

  @JSBody(
      params = {"process", "line"},
      script = "process.hear(line);")
  private static native void writeInput(JSObject process, String line);

  @JSBody(
      params = {"process", "now"},
      script = "process.goOn(now);")
  private static native void resume(JSObject process, double now);

  @JSBody(
      params = {"process", "stream"},
      script = "var text = process[stream]; process[stream] = ''; return text;")
  private static native String drain(JSObject process, String stream);

  @JSBody(params = "process", script = "process.trackInputs();")
  private static native void trackInputs(JSObject process);

  @JSBody(params = "process", script = "return process.inputs.takeOrigin();")
  private static native String takeOrigin(JSObject process);

  @JSBody(params = "process", script = "return process.wantsInput;")
  private static native boolean wantsInput(JSObject process);

  @JSBody(params = "process", script = "return process.due;")
  private static native double nextTimerNanos(JSObject process);

  @JSBody(params = "process", script = "return process.end;")
  private static native String exitDescription(JSObject process);
}
