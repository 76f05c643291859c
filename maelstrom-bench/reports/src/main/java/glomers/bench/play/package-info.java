/** A page on which a person decides what happens to a cluster's messages and nodes. */
package glomers.bench.play;
