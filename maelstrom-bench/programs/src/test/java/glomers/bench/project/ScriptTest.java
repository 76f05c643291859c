package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files count as scripts. */
final class ScriptTest {

  @TempDir Path folder;

  @Test
  void the_shebang_line_identifies_a_script_without_an_extension() throws IOException {
    Path node = Files.writeString(folder.resolve("node"), "#!/usr/bin/env -S python3 -u\n");
    assertThat(Script.isScript(node)).isTrue();
    Files.writeString(node, "echo starts node.py with python\n");
    assertThat(Script.isScript(node)).isFalse();
  }

  @Test
  void an_executable_jar_is_not_treated_as_a_script() throws IOException {
    var jar = new ByteArrayOutputStream();
    jar.writeBytes("#!/bin/sh\nexec java -jar $0\n".getBytes(StandardCharsets.UTF_8));
    try (var files = new ZipOutputStream(jar)) {
      files.putNextEntry(new ZipEntry("Main.class"));
    }
    Path node = Files.write(folder.resolve("node.jar"), jar.toByteArray());
    assertThat(Script.isScript(node)).isFalse();
  }
}
