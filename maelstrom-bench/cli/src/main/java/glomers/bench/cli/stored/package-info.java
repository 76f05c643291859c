/** The commands that read, check and serve stored runs. */
package glomers.bench.cli.stored;
