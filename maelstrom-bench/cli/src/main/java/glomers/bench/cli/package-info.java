/** The command line: one class per command, option parsing, and terminal output. */
package glomers.bench.cli;
