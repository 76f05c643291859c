/** Computes the verdict of a run from its record. */
package glomers.bench.verdict;
