/** A node's life in the cluster: its starts, pauses and kills, its messages, clocks and disk. */
package glomers.bench.node;
