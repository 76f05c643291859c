/** The record of everything that happened in a run. */
package glomers.bench.recording;
