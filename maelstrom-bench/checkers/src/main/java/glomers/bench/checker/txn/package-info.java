/**
 * Checks transactions on registers and on lists.
 *
 * <p>The terminology follows Adya and Elle. A transaction T2 can depend on T1 in three ways:
 *
 * <ul>
 *   <li>{@code ww} if T1 wrote a version, and T2 wrote a later one;
 *   <li>{@code wr} if T1 wrote a version, and T2 read it;
 *   <li>{@code rw} if T1 read a version, and T2 wrote a later one.
 * </ul>
 *
 * <p>A history satisfies a model if each key's versions can be ordered without creating a forbidden
 * cycle. Lists reveal that order; for registers, it is derived or searched for. {@link
 * glomers.bench.checker.txn.TxnChecker#check} takes these steps:
 *
 * <ol>
 *   <li>{@code TxnHistory} finds the version that each step read or wrote.
 *   <li>{@code ReadAnomalies} finds the reads that are wrong in any order.
 *   <li>{@code DependencyCycles} finds cycles in a {@code Graph} of the known {@code Dependencies}.
 *   <li>{@code Visibility} finds the reads that missed a write which they had to see.
 *   <li>{@code SerialOrders} derives and searches for an order of transactions on registers.
 *   <li>{@code ElleInference} repeats the search with only Elle's inferences, and marks the
 *       anomalies that Maelstrom would find, too. Its anomaly may replace one of ours.
 *   <li>{@code Convergence} compares the final reads.
 * </ol>
 *
 * <p>{@code Findings} collects the anomalies, {@code AnomalyTable} says which models they violate,
 * and {@code CycleExplainer} and {@code CycleSummary} describe them. {@code Counterexample} finds
 * the transactions behind a violation that has no cycle. {@link
 * glomers.bench.checker.txn.StaleRegisterChecker} is a separate check that nodes catch up with each
 * other during the run.
 */
package glomers.bench.checker.txn;
