package glomers.bench.node.log;

import java.io.Closeable;

/** The destination of a node's log lines. Used by one thread at a time. */
@FunctionalInterface
public interface LogSink extends Closeable {

  LogSink NONE = line -> {};

  void line(String line);

  @Override
  default void close() {}
}
