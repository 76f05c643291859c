/**
 * Checks that the clients of the {@code kafka} workload observed one append-only log per key.
 *
 * <p>{@link glomers.bench.checker.kafka.KafkaChecker} is the entry point. It reads a history into
 * one {@code KeyLog} per key, and applies {@code LogRules} to each.
 */
package glomers.bench.checker.kafka;
