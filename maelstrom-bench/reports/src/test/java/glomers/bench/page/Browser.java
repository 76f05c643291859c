package glomers.bench.page;

import glomers.bench.json.Json;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Chromium without a window, driven through its own DevTools protocol: all that it takes is the
 * browser and a WebSocket, which Java has.
 */
public final class Browser implements AutoCloseable {

  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

  private final Process process;
  private final WebSocket socket;
  private final Map<Integer, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
  private final List<String> complaints = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<Void> loaded = new CompletableFuture<>();
  private String session = "";
  private int sent;

  /** Where one is installed, if there is one on the PATH. */
  public static Optional<Path> installed() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Starts one.
   *
   * @param profile an empty folder for what it keeps
   */
  public Browser(Path program, Path profile) throws IOException, InterruptedException {
    process =
        new ProcessBuilder(
                program.toString(),
                "--headless",
                "--no-sandbox", // CI runs as root
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank")
            .redirectErrorStream(true)
            .redirectOutput(profile.resolve("browser.log").toFile())
            .start();
    List<String> address = address(profile.resolve("DevToolsActivePort"));
    socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(
                URI.create("ws://127.0.0.1:" + address.get(0) + address.get(1)), new Listener())
            .join();
    openTab();
  }

  /** Opens an empty tab and makes it the current one. Returns the previous tab. */
  public String openTab() {
    String previous = session;
    session = "";
    String target =
        send("Target.createTarget", Map.of("url", "about:blank")).path("targetId").asString();
    session =
        send("Target.attachToTarget", Map.of("targetId", target, "flatten", true))
            .path("sessionId")
            .asString();
    for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
      send(domain + ".enable", Map.of());
    }
    send("Performance.enable", Map.of("timeDomain", "threadTicks"));
    return previous;
  }

  /** Makes a tab that {@link #openTab} returned the current one. */
  public void switchTo(String tab) {
    session = tab;
    send("Page.bringToFront", Map.of());
  }

  /** The browser writes its port and its path there as soon as it listens. */
  private List<String> address(Path file) throws IOException, InterruptedException {
    while (process.isAlive()) {
      if (Files.exists(file)) {
        List<String> lines = Files.readAllLines(file);
        if (lines.size() >= 2) {
          return lines;
        }
      }
      Thread.sleep(20);
    }
    close();
    throw new IOException("the browser did not start; see browser.log in " + file.getParent());
  }

  JsonNode send(String method, Map<String, ?> parameters) {
    ObjectNode command = Json.object();
    int id = ++sent;
    command.put("id", id);
    command.put("method", method);
    if (!session.isEmpty()) {
      command.put("sessionId", session);
    }
    command.set("params", Json.parse(Json.bytes(parameters)));
    CompletableFuture<JsonNode> reply = new CompletableFuture<>();
    waiting.put(id, reply);
    socket.sendText(command.toString(), true).join();
    JsonNode answer = reply.join();
    if (answer.has("error")) {
      throw new IllegalStateException(method + ": " + answer.path("error"));
    }
    return answer.path("result");
  }

  /** Makes it look like a screen of the given kind; to be called before a page is opened. */
  public void emulate(int width, int height, boolean isPhone, boolean isDark) {
    send(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width",
            width,
            "height",
            height,
            "deviceScaleFactor",
            isPhone ? 2 : 1,
            "mobile",
            isPhone));
    send(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light"))));
    send("Emulation.setTouchEmulationEnabled", Map.of("enabled", isPhone));
  }

  /** Opens a page and waits until it is loaded and its scripts have drawn. */
  public void open(Path file) throws InterruptedException {
    open(file.toUri());
  }

  /** Opens a page and waits until it is loaded and its scripts have drawn. */
  public void open(URI address) throws InterruptedException {
    complaints.clear();
    requests.clear();
    loaded = new CompletableFuture<>();
    send("Page.navigate", Map.of("url", address.toString()));
    loaded.join();
    while (evaluate(DRAWN).isNull() && complaints.isEmpty()) {
      Thread.sleep(20);
    }
  }

  private static final String DRAWN = "document.documentElement.dataset.drawnMillis ?? null";

  /**
   * The processor time that the page has taken so far, in milliseconds: a busy machine does not
   * lengthen it much.
   */
  double processorMillis() {
    for (JsonNode metric : send("Performance.getMetrics", Map.of()).path("metrics")) {
      if (metric.path("name").asString().equals("TaskDuration")) {
        return metric.path("value").asDouble() * 1_000;
      }
    }
    throw new IllegalStateException("the browser does not tell how long its tasks took");
  }

  /** What an expression of JavaScript comes to on the page. */
  public JsonNode evaluate(String expression) {
    JsonNode result =
        send(
            "Runtime.evaluate",
            Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
    if (result.has("exceptionDetails")) {
      throw new IllegalStateException(expression + ": " + result.path("exceptionDetails"));
    }
    JsonNode value = result.path("result").path("value");
    return value.isMissingNode() ? Json.nothing() : value;
  }

  /** Moves the mouse, and clicks if so wanted; coordinates are the window's. */
  void mouse(double x, double y, boolean isClick) {
    send("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", x, "y", y));
    if (isClick) {
      for (String type : List.of("mousePressed", "mouseReleased")) {
        send(
            "Input.dispatchMouseEvent",
            Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", 1));
      }
    }
  }

  /** Taps the screen with a finger. */
  void touch(double... place) {
    var finger = Map.of("x", place[0], "y", place[1]);
    send("Input.dispatchTouchEvent", Map.of("type", "touchStart", "touchPoints", List.of(finger)));
    send("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
  }

  /** Presses a key: one that types a character, or one that has a name. */
  public void key(String key) {
    String text = key.length() == 1 ? key : "";
    for (String type : List.of("keyDown", "keyUp")) {
      send("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "text", text));
    }
  }

  /** A picture of the whole page, as PNG. */
  public byte[] screenshot() {
    return Base64.getDecoder()
        .decode(
            send("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true))
                .path("data")
                .asString());
  }

  /** Errors and warnings on the console since the page was opened, breaches of its policy too. */
  public List<String> complaints() {
    return new ArrayList<>(complaints);
  }

  /** What the page asked of any network or disk since it was opened, itself included. */
  List<String> requests() {
    return new ArrayList<>(requests);
  }

  @Override
  public void close() {
    if (socket != null) {
      socket.abort();
    }
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void received(JsonNode message) {
    JsonNode parameters = message.path("params");
    switch (message.path("method").asString("")) {
      case "" -> {
        CompletableFuture<JsonNode> reply = waiting.remove(message.path("id").asInt());
        if (reply != null) {
          reply.complete(message);
        }
      }
      case "Page.loadEventFired" -> loaded.complete(null);
      case "Runtime.exceptionThrown" ->
          complaints.add(parameters.path("exceptionDetails").toString());
      case "Runtime.consoleAPICalled" -> complaints.add(parameters.toString());
      case "Log.entryAdded" -> complaints.add(parameters.path("entry").toString());
      case "Network.requestWillBeSent" ->
          requests.add(parameters.path("request").path("url").asString());
      default -> {}
    }
  }

  /** Puts the parts of messages together. */
  private final class Listener implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean isLast) {
      text.append(data);
      if (isLast) {
        JsonNode message = Json.parse(text.toString());
        text.setLength(0);
        received(message);
      }
      webSocket.request(1);
      return null;
    }
  }
}
