/** What all commands share: console output, usage errors, and cleanup after an interruption. */
package glomers.bench.terminal;
