/** The files of suites and sweeps: lists of scenarios, results by seed, and their summary. */
package glomers.bench.suite;
