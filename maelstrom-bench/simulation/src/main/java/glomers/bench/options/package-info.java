/** The options of a test, which the command line, JUnit tests and plans share. */
package glomers.bench.options;
