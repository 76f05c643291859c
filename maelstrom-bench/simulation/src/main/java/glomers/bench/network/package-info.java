/**
 * The simulated network, with its latency, message faults and partitions, and Maelstrom's services
 * such as {@code lin-kv}.
 */
package glomers.bench.network;
