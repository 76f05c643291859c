/**
 * The history of a run: the operations that clients invoked, their outcomes, and the crashes and
 * partitions that checkers must take into account.
 */
package glomers.bench.history;
