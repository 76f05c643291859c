/** Runs many seeds and configurations to find a failure, and shrinks the run that failed. */
package glomers.bench.search;
