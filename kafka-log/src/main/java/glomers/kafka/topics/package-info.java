/**
 * The state machine of {@code raft}: the commands that clients issue, and the state that results
 * from applying them in order.
 */
package glomers.kafka.topics;
