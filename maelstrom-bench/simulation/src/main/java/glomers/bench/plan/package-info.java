/** The decisions of a run as data that can be stored, edited and replayed. */
package glomers.bench.plan;
