package glomers.bench.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgramFileTest {

  private static final String ELF_FOR_ARM64 = "7f454c46020101000000000000000000 0200 b700";
  private static final String ELF_FOR_X86_64 = "7f454c46020101000000000000000000 0200 3e00";
  private static final String ELF_FOR_386 = "7f454c46010101000000000000000000 0200 0300";
  private static final String MACH_O_FOR_ARM64 = "cffaedfe0c000001";

  @TempDir Path folder;

  private static Optional<String> obstacle(String start, String here) {
    byte[] bytes = HexFormat.of().parseHex(start.replace(" ", ""));
    return ProgramFile.obstacle(Path.of("node"), Arrays.copyOf(bytes, 200), here);
  }

  private Optional<String> script(String name, String text) throws IOException {
    Path file = Files.write(folder.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    return ProgramFile.obstacle(file).map(sentence -> sentence.replace(folder + "/", ""));
  }

  @Test
  void the_error_for_a_binary_of_another_platform_names_both_platforms_and_the_fix() {
    assertThat(obstacle(ELF_FOR_ARM64, "linux/amd64"))
        .contains(
            "node is built for linux/arm64, but this machine is linux/amd64."
                + " Rebuild it for this machine (in Go, with GOOS=linux GOARCH=amd64).");
    assertThat(obstacle(MACH_O_FOR_ARM64, "linux/arm64").orElseThrow())
        .contains("for darwin/arm64, but this machine is linux/arm64");
    assertThat(obstacle("4d5a9000", "linux/amd64").orElseThrow()).contains("for windows, but this");
  }

  @Test
  void a_compatible_or_unrecognized_binary_is_accepted() {
    assertThat(obstacle(ELF_FOR_X86_64, "linux/amd64")).isEmpty();
    assertThat(obstacle(ELF_FOR_386, "linux/amd64")).isEmpty();
    assertThat(obstacle(MACH_O_FOR_ARM64, "darwin/arm64")).isEmpty();
    assertThat(obstacle("0102030405", "linux/amd64")).as("nobody knows").isEmpty();
    assertThat(ProgramFile.obstacle(Path.of("/bin/sh"))).isEmpty();
  }

  @Test
  void a_jar_is_rejected_with_a_suggested_wrapper_script() {
    assertThat(obstacle("504b0304", "linux/amd64").orElseThrow())
        .contains("node is a jar", "#!/bin/sh\n  exec java -jar /", "/node \"$@\"");
  }

  @Tag("integration")
  @Test
  void a_script_that_is_not_a_shell_script_needs_a_shebang_line() throws IOException {
    assertThat(script("node.js", "const lines = require('readline');\n").orElseThrow())
        .contains("node.js has no #! line", "#!/usr/bin/env node");
    assertThat(script("plain", "while read -r line; do echo \"$line\"; done\n")).isEmpty();
  }

  @Test
  void a_broken_shebang_line_is_diagnosed() throws IOException {
    assertThat(script("a", "#!/usr/bin/env sh\r\necho\r\n").orElseThrow())
        .contains("Windows line endings");
    assertThat(script("b", "\ufeff#!/bin/sh\necho\n").orElseThrow()).contains("a byte order mark");
    assertThat(script("c", "#!/no/such/program -x\n"))
        .contains("c needs /no/such/program, which is not installed: #!/no/such/program -x");
    assertThat(script("d", "#!/usr/bin/env no-such-program\n").orElseThrow())
        .contains("needs no-such-program, which is not installed");
    assertThat(script("e", "#!/usr/bin/env -S sh -e\necho\n")).isEmpty();
  }
}
