package glomers.web.site;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import glomers.bench.json.Json;
import glomers.bench.page.Browser;
import glomers.web.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A browser, and a server on the loopback address that serves the built site to it. */
final class SiteBrowser implements AutoCloseable {

  static final Path SITE = Path.of("target/site").toAbsolutePath();

  /** Only turns a hang into a failure with a message. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final Map<String, String> TYPES =
      Map.of("html", "text/html", "js", "text/javascript", "css", "text/css");

  final Browser browser;

  /** The paths that the server was asked for. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final HttpServer server;

  SiteBrowser(Path profile) throws IOException, InterruptedException {
    assumeTrue(Files.exists(SITE.resolve("index.html")), "there is no site: make site writes it");
    assumeTrue(Browser.installed().isPresent(), "there is no Chromium to open the site in");
    browser = new Browser(Browser.installed().orElseThrow(), profile);
    browser.emulate(1366, 650, false, false);
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      requests.add(path);
      Path file = SITE.resolve(path.substring(1)).normalize();
      if (!file.startsWith(SITE) || !Files.isRegularFile(file)) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      String type = TYPES.getOrDefault(path.substring(path.lastIndexOf('.') + 1), "text/plain");
      exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
      byte[] suffix = suffixOf(path).getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, Files.size(file) + suffix.length);
      Files.copy(file, exchange.getResponseBody());
      exchange.getResponseBody().write(suffix);
    }
  }

  /** Returns the code that makes the time limits of a script independent of the machine's speed. */
  private static String suffixOf(String path) throws IOException {
    return switch (path) {
      case "/nodejs.js" -> Programs.text("counting-clock.js");
      case "/tutorial.js" -> "\nBench.maxSilenceMillis = Infinity;\n";
      default -> "";
    };
  }

  /**
   * Lets the checks of later pages use one worker instead of one per core. Starting a worker costs
   * more than most checks do.
   */
  void useOneWorker() {
    browser
        .page()
        .addInitScript("Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 })");
  }

  URI address(String page) {
    return URI.create("http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), page));
  }

  /** Loads a page anew, even if only the fragment differs from the current one. */
  void open(String page) throws InterruptedException {
    browser.open(address(page));
  }

  /** Evaluates a script, in which each {@code %s} stands for a string. */
  String run(String script, String... strings) {
    Object[] literals = List.of(strings).stream().map(Json::line).toArray();
    var value = browser.evaluate(script.formatted(literals));
    return value.isString() ? value.asString() : value.toString();
  }

  String text(String selector) {
    return run("document.querySelector(%s)?.innerText ?? ''", selector);
  }

  /** Waits until an element's text contains a match of a pattern, and returns the text. */
  String await(String selector, String pattern) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (String text = text(selector); ; text = text(selector)) {
      if (text.matches("(?s).*(" + pattern + ").*")) {
        return text;
      }
      if (System.nanoTime() - deadline > 0) {
        fail("%s never showed %s. It shows: %s".formatted(selector, pattern, text));
      }
      Thread.sleep(100);
    }
  }

  /** Waits until a JavaScript expression is true. */
  void awaitTrue(String condition) throws InterruptedException {
    browser.await(() -> browser.evaluate(condition).asBoolean(false));
  }

  /** Clicks the first button or link with a label. */
  void click(String label) {
    run(
        "[...document.querySelectorAll('button, a')].find(one => one.textContent === %s).click()",
        label);
  }

  @Override
  public void close() {
    browser.close();
    server.stop(0);
  }
}
