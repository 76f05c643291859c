/** Turns seeds into checked runs, in parallel, and confirms that a failure is reproducible. */
package glomers.bench.seed;
