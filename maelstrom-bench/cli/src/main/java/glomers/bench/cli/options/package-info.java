/** Parses the options that several commands share, and writes the commands that reproduce runs. */
package glomers.bench.cli.options;
