/** Writes and reads run folders, including those of Maelstrom and of interrupted runs. */
package glomers.bench.store;
