/**
 * Simulates Python and JavaScript nodes on their own interpreters. A prelude makes the interpreter
 * process advance only when the simulation tells it to.
 */
package glomers.bench.lockstep;
