/** The course's challenges, suites of scenarios, and tables of their results. */
package glomers.bench.suite;
