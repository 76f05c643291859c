/**
 * Data structures for one replica of a Kafka-style log, independent of any protocol. A {@link
 * glomers.core.log.MessageLog} holds the messages that consumers can poll, and a {@link
 * glomers.core.log.ReplicatedLog} adds the entries that are not committed yet.
 */
package glomers.core.log;
