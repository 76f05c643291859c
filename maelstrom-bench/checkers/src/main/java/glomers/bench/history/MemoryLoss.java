package glomers.bench.history;

/**
 * The crash of a node, which lost any data that it had not replicated.
 *
 * @param node the node
 * @param nanos the time of the crash, since the start of the run
 */
public record MemoryLoss(String node, long nanos) {}
