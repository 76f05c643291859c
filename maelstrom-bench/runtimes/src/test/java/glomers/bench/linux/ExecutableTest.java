package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import glomers.bench.program.EnabledIfTracingWorks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading line tables from programs that are built in various ways, or corrupted. */
@Tag("integration")
@EnabledIfTracingWorks
final class ExecutableTest {

  private static final String NOTICE = "No source lines were found";

  /** A timeout long enough that only a hang exceeds it. */
  private static final Duration HANG = Duration.ofMinutes(5);

  @TempDir Path folder;

  private Path buildGo(String... options) throws Exception {
    Files.writeString(
        folder.resolve("main.go"),
        """
        package main

        // static int two(void) { return 2; }
        import "C"

        var counts = map[int]int{}

        func main() {
        \tcounts[int(C.two())]++
        }
        """);
    List<String> command = new ArrayList<>(List.of("go", "build", "-o", "program"));
    command.addAll(List.of(options));
    command.add("main.go");
    return NativePrograms.build(folder, command.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-gz", "-gsplit-dwarf", "-gdwarf-4"})
  void the_format_of_debug_information_does_not_change_the_lines(String option) throws Exception {
    List<SourceLine> plain =
        Executable.read(NativePrograms.buildC(folder, "outside.c", "-g")).lines();
    Path program = NativePrograms.buildC(folder, "outside.c", "-g", option);
    assertThat(Executable.read(program).lines()).isNotEmpty().isEqualTo(plain);
    assertThat(NativePrograms.load(program).diagnostic().orElse("")).doesNotContain(NOTICE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-g0", "-ffile-prefix-map=/=./"})
  void a_program_without_source_lines_gets_a_notice(String option) throws Exception {
    Path program = NativePrograms.buildC(folder, "outside.c", "-g", option);
    assertThat(NativePrograms.load(program).diagnostic().orElse("")).contains(NOTICE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-buildmode=exe", "-buildmode=pie"})
  void source_lines_are_found_in_a_stripped_go_program_that_uses_cgo(String mode) throws Exception {
    assertThat(Executable.read(buildGo(mode, "-ldflags=-s -w")).lines())
        .anyMatch(line -> line.name().equals("main.go:9") && line.isMapWrite());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-gdwarf-4", "-gdwarf-5", "-gz"})
  void damaged_debug_information_causes_no_crash_or_hang(String option) throws Exception {
    Path program = NativePrograms.buildC(folder, "outside.c", "-g", option);
    mutate(program, 0, Files.size(program), 2_000);
    assertNoticeWhenTruncated(program);
  }

  @Test
  void a_damaged_go_line_table_causes_no_crash_or_hang() throws Exception {
    Path program = buildGo("-ldflags=-s -w");
    ByteBuffer table;
    try (ElfFile elf = new ElfFile(program)) {
      table = elf.content(".gopclntab");
    }
    byte[] file = Files.readAllBytes(program);
    int start = 0;
    while (!ByteBuffer.wrap(file, start, table.limit()).equals(table)) {
      start++;
    }
    mutate(program, start, 72, 100); // the header
    mutate(program, start, table.limit(), 200);
    assertNoticeWhenTruncated(program);
  }

  private static void assertNoticeWhenTruncated(Path program) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(program.toFile(), "rw")) {
      file.setLength(file.length() / 2);
    }
    assertThat(NativePrograms.load(program).diagnostic().orElse("")).contains(NOTICE);
  }

  /** Parses random mutations of a region of a file, and checks that some destroy the line table. */
  private static void mutate(Path program, long start, long length, int seeds) throws IOException {
    byte[] original = Files.readAllBytes(program);
    int withoutLines = 0;
    try (RandomAccessFile file = new RandomAccessFile(program.toFile(), "rw")) {
      for (int seed = 0; seed < seeds; seed++) {
        SplittableRandom random = new SplittableRandom(seed);
        for (long left = 1 + random.nextLong(1 + length / 200); left > 0; left--) {
          file.seek(start + random.nextLong(length - Integer.BYTES));
          file.writeInt(random.nextBoolean() ? random.nextInt() : random.nextInt(-2, 2));
        }
        Executable read =
            assertTimeoutPreemptively(HANG, () -> Executable.read(program), "seed " + seed);
        withoutLines += read.lines().isEmpty() ? 1 : 0;
        file.seek(start);
        file.write(original, (int) start, (int) length);
      }
    }
    assertThat(withoutLines).isPositive();
  }
}
