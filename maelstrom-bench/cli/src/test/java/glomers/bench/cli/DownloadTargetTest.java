package glomers.bench.cli;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.project.Repository;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code make maelstrom} with stubs of the tools, so that nothing is downloaded. */
@Tag("integration")
final class DownloadTargetTest {

  private static final String SHA256_OF_NOTHING =
      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

  @ParameterizedTest
  @CsvSource({"'', true", "damaged, false"})
  void only_an_intact_download_is_unpacked_with_the_sha256sum_of_macos(
      String download, boolean isUnpacked, @TempDir Path directory)
      throws IOException, InterruptedException {
    assumeInstalled("make");
    Repository clone = Repository.in(directory);
    for (String path : List.of(".mvn", "maelstrom-core", "maelstrom-bench")) {
      clone.link(path, Path.of("../..", path).toRealPath());
    }
    clone.writeExecutable(
        "stubs/curl", "#!/bin/sh\nprintf '" + download + "' > target/maelstrom.tar.bz2\n");
    clone.writeExecutable("stubs/tar", "#!/bin/sh\ntouch unpacked\n");
    // On macOS 15, the tool reads the list from STDIN only if a file named "-" is given.
    clone.writeExecutable(
        "stubs/sha256sum",
        "#!/bin/sh\n[ \"$2\" = - ] && exec %s \"$@\"\n".formatted(assumeInstalled("sha256sum")));
    String makefile = Path.of("../../Makefile").toRealPath().toString();
    var make =
        new ProcessBuilder(
                "make", "-f", makefile, "maelstrom", "RELEASE_SHA256=" + SHA256_OF_NOTHING)
            .directory(clone.root().toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD);
    make.environment().merge("PATH", clone.root().resolve("stubs") + ":", (old, own) -> own + old);
    assertThat(make.start().waitFor() == 0).isEqualTo(isUnpacked);
    assertThat(clone.files().contains("unpacked")).isEqualTo(isUnpacked);
  }
}
