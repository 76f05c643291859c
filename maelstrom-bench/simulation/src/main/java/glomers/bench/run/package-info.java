/** Executes one run, from the start of its cluster to the final reads of its clients. */
package glomers.bench.run;
