package glomers.bench.play;

import glomers.bench.json.Json;
import glomers.bench.page.PageWriter;
import glomers.bench.serve.StoreServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Serves the page on which a person plays. */
public final class PlayServer implements StoreServer.App {

  private final PlayApp app;
  private final String command;
  private final Executor playing = thread("play");

  /** Another one, so that a search holds nothing up. */
  private final Executor searching = thread("search");

  /**
   * Serves an app.
   *
   * @param command what starts it, as its user would type that
   */
  public PlayServer(PlayApp app, String command) {
    this.app = app;
    this.command = command;
  }

  /** Some nodes need a real thread, and always the same. */
  private static Executor thread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }

  @Override
  public String page() {
    return PageWriter.play(command);
  }

  @Override
  public byte[] answer(byte[] question) {
    String wish = Json.parse(question).path("wish").asString("");
    Executor thread = List.of("search", "report").contains(wish) ? searching : playing;
    return CompletableFuture.supplyAsync(() -> app.answer(question), thread).join();
  }
}
