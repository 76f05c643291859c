/** Runs nodes as ordinary processes, in real time. */
package glomers.bench.node.process;
