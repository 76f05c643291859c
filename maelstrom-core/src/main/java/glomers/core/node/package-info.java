/**
 * The contract of a node. A {@link glomers.core.node.Node} is a deterministic state machine that
 * gets time, randomness and messaging from its {@link glomers.core.node.Context}.
 */
package glomers.core.node;
