/**
 * Reads the journals and archives of earlier releases. A node with current files needs nothing in
 * this package. Start with {@link glomers.kafka.raft.legacy.Migration}.
 */
package glomers.kafka.raft.legacy;
