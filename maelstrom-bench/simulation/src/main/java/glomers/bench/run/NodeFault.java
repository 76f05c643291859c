package glomers.bench.run;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * What a fault does to a node, and how that is undone.
 *
 * @param harm does it, and says what else comes of it, to stand behind the node's name
 * @param undo begins to bring the node back, and runs the given action when it serves again
 */
public record NodeFault(
    BiFunction<String, FaultSpan, String> harm, BiConsumer<String, Runnable> undo) {}
