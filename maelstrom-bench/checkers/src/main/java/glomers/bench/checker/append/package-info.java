/**
 * The former location of the checker for list-append transactions, kept for compatibility. The
 * implementation is in {@link glomers.bench.checker.txn}.
 */
package glomers.bench.checker.append;
