package glomers.bench.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.BuiltProgram.InProcess;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.project.NamedFile;
import glomers.bench.project.Runtimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests programs that were compiled against a core with members that this release lacks. */
@Tag("integration")
final class RemovedMemberTest {

  private static final String OLDER_CORE =
      """
      package glomers.core.crdt;
      public class GCounter {
        public static int field;
        public static void method() {}
        public static class Gone {}
      }
      """;

  private static final String PROGRAM =
      """
      import glomers.core.crdt.GCounter;
      import glomers.core.message.EchoVerbs.*;
      void main() {
        MAIN
        glomers.core.runtime.Nodes.run(new String[0], Request.class, context -> {
          CONSTRUCTOR
          return request -> { HANDLER };
        });
      }
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "MAIN, GCounter.method();, NoSuchMethodError",
    "MAIN, GCounter.field++;, NoSuchFieldError",
    "MAIN, new GCounter.Gone();, NoClassDefFoundError",
    "CONSTRUCTOR, GCounter.method();, NoSuchMethodError",
    "HANDLER, GCounter.method();, NoSuchMethodError",
    "HANDLER, new GCounter.Gone();, NoClassDefFoundError"
  })
  void the_user_is_advised_to_rebuild(String place, String use, String error) throws IOException {
    compile(PROGRAM.replace(place, use).replaceAll("MAIN|CONSTRUCTOR|HANDLER", ""));

    assertThatThrownBy(() -> TestResult.of(load(), "-w echo --node-count 1 --time-limit 1"))
        .hasMessageContainingAll(error, "Rebuild it with the bench's version of maelstrom-core.");
  }

  @Test
  void the_program_is_not_moved_to_another_runtime() throws IOException {
    compile(PROGRAM.replace("HANDLER", "GCounter.method();").replaceAll("MAIN|CONSTRUCTOR", ""));
    var runtimes =
        new Runtimes(
            new NamedFile(folder),
            _ -> built(),
            List.of(),
            NodeOptions.DEFAULTS,
            Runtimes.Mode.ANY,
            _ -> {});
    Guest.Unsupported refusal =
        catchThrowableOfType(
            Guest.Unsupported.class,
            () -> TestResult.of(runtimes.start(), "-w echo --node-count 1 --time-limit 1"));

    assertThatThrownBy(() -> runtimes.afterRefusal(refusal)).isSameAs(refusal);
  }

  private void compile(String program) throws IOException {
    Path core = Files.writeString(folder.resolve("GCounter.java"), OLDER_CORE);
    Path node = Files.writeString(folder.resolve("Old.java"), program);
    String[] arguments = {"-proc:none", "-d", folder.toString(), core.toString(), node.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    Files.delete(folder.resolve("glomers/core/crdt/GCounter$Gone.class"));
  }

  private ProgramSource load() {
    return new NodeLauncher(built(), List.of(), NodeOptions.DEFAULTS).simulate();
  }

  private BuiltProgram built() {
    return BuiltProgram.simulatedOnly(folder, new InProcess(List.of(folder), "Old"));
  }
}
