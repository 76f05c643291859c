/**
 * Runs a node: the event loop, and the dispatch of each message to its handler. A {@code main}
 * method starts the loop with {@link glomers.core.runtime.Nodes#run}.
 *
 * <p>An echo request takes this path from STDIN to STDOUT:
 *
 * <ol>
 *   <li>{@code StdinReader} reads the line on a virtual thread, has {@code wire.MessageCodec}
 *       decode it into a {@code Message} with an {@code Echo} record, and queues the message.
 *   <li>{@code StdioRuntime} is the event loop. It takes the message from the queue. From here on,
 *       one thread does all the work, so a node needs no locks.
 *   <li>{@code NodeHost} chooses the handler, which is {@code onRequest} for a request.
 *   <li>{@code HandlerRunner} runs the handler, and would turn an exception into an error reply.
 *   <li>The challenge's {@code EchoNode} calls {@code context.reply}.
 *   <li>{@code NodeContext} passes the reply to {@code HandlerRunner}, which addresses it and
 *       transmits it through the {@code Platform} that {@code StdioRuntime} provides.
 *   <li>{@code StdoutWriter} encodes and buffers the reply, and writes it when the loop is idle.
 * </ol>
 *
 * <p>Stages 3 to 6 do no I/O. The bench's simulation runs the same classes on a {@code Platform}
 * with a virtual clock and network.
 *
 * <p>You can skip the other classes on a first reading. {@code PendingCalls} retries the node's own
 * requests, {@code TimerQueue} holds its timers, and {@code NodeLog} explains errors. The
 * subpackages hold the JSON format ({@code wire}), the journal ({@code disk}), and what a process
 * does when it starts ({@code startup}). Its {@code StartupGate} sees every message, but lets them
 * all pass once the cluster is running.
 *
 * <p>Only {@code Nodes} and {@code Step} are part of the API.
 */
package glomers.core.runtime;
