/**
 * The event loop, on real or virtual time, and the named random decisions that make a run
 * reproducible.
 */
package glomers.bench.engine;
