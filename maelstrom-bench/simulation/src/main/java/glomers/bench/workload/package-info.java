/**
 * The workloads. Each generates operations, turns them into requests, and chooses the checker for
 * their history.
 */
package glomers.bench.workload;
