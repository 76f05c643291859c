/**
 * Finds the programs in a learner's repository, matches them to challenges, and builds them. The
 * result is a {@link glomers.bench.launch.BuiltProgram}.
 */
package glomers.bench.project;
