/** Reads what nodes print: their log lines, exceptions, data races and invariants. */
package glomers.bench.node.log;
