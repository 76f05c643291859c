/**
 * Suites of scenarios, their performance limits, and tables of their results. The command line runs
 * the scenarios.
 */
package glomers.bench.suite;
