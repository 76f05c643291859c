/**
 * What the runtimes share about a node's program: how it is started, how its threads are scheduled,
 * and why they are blocked.
 */
package glomers.bench.program;
