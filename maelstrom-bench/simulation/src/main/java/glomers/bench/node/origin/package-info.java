/** Records the source lines at which nodes send messages or wait. */
package glomers.bench.node.origin;
