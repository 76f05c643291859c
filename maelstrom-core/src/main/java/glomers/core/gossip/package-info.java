/**
 * Version vectors and per-origin logs, with which anti-entropy protocols find the updates that a
 * peer lacks.
 */
package glomers.core.gossip;
