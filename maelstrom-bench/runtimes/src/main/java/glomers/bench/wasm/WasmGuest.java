package glomers.bench.wasm;

import glomers.bench.node.ExitPhrase;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.StreamGuest;
import glomers.bench.text.PlainText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import run.endive.runtime.Instance;
import run.endive.runtime.WasmInterruptedException;
import run.endive.wasi.WasiExitException;
import run.endive.wasi.WasiOptions;
import run.endive.wasi.WasiPreview1;
import run.endive.wasm.WasmEngineException;

/**
 * One incarnation of a WebAssembly node: an instance of its module with its own memory. A blocking
 * call suspends the instance.
 */
final class WasmGuest extends StreamGuest {

  /** Matches the names that the compiler gives to the methods of WebAssembly functions. */
  private static final Pattern METHOD = Pattern.compile("func_(\\d+)");

  /** Matches the panics of Rust's standard library and of tokio if a thread cannot be started. */
  private static final Pattern NO_THREADS =
      Pattern.compile(
          "failed to spawn thread|can't spawn worker thread|operation not supported on this platform"
              + "|Os \\{ code: 58, kind: Unsupported");

  /** A deadline that never expires. */
  static final long FOREVER = Long.MAX_VALUE;

  private final CompiledModule module;
  private final NodeFiles files;
  private final HostCalls calls;
  private final WasiPreview1 library;
  private final Coroutine program = new Coroutine(this::live);
  private ByteArrayInputStream input = new ByteArrayInputStream(new byte[0]);
  private Instance instance;
  private Throwable end;

  /**
   * Creates a guest without starting it.
   *
   * @param commandLine the program's name and arguments
   */
  WasmGuest(CompiledModule module, List<String> commandLine, NodeFiles files, World world) {
    super(world);
    this.module = module;
    this.files = files;
    this.calls = new HostCalls(this, world, files);
    WasiOptions.Builder options =
        WasiOptions.builder()
            .withArguments(commandLine)
            .withStdout(output, false)
            .withStderr(errors, false)
            .withRandom(Random.from(world.random()));
    if (module.opensFiles()) {
      try {
        Files.createDirectories(files.folder().resolve("tmp"));
        options.withDirectory("/", files.folder());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    this.library = WasiPreview1.builder().withOptions(options.build()).build();
  }

  private void live() {
    try {
      instance = module.instantiate(calls.functions(library));
      instance.export(CompiledModule.START).apply();
      end = new WasiExitException(0);
    } catch (RuntimeException | Error e) {
      end = e;
    }
  }

  /**
   * Suspends the program until input arrives or a deadline passes.
   *
   * @param isForInput whether input on STDIN ends the wait
   * @param untilNanos the deadline on {@link World#nanoTime}'s clock, or {@link #FOREVER}
   */
  void await(boolean isForInput, long untilNanos) {
    wantsInput = isForInput;
    wakeUpNanos = untilNanos;
    program.pause();
  }

  /** Returns the input that can be read without blocking. */
  ByteArrayInputStream input() {
    return input;
  }

  @Override
  protected void addInput(byte[] line) {
    var all = new ByteArrayOutputStream();
    all.writeBytes(input.readAllBytes());
    all.writeBytes(line);
    input = new ByteArrayInputStream(all.toByteArray());
    calls.somethingHappened();
  }

  @Override
  protected String goOn() {
    while (end == null
        && (wantsInput && input.available() > 0 || world.nanoTime() >= wakeUpNanos)) {
      program.resume();
    }
    if (end instanceof OutOfMemoryError error) {
      throw error; // the bench ran out of memory, not the node
    }
    if (end != null && NO_THREADS.matcher(errors.paragraph()).find()) {
      throw new Unsupported(
          "The program cannot be simulated as WebAssembly, which has no threads, sockets or child processes",
          "To run it as processes, build it as usual, and leave out --simulate and --deep.");
    }
    if (end instanceof WasmInterruptedException) {
      throw hang(place(end));
    }
    return end == null ? "" : sentence(end);
  }

  @Override
  public Thread thread() {
    return program.thread();
  }

  private String sentence(Throwable end) {
    return switch (end) {
      case WasiExitException exit -> ExitPhrase.of(exit.exitCode());
      case StackOverflowError _ -> "overflowed its stack" + place(end);
      case WasmEngineException trap when trap.getCause() instanceof StackOverflowError cause ->
          sentence(cause);
      case WasmEngineException trap -> "trapped" + place(trap) + ": " + trap.getMessage();
      case IndexOutOfBoundsException _ -> "trapped" + place(end) + ": out of bounds memory access";
      default -> "crashed" + place(end) + ": " + end;
    };
  }

  /** Returns the WebAssembly function in which an error occurred, if it is known. */
  private String place(Throwable end) {
    for (StackTraceElement frame : end.getStackTrace()) {
      Matcher method = METHOD.matcher(frame.getMethodName());
      if (method.matches()) {
        return " in function " + module.functionName(Integer.parseInt(method.group(1)));
      }
    }
    return "";
  }

  @Override
  public String lastOutput() {
    String logged = super.lastOutput();
    if (end == null || instance == null || instance.memory() == null) {
      return logged;
    }
    return PlainText.format(
            "%n  It used %.1f of %d MB of memory (--node-memory).",
            (double) instance.memory().pages() / CompiledModule.PAGES_PER_MEGABYTE,
            module.memory().maximumPages() / CompiledModule.PAGES_PER_MEGABYTE)
        + logged;
  }

  @Override
  public void end() {
    library.close();
    files.killed(world);
  }
}
