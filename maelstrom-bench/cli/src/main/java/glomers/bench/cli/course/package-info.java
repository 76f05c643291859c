/** The command that checks a learner's solution of a challenge. */
package glomers.bench.cli.course;
