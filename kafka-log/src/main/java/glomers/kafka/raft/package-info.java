/**
 * The step {@code raft}. Start with {@link glomers.kafka.raft.paper.Raft}, which is Figure 2 of the
 * paper; {@link glomers.kafka.raft.RaftNode} lists the other parts.
 *
 * <p>A section sign (§) refers to Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm (Extended Version)", 2014. "Dissertation" refers to Ongaro, "Consensus: Bridging Theory
 * and Practice", 2014.
 */
package glomers.kafka.raft;
