/** Declares command-line options on record components, and parses and formats their values. */
package glomers.bench.flag;
