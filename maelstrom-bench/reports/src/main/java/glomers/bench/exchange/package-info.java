/**
 * Histories in files: ours, and those of Jepsen and Maelstrom in every form that people have them.
 * Whoever wrote one, it becomes a list of {@link glomers.bench.history.Operation}.
 */
package glomers.bench.exchange;
