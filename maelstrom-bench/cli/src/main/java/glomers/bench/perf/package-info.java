/** Measures an echo node's start-up time, memory and throughput. */
package glomers.bench.perf;
