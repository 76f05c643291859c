/**
 * Runs a node as a process on the standard streams. {@link glomers.core.runtime.Nodes} is the entry
 * point.
 */
package glomers.core.runtime;
