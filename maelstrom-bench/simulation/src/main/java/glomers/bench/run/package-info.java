/**
 * Executes and checks one run: its cluster, clients and faults, its plan for replay, and its
 * verdict.
 */
package glomers.bench.run;
