/** Finds the programs in a learner's repository, matches them to challenges, and builds them. */
package glomers.bench.project;
