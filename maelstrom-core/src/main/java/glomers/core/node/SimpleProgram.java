package glomers.core.node;

import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The {@link NodeProgram} implementation that its factory and copy methods return. */
record SimpleProgram<R extends Request, P extends PeerMessage>(
    Class<R> requestType,
    Class<P> peerMessageType,
    BiFunction<Context, Options, Node<R, P>> node,
    Function<Options, Promises> promises,
    List<Tunable> tunables,
    List<String> steps,
    boolean hasStrictMessages)
    implements NodeProgram<R, P> {

  @Override
  public Node<R, P> create(Context context, Options options) {
    return node.apply(context, options);
  }

  @Override
  public Promises promises(Options options) {
    return promises.apply(options);
  }
}
