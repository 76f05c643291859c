/** Explains a failed run: the recorded facts, a trace of the relevant events, and a hint. */
package glomers.bench.explain;
