/**
 * The parts that {@code leader} and {@code raft} share: the commands that clients issue, and the
 * state machine that applies them. The two steps differ in how the nodes agree on the order of
 * commands.
 */
package glomers.kafka.topics;
