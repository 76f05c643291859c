/**
 * Simulates programs compiled to WebAssembly with WASI. Each incarnation of a node is an instance
 * with its own memory, which runs until it blocks.
 */
package glomers.bench.wasm;
