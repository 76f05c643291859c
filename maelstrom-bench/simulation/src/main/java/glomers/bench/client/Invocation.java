package glomers.bench.client;

import tools.jackson.databind.JsonNode;

/**
 * An operation for a client to perform.
 *
 * @param function the kind of operation, for example {@code send}
 * @param input its argument; JSON null if it has none
 */
public record Invocation(String function, JsonNode input) {}
