package glomers.bench.play;

import glomers.bench.json.Json;
import glomers.bench.serve.StoreServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Serves the playground. */
public final class PlayServer implements StoreServer.App {

  private final PlayApp app;
  private final String command;
  private final Executor playing = thread("play");

  /** Searches run on their own thread, so that they do not block other requests. */
  private final Executor searching = thread("search");

  /**
   * Creates the server for a back end.
   *
   * @param command the command that starts the playground, as the user would type it
   */
  public PlayServer(PlayApp app, String command) {
    this.app = app;
    this.command = command;
  }

  /**
   * Creates an executor with one platform thread, because some runtimes must always be called from
   * the same thread.
   */
  private static Executor thread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }

  @Override
  public String page() {
    return PlayPage.html(command);
  }

  @Override
  public byte[] answer(byte[] request) {
    String wish = Json.parse(request).path("wish").asString("");
    Executor thread = List.of("search", "report").contains(wish) ? searching : playing;
    return CompletableFuture.supplyAsync(() -> app.answer(request), thread).join();
  }
}
