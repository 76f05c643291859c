/**
 * Serves stored runs on the JDK's HTTP server. File names and contents are untrusted, because they
 * may come from any node.
 */
package glomers.bench.serve;
