/** Writes a run's HTML report, a single file that works offline. */
package glomers.bench.page;
