package glomers.bench.serve;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import glomers.bench.page.Html;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves a store of runs over HTTP, by default on the loopback interface only. To prevent DNS
 * rebinding, it accepts only its own host name or an IP address in the {@code Host} header. It
 * writes nothing, although its {@link App} may.
 *
 * <p>The store's contents are untrusted. Only a report's scripts may run, and they are sandboxed:
 * they have no origin and can load nothing.
 */
public final class StoreServer implements AutoCloseable {

  private static final String PAGE = "index.html";
  private static final Pattern OWN_NAMES =
      Pattern.compile(
          "localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:]+]", Pattern.CASE_INSENSITIVE);

  /** The policy for a report, which is self-contained. */
  private static final String POLICY_OF_PAGES =
      "sandbox allow-scripts allow-popups allow-downloads; default-src 'none';"
          + " script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data: blob:;"
          + " font-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /** The policy for all other files. Maelstrom's pages and plots need styles, but no scripts. */
  private static final String POLICY_OF_FILES =
      "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none';"
          + " form-action 'none'; frame-ancestors 'none'";

  /**
   * The policy for the app, whose page lists its own scripts and styles and connects only to this
   * server.
   */
  private static final String POLICY_OF_APP =
      "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:;"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /** The app's path, which cannot collide with the name of a workload. */
  public static final String APP = "play/";

  private static final int MAX_REQUEST_BYTES = 1 << 20;

  private static final String HTML = "text/html; charset=utf-8";
  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";

