/** Describes how a node's program is started, for processes and for every kind of simulation. */
package glomers.bench.program;
