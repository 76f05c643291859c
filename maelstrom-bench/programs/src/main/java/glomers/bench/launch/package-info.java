/**
 * Starts the nodes of a {@link glomers.bench.launch.BuiltProgram}, as processes or in a simulation.
 */
package glomers.bench.launch;
