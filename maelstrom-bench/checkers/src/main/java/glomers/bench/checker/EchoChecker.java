package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.json.Excerpt;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.Map;

/**
 * Checks that every reply equals its request. A missing reply is also a violation, unless the
 * client had stopped waiting for it. Maelstrom's checker skips a request that timed out.
 */
public final class EchoChecker implements Checker {

  private static final AnomalyType NO_ECHO = AnomalyType.ofMaelstrom("no-echo");
  private static final AnomalyType WRONG_ECHO = AnomalyType.ofMaelstrom("wrong-echo");

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    for (Operation echo : history) {
      if (echo.isOk() && !echo.output().equals(echo.input())) {
        String text = "%s echoed %s instead of %s (%s)";
        anomalies.add(
            WRONG_ECHO,
            () ->
                PlainText.format(
                    text,
                    echo.node(),
                    Excerpt.differing(echo.output(), echo.input()),
                    Excerpt.differing(echo.input(), echo.output()),
                    echo.legend()),
            echo);
      } else if (!echo.isOk() && echo.errorKind() != Operation.ErrorKind.CLIENT_CRASHED) {
        String text = "%s did not echo %s: %s";
        anomalies.add(
            NO_ECHO,
            () -> PlainText.format(text, echo.node(), Excerpt.of(echo.input()), echo.failure()),
            echo);
      }
    }
    return anomalies.toVerdict(Map.of("echo-count", history.size()));
  }
}
