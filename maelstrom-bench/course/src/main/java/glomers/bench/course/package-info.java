/** The course's challenges, and the runs that check a solution of each. */
package glomers.bench.course;
