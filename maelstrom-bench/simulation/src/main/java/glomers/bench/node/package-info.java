/**
 * Hosts the nodes under test: their life cycle, output and disks. Java nodes and real processes are
 * implemented here, and other runtimes in {@code maelstrom-runtimes}.
 */
package glomers.bench.node;
