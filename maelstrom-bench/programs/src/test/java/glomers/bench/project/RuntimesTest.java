package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the order in which a program's runtimes are tried. */
final class RuntimesTest {
  private static List<Target> targets(String names) {
    return Stream.of(names.split(" ")).map(Target::valueOf).toList();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the program's builds,         mode,       --trace, Linux, order
          SIMULATION TRACING WEBASSEMBLY, ANY,        false, true,  SIMULATION TRACING PROCESSES
          SIMULATION TRACING WEBASSEMBLY, SIMULATION, false, true,  SIMULATION TRACING WEBASSEMBLY
          SIMULATION TRACING WEBASSEMBLY, ANY,        false, false, SIMULATION PROCESSES
          SIMULATION TRACING WEBASSEMBLY, SIMULATION, false, false, SIMULATION WEBASSEMBLY
          SIMULATION TRACING WEBASSEMBLY, SIMULATION, true,  false, TRACING
          SIMULATION TRACING WEBASSEMBLY, PROCESSES,  true,  true,  PROCESSES
          TRACING WEBASSEMBLY,            ANY,        false, false, TRACING PROCESSES
          TRACING WEBASSEMBLY,            SIMULATION, false, false, WEBASSEMBLY
          TRACING WEBASSEMBLY,            SIMULATION, false, true,  TRACING
          SIMULATION,                     ANY,        true,  true,  TRACING PROCESSES
          SIMULATION,                     SIMULATION, false, false, SIMULATION
          """)
  void the_order_depends_on_the_program_the_options_and_the_system(
      String builds, Runtimes.Mode mode, boolean traces, boolean isLinux, String expected) {
    assertThat(Runtimes.order(targets(builds), mode, traces, isLinux)).isEqualTo(targets(expected));
  }
}
