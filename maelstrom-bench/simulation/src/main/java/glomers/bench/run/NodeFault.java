package glomers.bench.run;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * How a fault is applied to a node and undone.
 *
 * @param harm applies the fault, and returns its side effects as text to follow the node's name
 * @param undo starts the node's recovery, and runs the given action when it serves again
 */
public record NodeFault(
    BiFunction<String, FaultSpan, String> harm, BiConsumer<String, Runnable> undo) {}
