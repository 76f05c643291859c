package glomers.bench.plan;

import glomers.bench.client.Invocation;
import tools.jackson.databind.JsonNode;

/**
 * A planned client operation.
 *
 * @param atNanos when to invoke the operation, measured from the start of the run. If the client is
 *     busy at that time, the operation starts later
 * @param client the number of the client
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
