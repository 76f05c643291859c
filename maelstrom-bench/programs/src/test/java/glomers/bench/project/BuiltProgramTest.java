package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.Scripted;
import glomers.bench.launch.BuiltProgram.WebAssembly;
import glomers.bench.program.Launch;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the description that a build returns. These tests need no compiler. */
final class BuiltProgramTest {

  private Repository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
  }

  private BuiltProgram build(Path file, Target target) {
    return repository.open("").choose("1", file).program().build(repository.builder(), target);
  }

  @Test
  void a_script_that_is_not_executable_is_simulated_directly_but_needs_a_launcher_as_a_process() {
    Path script = repository.write("echo.py", "#!/bin/cat\n");

    BuiltProgram simulated = build(script, Target.SIMULATION);
    BuiltProgram process = build(script, Target.PROCESSES);

    assertThat(simulated)
        .isEqualTo(BuiltProgram.simulatedOnly(script, new Scripted(Launch.of(script, "/bin/cat"))));
    assertThat(process.file()).isNotEqualTo(script).isExecutable();
    assertThat(process.process()).isPresent();
  }

  @Test
  void the_file_in_a_reproduce_line_has_the_same_description_as_the_build() {
    repository.write(ChoiceFile.NAME, "1 | run: ./node --fast");
    Program program = repository.open("").choose("1").program();

    BuiltProgram built = program.build(repository.builder(), Target.SIMULATION);

    assertThat(NamedFile.describe(built.file(), repository.builder(), Target.SIMULATION))
        .isEqualTo(built);
  }

  @Test
  void a_webassembly_module_can_be_simulated_but_neither_traced_nor_started() {
    Path module = repository.write("echo.wasm", "");
    assertThat(build(module, Target.SIMULATION))
        .isEqualTo(BuiltProgram.simulatedOnly(module, new WebAssembly(module)));
    assertThatThrownBy(() -> build(module, Target.TRACING)).hasMessageContaining("--trace needs");
    assertThatThrownBy(() -> build(module, Target.PROCESSES)).hasMessageContaining("--simulate");
  }
}
