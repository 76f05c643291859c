package glomers.bench.run;

import glomers.bench.client.Invocation;
import tools.jackson.databind.JsonNode;

/**
 * A planned client operation.
 *
 * @param atNanos when, since the start of the run; later if its client is still busy then
 * @param client which client
 * @param invocation the operation to invoke
 */
public record PlannedOperation(long atNanos, int client, Invocation invocation) {

  public PlannedOperation at(long nanos) {
    return new PlannedOperation(nanos, client, invocation);
  }

  public PlannedOperation with(JsonNode input) {
    return new PlannedOperation(atNanos, client, new Invocation(invocation.function(), input));
  }
}
