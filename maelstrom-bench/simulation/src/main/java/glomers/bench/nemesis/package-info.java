/** Injects faults into a run: partitions, crashes, pauses and clock errors. */
package glomers.bench.nemesis;