  /** Media types by file extension. Other files are downloaded rather than displayed. */
  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          HTML,
          "svg",
          "image/svg+xml",
          "png",
          "image/png",
          "json",
          JSON,
          "jsonl",
          TEXT,
          "edn",
          TEXT,
          "txt",
          TEXT,
          "log",
          TEXT);

  static {
    // The JDK's server writes the headers and a large body separately. Nagle's algorithm would hold
    // back the body until the client's delayed acknowledgement of the headers.
    System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;
  private final String name;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Path root;
  private final Function<Path, String> report;
  private final RunList list;
  private final Optional<App> app;

  /** An interactive page that is served alongside the runs. Thread-safe. */
  public interface App {

    /** Returns the self-contained page. */
    String page();

    /** Handles a request from the page. Both the request and the response are JSON. */
    byte[] answer(byte[] request);
  }

  /**
   * Starts the server.
   *
   * @param store the folder with the runs
   * @param host the name or address to listen on
   * @param port the port to listen on; 0 for any free port
   * @param report returns the command that generates the report of a run folder
   * @param app the app to serve at {@link #APP}
   * @throws java.net.BindException if the port is unavailable
   * @throws java.net.UnknownHostException if the host is unknown
   * @throws IOException if the store does not exist
   */
  public StoreServer(
      Path store, String host, int port, Function<Path, String> report, Optional<App> app)
      throws IOException {
    this.root = store.toRealPath();
    this.list = new RunList(root);
    this.report = report;
    this.app = app;
    InetAddress place =
        host.equals("localhost") ? InetAddress.getLoopbackAddress() : InetAddress.getByName(host);
    this.name = place.isAnyLocalAddress() ? "localhost" : host;
    this.server = HttpServer.create(new InetSocketAddress(place, port), 0, "/", this::handle);
    server.setExecutor(executor);
    server.start();
  }

  public String address() {
    return "http://" + name + ":" + server.getAddress().getPort() + "/";
  }

  InetAddress boundTo() {
    return server.getAddress().getAddress();
  }

  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String host = exchange.getRequestHeaders().getFirst("Host");
      String method = exchange.getRequestMethod();
      String path = exchange.getRequestURI().getRawPath();
      if (host == null || !isOwnName(host.replaceFirst(":\\d+$", ""))) {
        sendProblem(exchange, 421, "This server accepts only requests for the host " + name);
      } else if (app.isPresent() && path.equals("/" + APP)) {
        answer(exchange, app.get());
      } else if (!method.equals("GET") && !method.equals("HEAD")) {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        sendProblem(exchange, 405, "This server is read-only");
      } else if (!path.equals("/")) {
        answer(exchange, path);
      } else if (Files.isDirectory(root)) {
        sendPage(
            exchange, 200, list.page(exchange.getRequestURI().getRawQuery()), StorePage.POLICY);
      } else {
        sendProblem(exchange, 500, "Cannot read the store. Is the folder still there?");
      }
    } catch (RuntimeException e) {
      throw new IOException("cannot answer " + exchange.getRequestURI(), e);
    }
  }

  private boolean isOwnName(String host) {
    return host.equalsIgnoreCase(name) || OWN_NAMES.matcher(host).matches();
  }

  /**
   * Handles a request to the app. Requiring JSON prevents cross-site request forgery: other sites
   * can post forms and plain text, but JSON needs a CORS permission that this server never gives.
   */
  private void answer(HttpExchange exchange, App played) throws IOException {
    if (!exchange.getRequestMethod().equals("POST")) {
      sendPage(exchange, 200, played.page(), POLICY_OF_APP);
    } else if (!JSON.equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
      sendProblem(exchange, 415, "Requests must have the content type " + JSON);
    } else {
      byte[] answer = played.answer(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES));
      begin(exchange, 200, JSON, POLICY_OF_FILES, answer.length).write(answer);
    }
  }

  /** Responds with a file or a folder of the store. */
  private void answer(HttpExchange exchange, String path) throws IOException {
    Path found = resolve(path).orElse(null);
    if (found == null || !Files.isDirectory(found) && !Files.isRegularFile(found)) {
      sendProblem(exchange, 404, "There is no such file in the store");
    } else if (Files.isDirectory(found)) {
      answerFolder(exchange, path, found);
    } else if (found.endsWith(PAGE) && !found.getParent().equals(root)) {
      // A report's scripts are allowed only at its folder's address.
      redirect(exchange, found.getParent());
    } else {
      sendFile(exchange, found, POLICY_OF_FILES);
    }
  }

  /**
   * Resolves a URL path to a file or folder. Returns empty if it does not exist, or if it escapes
   * the store through dot segments, encoded or not, or through a symbolic link.
   *
   * @param rawPath the path, still percent-encoded
   */
  private Optional<Path> resolve(String rawPath) {
    try {
      Path path = root;
      for (String rawStep : rawPath.split("/")) {
        // In a path, unlike in a form, a plus sign does not encode a space.
        String step = URLDecoder.decode(rawStep.replace("+", "%2B"), StandardCharsets.UTF_8);
        // Accept only plain file names. Names that start with a dot include files that are still
        // being written.
        if (step.startsWith(".") || step.contains("/") || step.contains("\\")) {
          return Optional.empty();
        }
        path = path.resolve(step);
      }
      Path real = path.toRealPath();
      return real.startsWith(root) && Files.isReadable(real) ? Optional.of(real) : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // for example, invalid percent-encoding
    }
  }

  private void answerFolder(HttpExchange exchange, String path, Path folder) throws IOException {
    // Scripts may run only in a run's own report, and not if it is a symbolic link.
    Path page = folder.resolve(PAGE);
    if (!path.endsWith("/") || path.contains("//")) {
      // Relative links need the trailing slash. Two leading slashes would redirect to another site.
      redirect(exchange, folder);
    } else if (Files.isRegularFile(page, LinkOption.NOFOLLOW_LINKS)) {
      sendFile(exchange, page, POLICY_OF_PAGES);
    } else {
      sendPage(exchange, 200, folderPage(folder), StorePage.POLICY);
    }
  }

  /** Lists a folder, subfolders first. */
  private String folderPage(Path folder) throws IOException {
    String rows;
    try (Stream<Path> children = Files.list(folder)) {
      rows =
          children
              .filter(child -> !child.getFileName().toString().startsWith("."))
              .sorted(
                  Comparator.comparing((Path child) -> !Files.isDirectory(child))
                      .thenComparing(child -> child))
              .map(StoreServer::row)
              .collect(Collectors.joining());
    }
    boolean isRun = Files.isDirectory(folder.resolve("node-logs"), LinkOption.NOFOLLOW_LINKS);
    String hint =
        PlainText.format(
            "<p>This run has no report yet. To generate it, run: <code>%s</code></p>\n",
            Html.escape(report.apply(folder)));
    return StorePage.of(
        root.relativize(folder).toString(),
        PlainText.format(
            """
            <p><a href="/">All runs</a></p>
            %s<div class="wide"><table>
            %s</table></div>\
            """,
            isRun ? hint : "", rows));
  }

  private static String row(Path child) {
    String name = child.getFileName().toString();
    String slash = Files.isDirectory(child) ? "/" : "";
    String size = slash.isEmpty() ? PlainText.format("%,d bytes", child.toFile().length()) : "";
    return PlainText.format(
        "<tr><td><a href=\"./%s\">%s</a></td><td class=\"number\">%s</td></tr>\n",
        Html.escape(StorePage.step(name)) + slash, Html.escape(name) + slash, size);
  }

  private void redirect(HttpExchange exchange, Path folder) throws IOException {
    StringBuilder place = new StringBuilder("/");
    if (!folder.equals(root)) {
      root.relativize(folder)
          .forEach(step -> place.append(StorePage.step(step.toString())).append('/'));
    }
    exchange.getResponseHeaders().set("Location", place.toString());
    sendProblem(exchange, 301, "Moved");
  }

  private void sendProblem(HttpExchange exchange, int status, String sentence) throws IOException {
    String html = StorePage.of(sentence, "<p><a href=\"/\">All runs</a></p>");
    sendPage(exchange, status, html, StorePage.POLICY);
  }

  private void sendPage(HttpExchange exchange, int status, String html, String policy)
      throws IOException {
    // Set this header only here: the HTML standard forbids it on sandboxed pages, such as reports.
    exchange.getResponseHeaders().set("Cross-Origin-Opener-Policy", "same-origin");
    byte[] bytes = html.getBytes(StandardCharsets.UTF_8);
    begin(exchange, status, HTML, policy, bytes.length).write(bytes);
  }

  private void sendFile(HttpExchange exchange, Path file, String policy) throws IOException {
    String suffix = file.getFileName().toString().replaceFirst("(?s).*\\.", "");
    if (!TYPES.containsKey(suffix)) {
      exchange.getResponseHeaders().set("Content-Disposition", "attachment");
    }
    try (InputStream in = Files.newInputStream(file)) {
      String type = TYPES.getOrDefault(suffix, "application/octet-stream");
      in.transferTo(begin(exchange, 200, type, policy, 0)); // a log may grow while it is sent
    }
  }

  /**
   * Sends the headers and returns the stream for the body. A length of 0 selects chunked encoding.
   */
  private static OutputStream begin(
      HttpExchange exchange, int status, String type, String policy, long length)
      throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type);
    headers.set("Content-Security-Policy", policy);
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("Cache-Control", "no-cache");
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, isHead ? -1 : length);
    return isHead ? OutputStream.nullOutputStream() : exchange.getResponseBody();
  }
}
