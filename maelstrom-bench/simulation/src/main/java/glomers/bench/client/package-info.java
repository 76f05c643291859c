/**
 * The client side of an operation: sending a request, waiting for the reply, and validating its
 * shape.
 */
package glomers.bench.client;
