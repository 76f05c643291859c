/** Conflict-free replicated data types. */
package glomers.core.crdt;
