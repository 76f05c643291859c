/** Decides which runs check a challenge of the course, in which order, and what to report. */
package glomers.bench.course;
