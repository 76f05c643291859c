/** The commands that run a program with the options that the user gives. */
package glomers.bench.cli.run;
