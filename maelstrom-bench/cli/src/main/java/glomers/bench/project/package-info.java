/**
 * Finds the programs in a learner's repository, matches them to challenges, builds them, and
 * describes how to start them.
 */
package glomers.bench.project;
