/**
 * The storage of the step {@code raft}: a log in an archive, which may be much larger than the
 * memory. Start with {@link glomers.kafka.segments.SegmentedLog}.
 */
package glomers.kafka.segments;
