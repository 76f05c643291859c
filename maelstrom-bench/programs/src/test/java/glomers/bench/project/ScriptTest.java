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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"Main.class, false", "META-INF/MANIFEST.MF, false", "node.beam, true"})
  void an_executable_archive_is_a_script_unless_it_is_a_jar(String entry, boolean isScript)
      throws IOException {
    var jar = new ByteArrayOutputStream();
    jar.writeBytes("#!/bin/sh\nexec java -jar $0\n".getBytes(StandardCharsets.UTF_8));
    try (var files = new ZipOutputStream(jar)) {
      files.putNextEntry(new ZipEntry(entry));
    }
    Path node = Files.write(folder.resolve("node.jar"), jar.toByteArray());
    assertThat(Script.isScript(node)).isEqualTo(isScript);
    assertThat(Script.isSource(node)).isFalse();
  }
}
