/** Explains a failed run: its tested cause, the recorded facts, and a trace of their events. */
package glomers.bench.explain;
