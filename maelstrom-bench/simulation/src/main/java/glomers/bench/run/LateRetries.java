package glomers.bench.run;

import glomers.bench.client.RpcClient;
import glomers.bench.client.RpcClient.Result;
import glomers.bench.client.RpcClient.SentRequest;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lets clients retry their last requests in a cluster that has recovered and is idle. Each retry
 * has its original {@code msg_id}, and must get a definite reply. This finds a node that caches a
 * timeout, and a node that catches up only when there is a new write.
 *
 * <p>A retry is not a new operation, so it does not appear in the history. If it takes effect a
 * second time, the final reads reveal that.
 */
final class LateRetries {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ActiveRun run;
  private final Runnable onDone;
  private int unfinished;

  LateRetries(ActiveRun run, Runnable onDone) {
    this.run = run;
    this.onDone = onDone;
  }

  void start(List<RpcClient> clients) {
    List<RpcClient> retrying =
        clients.stream().filter(client -> client.retriable().isPresent()).toList();
    unfinished = retrying.size();
    if (retrying.isEmpty()) {
      onDone.run();
    }
    retrying.forEach(client -> retry(client, 1));
  }

  private void retry(RpcClient client, int attempt) {
    client.retry(
        run.workload.callTimeout().toNanos(),
        result -> {
          switch (result) {
            case Result.Refused error when !error.isDefinite() ->
                failed(client, attempt, "error " + error.code() + ": " + error.text());
            case Result.TimedOut _ -> failed(client, attempt, "no reply");
            default -> finished();
          }
        });
  }

  private void failed(RpcClient client, int attempt, String reason) {
    if (attempt < run.options.adversity().lateRetries()) {
      run.loop.after(PAUSE_NANOS, () -> retry(client, attempt + 1));
      return;
    }
    SentRequest request = client.retriable().orElseThrow();
    String description =
        PlainText.format(
            "after all faults had ended, %s retried its %s request at %s with the same msg_id, and got no definite reply in %s; last failure: %s",
            client.name(),
            request.body().path("type").asString(),
            request.node(),
            PlainText.count(attempt, "attempt"),
            PlainText.line(reason));
    run.violations.add(
        new RunRecord.Violation(RunRecord.Violation.FAILED_RETRY, description, List.of()));
    finished();
  }

  private void finished() {
    if (--unfinished == 0) {
      onDone.run();
    }
  }
}
