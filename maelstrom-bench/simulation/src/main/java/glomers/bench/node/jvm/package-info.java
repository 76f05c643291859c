/** Loads and rewrites Java programs, so that many nodes can share the bench's JVM. */
package glomers.bench.node.jvm;
