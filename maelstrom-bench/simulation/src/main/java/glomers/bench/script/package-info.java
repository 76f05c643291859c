/**
 * A cluster that a unit test drives step by step. It uses the simulation's network, services and
 * nodes, but nodes react instantly, and nothing is random unless the test asks for it.
 */
package glomers.bench.script;
