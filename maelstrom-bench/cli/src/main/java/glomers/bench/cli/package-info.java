/** The entry point of the command line, and its help. The commands are in the subpackages. */
package glomers.bench.cli;
