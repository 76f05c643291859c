package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.linux.Syscall.Filter;
import glomers.bench.program.EnabledIfTracingWorks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what {@code calls.c} observes as a real process and as a simulated one. */
@EnabledIfTracingWorks
@Isolated("a process that another test starts briefly inherits the bench's copy of a descriptor")
@Tag("integration")
final class SystemCallsTest {

  private static List<String> real;
  private static List<String> simulated;

  @BeforeAll
  static void runBothWays(@TempDir Path folder) throws Exception {
    Path program = NativePrograms.buildC(folder, "calls.c");
    Path files = Files.createDirectory(folder.toRealPath().resolve("files"));
    Files.writeString(files.resolve("old"), "old");
    simulated = NativePrograms.simulate(program, files.toString()); // leaves the files unchanged
    Process process =
        new ProcessBuilder(program.toString(), files.toString()).redirectErrorStream(true).start();
    real = NativePrograms.outputOf(process).lines().toList();
  }

  /**
   * Returns the emulated calls to test. {@code sync} is omitted, because it would wait for all of
   * the host's disks.
   */
  static Stream<String> emulatedCalls() {
    return Stream.of(Syscall.values())
        .filter(call -> call.filter == Filter.TRACE || call.filter == Filter.CHECK)
        .filter(call -> call != Syscall.SYNC && call.number >= 0)
        .map(call -> Syscall.nameOf(call.number));
  }

  private static List<String> about(String call, List<String> log) {
    return log.stream().filter(line -> line.startsWith(call + ": ")).toList();
  }

  @ParameterizedTest
  @MethodSource("emulatedCalls")
  void an_emulated_call_behaves_as_on_linux(String call) {
    assertThat(about(call, real)).as("the observations of %s in calls.c", call).isNotEmpty();
    assertThat(about(call, simulated)).isEqualTo(about(call, real));
  }

  @Test
  void an_unknown_new_system_call_fails_as_on_an_older_kernel() {
    assertThat(about("unknown", simulated)).isNotEmpty().isEqualTo(about("unknown", real));
  }
}
