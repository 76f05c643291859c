/**
 * Performs runs, combines their verdicts, and shrinks failures, for every command, JUnit and the
 * editor. Start with {@link glomers.bench.runner.Runner}.
 */
package glomers.bench.runner;
