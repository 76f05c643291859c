/**
 * The {@link glomers.bench.checker.Checker} interface, its verdicts and anomalies, and the checkers
 * for echoes, IDs, sets and counters. A checker is a pure function from a history to a verdict.
 */
package glomers.bench.checker;
