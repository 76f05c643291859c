/**
 * Reads and writes the file formats of Jepsen and Maelstrom: EDN, histories and network journals.
 */
package glomers.bench.exchange;
