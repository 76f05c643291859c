/** Turns the file that a user names into a program that the bench can simulate or start. */
package glomers.bench.launch;
