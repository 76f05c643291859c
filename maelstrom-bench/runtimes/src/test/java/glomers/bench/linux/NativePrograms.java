package glomers.bench.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.log.LogSink;
import glomers.bench.options.TestOptions;
import glomers.bench.program.HostTools;
import glomers.bench.program.Launch;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Builds and runs the test programs of this package. A test is skipped if the compiler that it
 * needs is not installed.
 */
final class NativePrograms {

  private NativePrograms() {}

  static Path source(String name) {
    return Path.of("src/test/resources/glomers/bench/linux", name).toAbsolutePath();
  }

  /** Runs a compiler in a folder, and returns the file {@code program} that it must create. */
  static Path build(Path folder, String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().putAll(Map.of("CGO_ENABLED", "1", "CC", "cc"));
    HostTools.assumeInstalled(command[0]);
    Process compiler = builder.redirectErrorStream(true).start();
    String output = outputOf(compiler);
    assertThat(compiler.waitFor()).as(output).isZero();
    return folder.resolve("program");
  }

  static Path buildC(Path folder, String name, String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("cc", "-pthread", "-o", "program"));
    command.addAll(List.of(options));
    command.add(source(name).toString());
    return build(folder, command.toArray(String[]::new));
  }

  static String outputOf(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  static TracedProgram load(Path program) throws IOException {
    Path nodes = Files.createTempDirectory(program.getParent(), "nodes");
    return TracedProgram.load(Launch.of(program), nodes, false, PreemptionPolicy.SOMETIMES);
  }

  /** Simulates one node until it exits, and returns its log without timestamps. */
  static List<String> simulate(Path program, String... arguments) throws IOException {
    List<String> log = new ArrayList<>();
    RunObserver observer =
        new RunObserver() {
          @Override
          public LogSink openLog(String node) {
            return line -> log.add(line.substring(line.indexOf(' ') + 1));
          }

          @Override
          public void saw(Packet packet, Fate fate, long nowNanos) {}
        };
    new RunSpec(TestOptions.defaults("echo", 1), load(program), List.of(arguments)).run(observer);
    return log;
  }

  /**
   * Runs a task in a new thread in which a system call fails whenever a given argument has a given
   * value. Child processes inherit the failure. This imitates a different kernel.
   */
  static <T> T whileFailing(Syscall call, int index, int value, int errno, Callable<T> task)
      throws Exception {
    long[] filter = {
      instruction(0x20, 0, 0), // load the call's number
      instruction(0x15, 3, call.number), // skip unless equal
      instruction(0x20, 0, 16 + Long.BYTES * index),
      instruction(0x15, 1, value),
      instruction(0x06, 0, 0x5_0000 | errno), // fail
      instruction(0x06, 0, 0x7fff_0000) // allow
    };
    FutureTask<T> result =
        new FutureTask<>(() -> {
          Kernel kernel = Kernel.ofThread();
          kernel.buffer.setAtIndex(JAVA_LONG, 0, filter.length);
          kernel.buffer.setAtIndex(JAVA_LONG, 1, kernel.buffer.address() + 2 * Long.BYTES);
          for (int i = 0; i < filter.length; i++) {
            kernel.buffer.setAtIndex(JAVA_LONG, 2 + i, filter[i]);
          }
          kernel.call(Syscall.PRCTL, 38, 1, 0); // PR_SET_NO_NEW_PRIVS
          assertThat(kernel.call(Syscall.SECCOMP, 1, 0, kernel.buffer.address())).isZero();
          return task.call();
        });
    return inNewThread(result);
  }

  static <T> T inNewThread(FutureTask<T> task) throws Exception {
    Thread.ofPlatform().start(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  private static long instruction(int operation, int skipIfFalse, int operand) {
    return operation | skipIfFalse << 24 | (long) operand << Integer.SIZE;
  }
}
