package glomers.core.node;

import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes a node implementation: the message types that it accepts, and how to create a node. A
 * {@code main} method passes it to {@link glomers.core.runtime.Nodes#run}.
 *
 * @param <R> the type of client requests
 * @param <P> the type of messages between nodes
 */
public interface NodeProgram<R extends Request, P extends PeerMessage> {

  /**
   * Creates a program whose nodes exchange no peer messages.
   *
   * @param requestType the sealed interface of client requests
   * @param node the node factory
   */
  static <R extends Request> NodeProgram<R, PeerMessage> of(
      Class<R> requestType, Function<Context, Node<R, PeerMessage>> node) {
    return of(requestType, PeerMessage.class, node);
  }

  /**
   * Creates a program with no options and the default guarantees.
   *
   * @param requestType the sealed interface of client requests
   * @param peerMessageType the sealed interface of peer messages
   * @param node the node factory
   */
  static <R extends Request, P extends PeerMessage> NodeProgram<R, P> of(
      Class<R> requestType, Class<P> peerMessageType, Function<Context, Node<R, P>> node) {
    return of(requestType, peerMessageType, (context, _) -> node.apply(context));
  }

  /**
   * Creates a program with command-line options and the default guarantees.
   *
   * @param node the node factory, which reads the options that it supports
   */
  static <R extends Request, P extends PeerMessage> NodeProgram<R, P> of(
      Class<R> requestType,
      Class<P> peerMessageType,
      BiFunction<Context, Options, Node<R, P>> node) {
    return new SimpleProgram<>(
        requestType, peerMessageType, node, _ -> Promises.DEFAULTS, List.of(), List.of(), false);
  }

  /** Returns the sealed interface of client requests. */
  Class<R> requestType();

  /** Returns the sealed interface of peer messages, or {@code PeerMessage} if there are none. */
  Class<P> peerMessageType();

  /**
   * Creates the node. The runtime calls this method when it receives {@code init}, which supplies
   * the node's name and the cluster members.
   *
   * @param options the command-line options
   * @throws IllegalArgumentException if an option has an invalid value
   */
  Node<R, P> create(Context context, Options options);

  /**
   * Returns the guarantees of a cluster that runs this program.
   *
   * @param options the command-line options
   */
  default Promises promises(Options options) {
    return Promises.DEFAULTS;
  }

  /**
   * Returns the names of all steps in this program's challenge, or an empty list if it has none.
   */
  default List<String> steps() {
    return List.of();
  }

  /** Returns the options that the bench may vary when it tests the guarantees. */
  default List<Tunable> tunables() {
    return List.of();
  }

  /** Returns whether {@link #withStrictMessages} applies to this program. */
  default boolean hasStrictMessages() {
    return false;
  }

  /**
   * Returns a copy of this program that never receives null from a node or a service. The runtime
   * rejects a message or a reply before any handler runs, if a component of one of its records is
   * missing, is null or has another JSON type.
   *
   * <p>A key may still be absent if its component is an {@code Optional}, if the constructor
   * replaces its null, or if an annotation such as {@code @JsonInclude} lets the sender omit it.
   *
   * <p>{@link glomers.core.runtime.Step#strict} creates a step with such a program.
   */
  default NodeProgram<R, P> withStrictMessages() {
    return new SimpleProgram<>(
        requestType(), peerMessageType(), this::create, this::promises, tunables(), steps(), true);
  }

  /** Returns a copy of this program with the given guarantees. */
  default NodeProgram<R, P> promising(Promises promises) {
    return promising(_ -> promises);
  }

  /** Returns a copy of this program whose guarantees depend on its options. */
  default NodeProgram<R, P> promising(Function<Options, Promises> promises) {
    return new SimpleProgram<>(
        requestType(),
        peerMessageType(),
        this::create,
        promises,
        tunables(),
        steps(),
        hasStrictMessages());
  }

  /** Returns a copy of this program that lets the bench vary the given options. */
  default NodeProgram<R, P> tunedBy(Tunable... tunables) {
    return new SimpleProgram<>(
        requestType(),
        peerMessageType(),
        this::create,
        this::promises,
        List.of(tunables),
        steps(),
        hasStrictMessages());
  }

  /** Returns a copy of this program whose {@link #steps()} are the given names, in order. */
  default NodeProgram<R, P> among(List<String> steps) {
    return new SimpleProgram<>(
        requestType(),
        peerMessageType(),
        this::create,
        this::promises,
        tunables(),
        steps,
        hasStrictMessages());
  }
}
