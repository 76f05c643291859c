package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the tutorial words a failure as a forecast until it has happened. */
final class ForecastTest extends SharedBrowser {

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          setTimeout(() => process.exit(1), 900); | true
          process.exit(1);                        | false
          """)
  void a_crash_is_a_forecast_until_it_has_happened(String crash, boolean isForecast)
      throws InterruptedException {
    tutorial.playReplaced("3c", "values.add(value);", crash + " values.add(value);");
    List<String> texts =
        List.of(
            site.text("#own .verdict"), site.run("byId('so-far').textContent"), tutorial.check());

    assertThat(texts)
        .allSatisfy(text -> {
          assertThat(text).contains("exited with status 1");
          assertThat(text.contains("Forecast for this run")).as(text).isEqualTo(isForecast);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          setTimeout(log, 900);  | false | true
          log();                 | false | false
          log(); values.add(99); | true  | false
          """)
  void a_logged_error_is_a_forecast_until_it_is_logged_whatever_the_verdict(
      String code, boolean isVerdictForecast, boolean isErrorForecast) throws InterruptedException {
    String log = "const log = () => console.error(new Error('oops').stack); ";
    tutorial.playReplaced("3b", "values.add(value);", log + code + " values.add(value);");
    String error = "historyLines(run).at(-1).what";

    assertThat(site.text("#own .verdict").contains("Forecast")).isEqualTo(isVerdictForecast);
    assertThat(site.run(error))
        .startsWith((isErrorForecast ? "Forecast for this run: " : "") + "Error: oops");

    site.run("run.choose('WAIT')");
    assertThat(site.run(error)).startsWith("Error: oops");
  }

  @Test
  void the_status_states_a_forecast_once() throws InterruptedException {
    tutorial.playReplaced("3b", "values.add(request.body.value);", "values.add(99);");

    assertThat(site.run("run.view.verdict.cause")).isEmpty();
    assertThat(site.text("#own .verdict"))
        .contains("Forecast for this run")
        .doesNotContain("The run ends this way");
  }
}
