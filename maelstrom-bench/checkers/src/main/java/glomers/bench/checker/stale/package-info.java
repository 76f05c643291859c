/**
 * Checks bounded staleness: nodes that are up and connected must catch up with each other within a
 * given time. Final reads alone cannot show this.
 *
 * <p>{@link glomers.bench.checker.stale.Freshness} determines which acknowledged writes a read must
 * reflect, and each workload has a checker that tests whether it does.
 */
package glomers.bench.checker.stale;
