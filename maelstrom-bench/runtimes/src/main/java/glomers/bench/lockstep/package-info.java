/**
 * Simulates Python, JavaScript and Go nodes in processes that advance only when the simulation
 * tells them to. An interpreter loads a prelude for that purpose, and a Go program is built with
 * the {@link glomers.bench.lockstep.GoOverlay}.
 *
 * <h2>Connections</h2>
 *
 * <p>A prelude leaves known package managers alone, such as npm and Poetry, because they only start
 * the node. In an untested version of its interpreter, it prints the version and exits with status
 * 78.
 *
 * <p>Otherwise, the prelude, or the supervisor of a Go program, listens on the Unix socket whose
 * path is in {@code LOCKSTEP}. The first connection is a control connection: the process exits when
 * the bench closes it. Every later connection represents one incarnation of a node, from its start
 * until it is killed. Several incarnations can run at once, each with its own memory. Python forks
 * a process for each incarnation, Node.js starts a worker thread, and the supervisor starts the Go
 * program.
 *
 * <h2>Turns</h2>
 *
 * <p>The bench and the node take turns on a connection, starting with the bench. All numbers are
 * big-endian. The bench sends these fields, and the node then runs until it has to wait:
 *
 * <ol>
 *   <li>The current virtual time in nanoseconds (8 bytes).
 *   <li>The length of the input, often 0 (4 bytes).
 *   <li>The offset from virtual time to Unix time in nanoseconds, which a clock fault changes (8
 *       bytes).
 *   <li>New input for STDIN, which is never closed.
 * </ol>
 *
 * <p>The first input is not a message. It consists of ten values separated by spaces:
 *
 * <ol>
 *   <li>The offset from virtual time to Unix time, in nanoseconds.
 *   <li>A random seed.
 *   <li>The process ID.
 *   <li>{@code true} if the node's files survive a kill ({@code --keep-files}).
 *   <li>The name of a {@code PollingBackoff.Mode}, which selects the loops that send {@code i}
 *       frames.
 *   <li>{@code true} if the node must report the events of its tasks.
 *   <li>The resolution of the wall clock, in nanoseconds.
 *   <li>{@code true} if a Go node has network interfaces.
 *   <li>{@code true} if a Python node's STDIN stays non-blocking, in case the program has made it
 *       so.
 *   <li>The directory that holds all files that the node changes.
 * </ol>
 *
 * <h2>Frames</h2>
 *
 * <p>The node responds with a sequence of frames. Each frame consists of a type (1 byte), a payload
 * length (4 bytes), and the payload, which is empty unless this list describes it:
 *
 * <ul>
 *   <li>{@code o}, {@code e}: The node wrote the payload to STDOUT or STDERR.
 *   <li>{@code p}: The prelude refused a call by raising an error in the node. The content names
 *       the feature, such as {@code other processes}.
 *   <li>{@code i}: The node has run a loop that {@code PollingBackoff} slows down. If the node
 *       stays idle, its next turn is later than it requests.
 *   <li>{@code w}: The node is waiting, which ends its turn. The payload is the wake-up time (8
 *       bytes; {@code Long.MAX_VALUE} means never), and 1 if input also wakes the node (1 byte).
 *   <li>{@code c}: The node is about to change a file; sent only with {@code --keep-files}. The
 *       bench responds with 0, or with the {@code errno} value of the error to raise (8 bytes).
 *   <li>{@code s}: The node is syncing a file. The payload is the file's inode number (8 bytes).
 *       The bench responds with the time at which the sync completes (8 bytes).
 *   <li>{@code a}: An event of a task, as described below.
 *   <li>{@code b}: In its first turn, a node announces that it can list its blocked tasks. The
 *       bench requests that list with an input length of -1, which is not a turn. The reply is a
 *       {@code wait} event for each task, and then another {@code b} frame.
 *   <li>{@code t}: A Go node requests the seed for the order of its goroutines. The bench responds
 *       with 0 for Go's own order (8 bytes).
 *   <li>{@code l}: A goroutine has reached a preemption point for the first time. The payload is a
 *       digit for the kind of point, and a source line. The bench responds with the length of the
 *       pause in nanoseconds, usually 0 (8 bytes).
 *   <li>{@code r}: A Go node cannot be simulated, and exits. The payload is the reason.
 *   <li>{@code x}: The node has exited. The payload is the exit status (4 bytes). For a signal,
 *       this is the negated signal number, or 128 plus the signal number.
 * </ul>
 *
 * <p>If a script neither waits nor exits within five seconds, the prelude stops it. The prelude
 * then writes {@code Stopped} and a stack trace, and closes the connection. The trace lists the
 * innermost call first. Each line is two spaces and then {@code File "/app/node.py", line 7}.
 *
 * <h2>Events</h2>
 *
 * <p>A <em>task</em> is a thread of control, such as a goroutine or a callback, and has a number.
 * The nodes only report what their tasks do; {@code TaskTracker} derives each {@link
 * glomers.bench.node.origin.Origin} from that. Tabs separate the fields of an event:
 *
 * <ul>
 *   <li>{@code parse TASK ID}: The task has passed the message with this ID to the standard JSON
 *       parser. A read would not identify the message, because it can return several.
 *   <li>{@code start TASK PARENT}: A task has started another one.
 *   <li>{@code wake TASK WAKER}: A task has resumed another one through a channel, a queue, a
 *       condition variable or a promise.
 *   <li>{@code timer TASK}: A timer starts or resumes the task.
 *   <li>{@code reset TASK}: The task reads STDIN, or takes work from an unknown task.
 *   <li>{@code call LINE FUNCTION FILE}: One call on the stack of the next of the following events,
 *       innermost first. A library's call has no file.
 *   <li>{@code write TASK}: The task has written the next {@code o} frame.
 *   <li>{@code reach TASK}: The task has reached a line. Go reports its yield points and its calls
 *       of the JSON parser. Python reports returns, and the lines of the functions that parse the
 *       input.
 *   <li>{@code exit TASK}: The task ends the process.
 *   <li>{@code wait TASK REASON}: The task is blocked.
 * </ul>
 */
package glomers.bench.lockstep;
