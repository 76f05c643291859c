package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.page.Browser;
import glomers.broadcast.BroadcastProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the playground in a real browser. */
final class PlayTest {

  private static final String FLOOD = "src/test/resources/released/programs/foreign/Flood.java";

  @TempDir Path directory;

  private final PlayingCommand command = new PlayingCommand();

  private URI play(String... more) throws InterruptedException {
    return command.play(directory, Path.of(FLOOD), more);
  }

  @AfterEach
  void stop() throws InterruptedException {
    command.stop();
  }

  private static String click(String selector) {
    return "document.querySelector('%s').click()".formatted(selector);
  }

  @Tag("integration")
  @Test
  void a_dropped_message_breaks_flooding_and_can_be_undone_and_the_saved_run_can_be_replayed()
      throws IOException, InterruptedException {
    assumeTrue(Browser.installed().isPresent(), "there is no Chromium to open the page in");
    URI address = play("-w", "broadcast");
    Path profile = Files.createDirectory(directory.resolve("profile"));
    try (Browser browser = new Browser(Browser.installed().orElseThrow(), profile)) {
      browser.emulate(1280, 900, false, false);
      browser.open(address);
      assertThat(command.after(browser, click(".call"))).isEqualTo("good");
      assertThat(command.after(browser, click(".lose"))).isEqualTo("bad");
      assertThat(browser.evaluate("document.getElementById('cluster').innerText").asString())
          .containsPattern(
              "the network lost it. n. sent nothing more to n.. If that message arrives, the same run passes");

      browser.key("ArrowLeft");
      assertThat(command.after(browser, "null")).isEqualTo("good");
      browser.key("ArrowRight");
      assertThat(command.after(browser, "null")).isEqualTo("bad");
      assertThat(command.after(browser, click("#reload"))).isEqualTo("bad");

      command.after(browser, click("#save"));
      String plan =
          browser
              .evaluate("document.querySelector('#kept pre').textContent")
              .asString()
              .replaceAll(".* --plan ", "");
      assertThat(browser.complaints()).isEmpty();
      BenchCli repeated =
          BenchCli.run("test --no-store --no-shrink --bin " + FLOOD + " --plan", plan);
      assertThat(repeated.status()).as(repeated.toString()).isEqualTo(1);
      assertThat(repeated.out()).contains("still lacks 1 ");

      // The saved plan can be loaded into the playground, like the plan of a shrunk run.
      stop();
      browser.open(play("--plan", plan));
      assertThat(command.after(browser, "null")).isEqualTo("open");
      for (int left = browser.evaluate("run.future.length").asInt(); left > 0; left--) {
        browser.key("ArrowRight");
        assertThat(command.after(browser, "null")).isEqualTo(left > 1 ? "open" : "bad");
      }
    }
  }

  @Tag("integration")
  @Test
  void an_invalid_command_line_is_explained() {
    assertThat(BenchCli.run("play --bin " + FLOOD).err()).contains("needs a matching --workload");
    assertThat(BenchCli.run("play -w telepathy --bin " + FLOOD).err()).contains("telepathy");
    assertThat(BenchCli.run("play -w broadcast --node-count 6 --bin " + FLOOD).err())
        .contains("from 1 to 5");
    assertThat(BenchCli.run("play -w broadcast --bin " + FLOOD + " -- --step none").err())
        .contains("There is no step none");
  }

  @Tag("integration")
  @Test
  void a_misspelled_step_is_answered_with_the_programs_steps() throws IOException {
    Path bin = ProgramFolder.naming(BroadcastProgram.class, directory);
    assertThat(BenchCli.run("play -w broadcast --bin " + bin + " -- --step flod").err())
        .contains(
            "There is no step flod. Choose one of: list, flood, retry, batch, gossip, star, hub.");
  }

  @Test
  void a_port_that_is_in_use_is_reported_with_advice_to_choose_another() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String options = " --port " + taken.getLocalPort() + " --store " + directory;
      assertThat(BenchCli.run("play -w broadcast --bin " + FLOOD + options).err())
          .contains("is in use", "for example --port ");
      assertThat(BenchCli.run("serve" + options).err()).contains("is in use");
    }
  }
}
