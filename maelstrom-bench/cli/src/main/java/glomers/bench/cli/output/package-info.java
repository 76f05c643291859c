/** Prints the progress and the failures of runs, and saves the runs' files. */
package glomers.bench.cli.output;
