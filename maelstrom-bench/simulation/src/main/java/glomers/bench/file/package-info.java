/** Reads the files that users supply, and deletes temporary folders. */
package glomers.bench.file;
