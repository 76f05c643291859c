package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.node.Guest;
import glomers.bench.program.EnabledIfTracingWorks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the bench behaves on other systems, by making the system calls fail that those systems
 * do not support.
 */
final class TracedProgramTest {

  @ParameterizedTest
  @CsvSource({
    "Linux, riscv64, as WebAssembly",
    "Mac OS X, aarch64, dev container",
    "Windows 11, amd64, in WSL2"
  })
  void unsupported_systems_are_rejected_with_advice(String system, String processor, String step) {
    assertThatThrownBy(() -> TracedProgram.requireSupportedSystem(system, processor))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll(system + " on " + processor, step);
  }

  @Tag("integration")
  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  @EnabledIfTracingWorks
  void an_emulator_that_hides_registers_is_identified(@TempDir Path folder) throws Exception {
    Path program = Files.createFile(folder.resolve("program"));
    assertThatThrownBy(() ->
            NativePrograms.whileFailing(
                Syscall.PTRACE,
                0,
                Kernel.PTRACE_GETREGS,
                Errno.EIO,
                () -> NativePrograms.load(program)))
        .hasMessageContaining("Rosetta")
        .hasMessageNotContaining("32-bit");
  }

  @Tag("integration")
  @Test
  @EnabledIfTracingWorks
  void tracing_works_without_the_speculation_flag(@TempDir Path folder) throws Exception {
    Path script = Files.writeString(folder.resolve("run"), "#!/bin/sh\necho $$ >&2\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    assertThat(
            NativePrograms.whileFailing(
                Syscall.SECCOMP, 1, 4, Errno.EINVAL, () -> NativePrograms.simulate(script)))
        .containsExactly("5000000"); // the virtual process ID shows that the filter is installed
  }

  @Tag("integration")
  @Test
  @EnabledIfTracingWorks
  void the_probe_of_a_script_does_not_wait_for_a_jvm(@TempDir Path folder) throws Exception {
    Path java = Files.createDirectory(folder.resolve("bin")).resolve("java");
    Files.copy(Path.of("/bin/sh"), java);
    Path script =
        Files.writeString(folder.resolve("run"), "#!/bin/sh\nexec " + java + " -c 'exec cat'\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    List<Path> seen = new ArrayList<>();

    NativePrograms.load(script).probe(List.of(), program -> !seen.add(program));

    assertThat(seen.getLast()).isEqualTo(java.toRealPath());
  }
}
