/**
 * Checks transactions on registers and on lists.
 *
 * <p>The terms are those of Adya and of Elle. One transaction depends on another by
 *
 * <ul>
 *   <li>{@code ww} if the other wrote a version, and it wrote a later one;
 *   <li>{@code wr} if the other wrote a version, and it read that;
 *   <li>{@code rw} if the other read a version, and it wrote a later one.
 * </ul>
 *
 * <p>Every model asks whether each key's versions have an order that leaves no forbidden cycle.
 * Lists show that order; for registers it is derived or searched for. {@link
 * glomers.bench.checker.txn.TxnChecker#check} takes these steps:
 *
 * <ol>
 *   <li>{@code TxnHistory} finds the version that each step read or wrote.
 *   <li>{@code ReadAnomalies} finds the reads that are wrong in any order.
 *   <li>{@code DependencyCycles} finds cycles in a {@code Graph} of the known {@code Dependencies}.
 *   <li>{@code Visibility} finds the reads that lack a write which they had to see.
 *   <li>{@code SerialOrders} derives and searches for an order of transactions on registers.
 *   <li>{@code ElleInference} searches again with what Elle knows, and marks the anomalies that
 *       Maelstrom would find, too. Its anomaly may replace one of ours.
 *   <li>{@code Convergence} compares the final reads.
 * </ol>
 *
 * <p>{@code Findings} collects the anomalies, {@code AnomalyTable} says which models they break,
 * and {@code Explainer} puts cycles into words. {@link
 * glomers.bench.checker.txn.StaleRegisterChecker} is a separate check that nodes catch up with each
 * other during the run.
 */
package glomers.bench.checker.txn;
