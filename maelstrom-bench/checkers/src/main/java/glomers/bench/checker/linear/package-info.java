/**
 * Checks linearizability: every operation must appear to take effect atomically at some moment
 * between its invocation and its completion.
 *
 * <p>{@link glomers.bench.checker.linear.LinearizabilityChecker} is the entry point. It takes a
 * sequential {@link glomers.bench.checker.linear.Model} of the object; {@link
 * glomers.bench.checker.linear.Models} has common ones. The search is that of Wing and Gong
 * (Testing and Verifying Concurrent Objects, 1993), with the memoization of Lowe (Testing for
 * Linearizability, 2017). Keys are checked separately, because linearizability is a local property
 * (Herlihy and Wing, 1990). {@link glomers.bench.checker.linear.LinKvChecker} checks the {@code
 * lin-kv} workload.
 */
package glomers.bench.checker.linear;
