package glomers.bench.node.jvm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * The {@code java.util.logging} handlers of one simulated Java node. All nodes share the loggers,
 * but each node has its own list of handlers for a logger, which begins as a copy of the JVM's. Not
 * thread-safe.
 */
final class JavaLogHandlers {
  private final Map<Logger, List<Handler>> byLogger = new HashMap<>();
  private final List<Handler> files = new ArrayList<>();

  /** Returns the node's modifiable list of a logger's handlers. */
  List<Handler> of(Logger logger) {
    Router router = Router.install(logger);
    return byLogger.computeIfAbsent(logger, _ -> new CopyOnWriteArrayList<>(router.shared));
  }

  void add(Logger logger, Handler handler) {
    of(logger).add(Objects.requireNonNull(handler));
    if (handler instanceof FileHandler && !Router.install(logger).shared.contains(handler)) {
      files.add(handler);
    }
  }

  /** Closes the node's log files, as the end of a process would. */
  void close() {
    files.forEach(Handler::close);
  }

  /** A logger's only real handler. It passes a record to the handlers of the node that logs it. */
  private static final class Router extends Handler {
    private final Logger logger;

    /** The handlers that the JVM has configured, such as the root logger's console handler. */
    private final List<Handler> shared = new CopyOnWriteArrayList<>();

    private Router(Logger logger) {
      this.logger = logger;
    }

    /** Returns a logger's router, after moving the logger's other handlers behind it. */
    static synchronized Router install(Logger logger) {
      List<Handler> handlers = List.of(logger.getHandlers());
      Router router =
          handlers.stream()
              .filter(Router.class::isInstance)
              .map(Router.class::cast)
              .findFirst()
              .orElseGet(() -> new Router(logger));
      for (Handler handler : handlers) {
        if (handler != router) {
          logger.removeHandler(handler);
          router.shared.add(handler);
        }
      }
      if (!handlers.contains(router)) {
        logger.addHandler(router);
      }
      return router;
    }

    @Override
    public void publish(LogRecord record) {
      JavaEnvironment.current()
          .map(node -> node.logHandlers.byLogger.get(logger))
          .orElse(shared)
          .forEach(handler -> handler.publish(record));
    }

    @Override
    public void flush() {
      shared.forEach(Handler::flush);
    }

    @Override
    public void close() {
      shared.forEach(Handler::close);
    }
  }
}
