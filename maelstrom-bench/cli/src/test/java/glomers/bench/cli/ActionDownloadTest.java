package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import glomers.bench.program.HostTools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which release the GitHub action downloads, on a runner without gh and sha256sum. */
@Tag("integration")
final class ActionDownloadTest {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final String ACTION = ".github/actions/bench/download";

  @TempDir private Path folder;
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private HttpServer releases;

  @BeforeEach
  void set_up_a_minimal_runner_and_a_release() throws IOException, InterruptedException {
    Path programs = Files.createDirectory(folder.resolve("bin"));
    for (String name :
        List.of("bash", "curl", "grep", "gzip", "perl", "sed", "shasum", "tar", "uname")) {
      Files.createSymbolicLink(programs.resolve(name), HostTools.assumeInstalled(name));
    }
    Path content = Files.createDirectories(folder.resolve("release/maelstrom-bench/bin"));
    Files.writeString(content.resolve("maelstrom-bench"), "the bench");
    bash(
        folder.resolve("release"),
        Map.of(),
        "a=maelstrom-bench-$(uname -s)-$(uname -m).tar.gz; tar -czf $a maelstrom-bench;"
            + " shasum -a 256 $a > SHA256SUMS; echo 'no sum  maelstrom-bench.jar' >> SHA256SUMS");

    releases = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    releases.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          asked.add(path.substring(0, path.lastIndexOf('/')));
          byte[] file =
              Files.readAllBytes(
                  folder.resolve("release").resolve(path.substring(path.lastIndexOf('/') + 1)));
          exchange.sendResponseHeaders(200, file.length);
          exchange.getResponseBody().write(file);
          exchange.close();
        });
    releases.start();
  }

  @AfterEach
  void stop() {
    if (releases != null) {
      releases.stop(0);
    }
  }

  private String bash(Path directory, Map<String, String> environment, String command)
      throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("/bin/bash", "-c", command)
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", folder.resolve("bin").toString());
    builder.environment().putAll(environment);
    Process process = builder.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() == 0 ? said : "FAILED " + said;
  }

  /** Runs the action's script in a copy of this repository with the given version. */
  private String download(String version, Map<String, String> inputs)
      throws IOException, InterruptedException {
    Path copy = Files.createDirectories(folder.resolve("action-" + version));
    for (String file : List.of(ACTION, ".ci/version")) {
      Files.createDirectories(copy.resolve(file).getParent());
      Files.deleteIfExists(copy.resolve(file));
      Files.copy(ROOT.resolve(file), copy.resolve(file));
    }
    Files.writeString(copy.resolve("pom.xml"), "  <version>" + version + "</version>\n");
    var environment =
        new HashMap<>(
            Map.of(
                "GITHUB_SERVER_URL",
                "http://localhost:" + releases.getAddress().getPort(),
                "ACTION_REPOSITORY",
                "owner/benches",
                "RUNNER_TEMP",
                Files.createDirectories(folder.resolve("runner")).toString()));
    environment.putAll(inputs);
    asked.clear();
    return bash(folder, environment, "bash " + copy.resolve(ACTION));
  }

  @Test
  void the_action_downloads_the_release_that_it_is_pinned_to()
      throws IOException, InterruptedException {
    assertThat(download("1.2.3", Map.of())).doesNotContain("FAILED");
    assertThat(asked).containsOnly("/owner/benches/releases/download/v1.2.3");
    assertThat(folder.resolve("runner/maelstrom-bench/bin/maelstrom-bench")).exists();
  }

  @Test
  void the_action_downloads_the_latest_release_for_a_snapshot_or_on_request()
      throws IOException, InterruptedException {
    assertThat(download("1.3.0-SNAPSHOT", Map.of())).doesNotContain("FAILED");
    assertThat(asked).containsOnly("/owner/benches/releases/latest/download");
    download("1.2.3", Map.of("VERSION", "latest"));
    assertThat(asked).containsOnly("/owner/benches/releases/latest/download");
    download("1.2.3", Map.of("REPOSITORY", "other/benches"));
    assertThat(asked).containsOnly("/other/benches/releases/latest/download");
    download("1.2.3", Map.of("REPOSITORY", "other/benches", "VERSION", "v1.0.0"));
    assertThat(asked).containsOnly("/other/benches/releases/download/v1.0.0");
  }

  @Test
  void an_archive_with_a_wrong_checksum_is_not_unpacked() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("release/SHA256SUMS"), "0000  other.tar.gz\n");

    assertThat(download("1.2.3", Map.of())).startsWith("FAILED").contains("is not the file");
    assertThat(folder.resolve("runner/maelstrom-bench")).doesNotExist();
  }
}
