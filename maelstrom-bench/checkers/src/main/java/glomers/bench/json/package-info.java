/** Builds, parses and formats JSON values. */
package glomers.bench.json;
