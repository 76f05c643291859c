/** Shrinks a failing run to the smallest run that fails for the same reason. */
package glomers.bench.shrink;
