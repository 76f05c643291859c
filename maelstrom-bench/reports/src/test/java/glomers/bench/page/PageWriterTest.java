package glomers.bench.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.store.StoredRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class PageWriterTest {

  private static final String HOSTILE = "</script><img src=x onerror=alert(1)>{{data}}";

  /** A generated report and its embedded data. */
  private record Written(StoredRun run, String html, JsonNode data) {
    static Written of(StoredRun run, OptionalDouble aroundNanos) throws IOException {
      String html = PageWriter.html(run, aroundNanos);
      return new Written(run, html, dataOf(html));
    }
  }

  @TempDir static Path folder;

  /** Returns the report of a one-minute run with too many messages to include all their bodies. */
  private static Written longRun() throws IOException {
    return Written.of(Pages.large(folder, 60_000, 5), OptionalDouble.of(40e9));
  }

  private static JsonNode dataOf(String html) throws IOException {
    Matcher block =
        Pattern.compile("<script type=\"application/octet-stream\" id=\"data\">(.*?)</script>")
            .matcher(html);
    assertThat(block.find()).isTrue();
    var packed = new ByteArrayInputStream(Base64.getDecoder().decode(block.group(1)));
    return Json.parse(new InflaterInputStream(packed).readAllBytes());
  }

  @Test
  void node_output_is_never_inserted_as_markup() throws IOException {
    String html =
        PageWriter.html(Pages.withTextEverywhere(folder, HOSTILE), OptionalDouble.empty());
    assertThat(html).doesNotContain("<img", "</script><");
    assertThat(dataOf(html).at("/logs/0/lines/0").asString()).isEqualTo(HOSTILE);
    assertThat(dataOf(html).at("/operations/error/2").asString()).isEqualTo(HOSTILE);
  }

  @Test
  void the_report_makes_no_network_requests_and_allows_only_its_own_scripts() throws IOException {
    String html = PageWriter.html(Pages.withTextEverywhere(folder, "x"), OptionalDouble.empty());
    assertThat(html)
        .contains("default-src 'none'")
        .doesNotContain("unsafe-inline", "unsafe-eval", "<script src", "stylesheet", "@import");
  }

  @Test
  void the_report_includes_the_licence_of_the_chart_library() throws IOException {
    String html = PageWriter.html(Pages.withTextEverywhere(folder, "x"), OptionalDouble.empty());
    assertThat(html).contains("Chart.js Contributors", "Permission is hereby granted");
  }

  @Tag("integration")
  @Test
  void the_report_of_a_long_run_is_complete_and_smaller_than_five_megabytes() throws IOException {
    Written manyNodes = Written.of(Pages.large(folder, 20_000, 25), OptionalDouble.empty());
    for (Written written : List.of(longRun(), manyNodes)) {
      assertThat(written.html().length()).isLessThan(5_000_000);
      assertThat(written.data().at("/messages/id")).hasSize(written.run().messages().size());
      assertThat(written.data().at("/operations/index")).hasSize(written.run().history().size());
      assertThat(written.data().at("/stable/value")).hasSize(written.run().history().size() - 1);
    }
  }

  @Test
  void a_value_is_stable_only_if_the_last_read_of_every_node_contains_it() throws IOException {
    List<Operation> history =
        new Histories()
            .ok("n0", "broadcast", "7", 0, 10, "7")
            .ok("n0", "broadcast", "8", 20, 30, "8")
            .ok("n0", "read", "null", 40, 50, "[8]")
            .ok("n1", "read", "null", 41, 50, "[7,8]")
            .list();
    Written written = Written.of(Pages.of(folder, 2, history), OptionalDouble.empty());
    assertThat(written.data().at("/stable/value").toString()).isEqualTo("[8]");
    assertThat(written.data().at("/incomplete/value").toString()).isEqualTo("[7]");
  }

  @Test
  void the_sections_are_hidden_until_the_data_has_loaded() throws IOException {
    // AssertJ's containsSubsequence takes seconds for a string of this length.
    assertThat(PageWriter.html(Pages.large(folder, 2, 1), OptionalDouble.empty()))
        .containsPattern("(?s)<main hidden>.*What went wrong.*</main>");
  }

  @Test
  void a_pass_without_final_reads_claims_nothing_about_them() throws IOException {
    assertThat(Overview.of(Pages.large(folder, 2, 1)).checked())
        .contains("no read returned a duplicate")
        .doesNotContain("final read");
  }

  @Test
  void each_window_has_the_quantiles_of_its_own_successful_operations() throws IOException {
    List<Operation> history =
        new Histories()
            .ok("n0", "broadcast", "1", 0, 1, "1")
            .ok("n0", "broadcast", "2", 10, 12, "2")
            .ok("n0", "broadcast", "3", 3_000, 3_001, "3")
            .list();
    assertThat(LatencyData.of(Pages.of(folder, 1, history)).plots().getFirst().windows())
        .extracting(LatencyData.Window::millis)
        .containsExactly(List.of(1.0, 2.0, 2.0, 2.0), List.of(1.0, 1.0, 1.0, 1.0));
  }

  @Tag("integration")
  @Test
  void a_very_long_run_keeps_the_message_bodies_around_the_requested_time() throws IOException {
    Written longRun = longRun();
    JsonNode messages = longRun.data().path("messages");
    assertThat(messages.path("body").valueStream().filter(body -> !body.asString().isEmpty()))
        .hasSize(120_000);
    int focus = 0;
    while (messages.path("sentNanos").path(focus).asLong() < 40_000_000_000L) {
      focus++;
    }
    assertThat(messages.path("body").path(focus).asString()).contains("\"type\":\"replicate\"");
    assertThat(messages.path("body").path(0).asString()).isEmpty();
    assertThat(messages.path("type").path(0).asString()).isEqualTo("replicate");
  }

  @Test
  void the_arguments_of_a_program_stay_text_and_its_options_stay_whole() throws IOException {
    StoredRun run = Pages.large(folder, 2, 1);
    run.results().put("command", "bench test --bin node -- --step '<img src=x>'");
    assertThat(PageWriter.html(run, OptionalDouble.empty()))
        .contains("<h1>node <span class=\"cli-option\">--step</span> ", "&lt;img src=x&gt;")
        .doesNotContain("<img");
  }
}
