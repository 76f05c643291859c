/**
 * Reads the journals and archives of earlier releases. Start with {@link
 * glomers.kafka.raft.legacy.Migration}.
 */
package glomers.kafka.raft.legacy;
