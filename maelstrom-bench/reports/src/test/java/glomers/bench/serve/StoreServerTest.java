package glomers.bench.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoreServerTest {

  private static final String VALID =
      """
      {"valid":true,"verdict":"valid","net":{"servers":{"msgs-per-op":1.5}},
       "performance":{"latency-millis":{"0.5":1.25,"1":40}},"availability":{"ok-fraction":1},
       "workload":{"stable-latencies":{"0.5":204,"1":376}},"options":{"nodes":["n0","n1"]}}
      """;
  private static final String CRASHED = "{\"valid\":false,\"verdict\":\"crashed\"}";
  private static final String MAELSTROMS =
      "{:net {:servers {:msgs-per-op 2.5}}, :availability {:ok-fraction 0.5}, :valid? false}";

  @TempDir Path directory;

  private Path store;
  private StoreServer server;
  private HttpClient client;

  @BeforeEach
  void start() throws IOException {
    store = Files.createDirectories(directory.resolve("store"));
    Files.writeString(directory.resolve("secret.txt"), "secret");
    server =
        new StoreServer(
            store, "localhost", 0, folder -> "report '" + folder + "'", Optional.empty());
    client = HttpClient.newHttpClient();
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private Path run(String name, String file, String content) throws IOException {
    Path folder = Files.createDirectories(store.resolve(name));
    Files.writeString(folder.resolve(file), content);
    return folder;
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create(server.address()).resolve(path)).build(),
        BodyHandlers.ofString());
  }

  /** Sends a request verbatim. An HTTP client would normalize it first. */
  private String raw(String path, String host) throws IOException {
    int port = URI.create(server.address()).getPort();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request =
          "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the workloads in the order in which the index lists them. */
  private List<String> order(String query) throws IOException, InterruptedException {
    return Pattern.compile("<tr><td>([^<]*)</td>")
        .matcher(get("/" + query).body())
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private void makeThreeRuns() throws IOException {
    run("broadcast/20261121T010000.000", "results.json", VALID);
    run("echo/20261121T020000.000", "results.json", CRASHED);
    Path maelstroms = run("kafka/20261120T030000.000Z", "results.edn", MAELSTROMS);
    Files.createDirectories(maelstroms.resolve("node-logs"));
    for (String node : List.of("n0", "n1", "n2")) {
      Files.writeString(maelstroms.resolve("node-logs").resolve(node + ".log"), "");
    }
    Files.createSymbolicLink(store.resolve("latest"), Path.of("echo/20261121T020000.000"));
    Files.createSymbolicLink(store.resolve("echo/latest"), Path.of("20261121T020000.000"));
  }

  @Test
  void a_run_that_exceeds_a_limit_is_listed_as_invalid() throws Exception {
    run("broadcast/20261121T010000.000", "results.json", VALID);
    run("broadcast/20261121T010000.000", "limits.json", "{\"max-millis\":300}");

    assertThat(get("/").body()).contains("<td class=\"verdict invalid\">invalid</td>");
  }

  @Test
  void the_index_lists_each_bench_run_and_maelstrom_run_once() throws Exception {
    makeThreeRuns();
    HttpResponse<String> page = get("/");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.body())
        .contains("3 runs")
        .containsPattern(
            "broadcast</td>.*2026-11-21 01:00:00.*>valid<.*>2<.*>1.50<.*>1.3 ms<.*>40.0 ms<")
        .containsPattern("echo</td>.*>aborted<")
        .containsPattern("kafka</td>.*>invalid<.*>3<.*>2.50<.*>50.00")
        .contains("href=\"/broadcast/20261121T010000.000/\"");
  }

  @Test
  void the_index_sorts_by_any_column_and_shows_the_newest_run_first_by_default() throws Exception {
    makeThreeRuns();

    assertThat(order("")).containsExactly("echo", "broadcast", "kafka");
    assertThat(order("?sort=workload")).containsExactly("broadcast", "echo", "kafka");
    assertThat(order("?sort=workload&order=desc")).containsExactly("kafka", "echo", "broadcast");
    assertThat(order("?sort=verdict")).containsExactly("broadcast", "kafka", "echo");
    assertThat(order("?sort=nodes&order=desc")).containsExactly("kafka", "broadcast", "echo");
    assertThat(order("?sort=messages")).containsExactly("echo", "broadcast", "kafka");
    assertThat(order("?sort=nonsense")).containsExactly("echo", "broadcast", "kafka");
    assertThat(get("/?sort=workload").body())
        .contains("href=\"/?sort=workload&amp;order=desc\"", "aria-sort=\"ascending\"");
  }

  @Test
  void an_empty_store_shows_instructions_and_later_runs_appear_in_the_index() throws Exception {
    assertThat(get("/").body()).contains("No runs yet", "make mnb");
    run("echo/20261121T020000.000", "node.txt", "");
    assertThat(get("/").body()).contains("no results");
    run("echo/20261121T020000.000", "results.json", VALID);
    assertThat(get("/").body()).contains(">valid<");
  }

  @Test
  void a_run_folder_serves_its_report_or_else_a_file_listing() throws Exception {
    Path folder = run("echo/20261121T020000.000", "history.jsonl", "{}");
    Files.createDirectories(folder.resolve("node-logs"));
    Files.writeString(folder.resolve("node-logs/n0.log"), "hello");

    assertThat(get("/echo/20261121T020000.000").headers().firstValue("Location"))
        .hasValue("/echo/20261121T020000.000/");
    assertThat(get("/echo/20261121T020000.000/").body())
        .contains("href=\"./history.jsonl\"", "href=\"./node-logs/\"")
        .contains("report &#39;" + folder.toRealPath() + "&#39;");
    assertThat(get("/echo/20261121T020000.000/node-logs/n0.log").body()).isEqualTo("hello");

    Files.writeString(folder.resolve("index.html"), "<script>draw()</script>");
    HttpResponse<String> page = get("/echo/20261121T020000.000/");
    assertThat(page.body()).isEqualTo("<script>draw()</script>");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .startsWith("sandbox allow-scripts")
        .contains("default-src 'none'")
        .doesNotContain("allow-same-origin");
    HttpResponse<String> byName = get("/echo/20261121T020000.000/index.html");
    assertThat(byName.statusCode()).isEqualTo(301);
    assertThat(byName.headers().firstValue("Location")).hasValue("/echo/20261121T020000.000/");
  }

  /** Under the HTML standard, a sandboxed page with an opener policy fails to load. */
  @Test
  void no_page_has_both_a_sandbox_and_an_opener_policy() throws Exception {
    run("echo/20261121T020000.000", "index.html", "<script>draw()</script>");
    run("echo/20261121T020000.000", "n0.log", "hello");
    String at = "/echo/20261121T020000.000/";

    for (String path : List.of("/", "/nothing", "/echo/", at, at + "n0.log")) {
      var headers = get(path).headers();
      boolean isInSandbox =
          headers.firstValue("Content-Security-Policy").orElseThrow().contains("sandbox");
      assertThat(headers.firstValue("Cross-Origin-Opener-Policy").isEmpty())
          .as(path)
          .isEqualTo(isInSandbox);
    }
  }

  @Test
  void an_index_file_in_the_store_root_may_not_run_scripts() throws Exception {
    Files.writeString(store.resolve("index.html"), "<script>draw()</script>");

    HttpResponse<String> page = get("/index.html");
    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .doesNotContain("script");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/../secret.txt",
        "/..%2fsecret.txt",
        "/%2e%2e/secret.txt",
        "/%2e%2e%2fsecret.txt",
        "/echo/../../secret.txt",
        "/echo/..%5c..%5csecret.txt",
        "/..%c0%afsecret.txt",
        "/%252e%252e/secret.txt",
        "//../secret.txt",
        "/./../secret.txt",
        "/link.txt",
        "/folder/secret.txt",
        "/folder/",
        "/echo/20261121T020000.000/%00",
        "/echo/20261121T020000.000/.hidden",
        "/%zz",
      })
  void files_outside_the_store_are_not_served(String path) throws IOException {
    run("echo/20261121T020000.000", ".hidden", "secret");
    Files.createSymbolicLink(store.resolve("link.txt"), directory.resolve("secret.txt"));
    Files.createSymbolicLink(store.resolve("folder"), directory);

    String answer = raw(path, "localhost");
    assertThat(answer).matches(Pattern.compile("HTTP/1.1 40[04] .*", Pattern.DOTALL));
    assertThat(answer).doesNotContain("secret\n").doesNotEndWith("secret");
  }

  @Test
  void a_report_that_links_to_a_file_outside_the_store_is_not_served() throws Exception {
    Path folder = run("echo/20261121T020000.000", "history.jsonl", "{}");
    Files.createSymbolicLink(folder.resolve("index.html"), directory.resolve("secret.txt"));

    assertThat(get("/echo/20261121T020000.000/").body()).doesNotContain(">secret<", "\nsecret");
    assertThat(get("/echo/20261121T020000.000/index.html").statusCode()).isEqualTo(404);
  }

  @Test
  void hostile_file_names_are_escaped_and_their_links_work() throws Exception {
    String name = "<img src=x onerror=alert(1)>\"'&%2f?#";
    run(name + "/" + name, "results.json", VALID);
    Files.writeString(store.resolve(name).resolve(name).resolve("<script>.txt"), "inert");
    String page = get("/").body();

    assertThat(page).contains("&lt;img src=x onerror=alert(1)&gt;&quot;&#39;&amp;%2f?#");
    assertThat(page).doesNotContain("<img", "<script");
    String link =
        Pattern.compile("<td><a href=\"([^\"]*)\"")
            .matcher(page)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    String folder = get(link).body();
    assertThat(folder).contains("&lt;script&gt;.txt").doesNotContain("<img", "<script>");
    assertThat(get(link + "%3Cscript%3E.txt").body()).isEqualTo("inert");
  }

  @Test
  void hostile_file_contents_cannot_run_scripts() throws Exception {
    String script = "<script>alert(1)</script>";
    Path folder = run("echo/20261121T020000.000", "n0.log", script);
    for (String name : List.of("page.html", "picture.svg", "data.json", "thing.bin", "none")) {
      Files.writeString(folder.resolve(name), script);
    }
    String at = "/echo/20261121T020000.000/";

    assertThat(type(at + "n0.log")).isEqualTo("text/plain; charset=utf-8");
    assertThat(type(at + "data.json")).isEqualTo("application/json");
    assertThat(type(at + "thing.bin")).isEqualTo("application/octet-stream");
    assertThat(type(at + "none")).isEqualTo("application/octet-stream");
    assertThat(get(at + "none").headers().firstValue("Content-Disposition")).hasValue("attachment");
    for (String name : List.of("", "n0.log", "page.html", "picture.svg", "data.json", "none")) {
      var headers = get(at + name).headers();
      assertThat(headers.firstValue("X-Content-Type-Options")).hasValue("nosniff");
      assertThat(headers.firstValue("Content-Security-Policy").orElseThrow())
          .contains("default-src 'none'")
          .doesNotContain("script");
    }
    assertThat(get("/").headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
    assertThat(get("/nothing").headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
  }

  private String type(String path) throws IOException, InterruptedException {
    return get(path).headers().firstValue("Content-Type").orElseThrow();
  }

  @Test
  void the_printed_address_uses_the_configured_host() throws IOException {
    try (StoreServer other =
        new StoreServer(store, "127.0.0.1", 0, Path::toString, Optional.empty())) {
      assertThat(other.address()).startsWith("http://127.0.0.1:");
    }
  }

  @Test
  void requests_for_other_host_names_are_rejected() throws IOException {
    assertThat(raw("/", "localhost:8080")).startsWith("HTTP/1.1 200");
    assertThat(raw("/", "127.0.0.1")).startsWith("HTTP/1.1 200");
    assertThat(raw("/", "evil.example")).startsWith("HTTP/1.1 421");
    assertThat(raw("/", "localhost.evil.example")).startsWith("HTTP/1.1 421");
  }

  @Test
  void write_methods_are_rejected() throws Exception {
    Path folder = run("echo/20261121T020000.000", "results.json", VALID);
    for (String method : List.of("PUT", "DELETE", "POST")) {
      var request =
          HttpRequest.newBuilder(
                  URI.create(server.address() + "echo/20261121T020000.000/results.json"))
              .method(method, BodyPublishers.ofString("{}"))
              .build();
      assertThat(client.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(405);
    }
    assertThat(Files.readString(folder.resolve("results.json"))).isEqualTo(VALID);
  }

  @Test
  void an_app_accepts_requests_only_from_its_own_origin() throws Exception {
    var app =
        new StoreServer.App() {
          @Override
          public String page() {
            return "the app";
          }

          @Override
          public byte[] answer(byte[] question) {
            return question;
          }
        };
    try (StoreServer other =
        new StoreServer(store, "127.0.0.1", 0, Path::toString, Optional.of(app))) {
      URI address = URI.create(other.address() + StoreServer.APP);
      assertThat(client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString()))
          .satisfies(page -> assertThat(page.body()).isEqualTo("the app"))
          .satisfies(page ->
              assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                  .contains("default-src 'none'", "connect-src 'self'"));
      for (String type : List.of("application/json", "text/plain", "text/plain;application/json")) {
        var question =
            HttpRequest.newBuilder(address)
                .header("Content-Type", type)
                .POST(BodyPublishers.ofString("{}"))
                .build();
        HttpResponse<String> answer = client.send(question, BodyHandlers.ofString());
        boolean isJson = type.equals("application/json");
        assertThat(answer.statusCode()).isEqualTo(isJson ? 200 : 415);
        assertThat(answer.headers().map()).doesNotContainKey("access-control-allow-origin");
      }
      var leave = HttpRequest.newBuilder(address).method("OPTIONS", BodyPublishers.noBody());
      assertThat(client.send(leave.build(), BodyHandlers.ofString()).headers().map())
          .doesNotContainKey("access-control-allow-headers");
    }
  }

  @Test
  void a_head_request_returns_no_body() throws Exception {
    run("echo/20261121T020000.000", "n0.log", "hello");
    for (String path : List.of("", "echo/20261121T020000.000/n0.log")) {
      var request = HttpRequest.newBuilder(URI.create(server.address() + path)).HEAD().build();
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.body()).isEmpty();
    }
  }

  @Test
  void the_server_listens_only_on_the_loopback_interface() {
    assertThat(server.boundTo().isLoopbackAddress()).isTrue();
  }

  @Test
  void binding_to_a_port_that_is_in_use_fails() {
    int port = URI.create(server.address()).getPort();
    assertThatThrownBy(
            () -> new StoreServer(store, "localhost", port, Path::toString, Optional.empty()))
        .isInstanceOf(BindException.class);
  }
}
