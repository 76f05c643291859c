/** Runs simulations from JUnit 5. Start with {@link glomers.bench.junit.Simulated}. */
package glomers.bench.junit;
