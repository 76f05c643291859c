/** Swarm testing: samples a configuration for each seed of a search, and schedules the seeds. */
package glomers.bench.swarm;
