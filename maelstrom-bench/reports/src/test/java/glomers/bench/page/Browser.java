package glomers.bench.page;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType.LaunchPersistentContextOptions;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import glomers.bench.json.Json;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A headless Chromium, driven by Playwright. It uses the Chromium and the Node.js on the PATH, and
 * downloads nothing. Not thread-safe.
 */
public final class Browser implements AutoCloseable {

  /** Only turns a hang into a failure, because no test may depend on the machine's speed. */
  private static final double TIMEOUT_MILLIS = Duration.ofMinutes(10).toMillis();

  /** Each poll passes through four processes, which compete with the page for the processors. */
  private static final int POLL_MILLIS = 100;

  private static final int MIN_NODE_VERSION = 26;

  /** Playwright is slow to start and confined to one thread. It exits together with the JVM. */
  private static final ThreadLocal<Playwright> PLAYWRIGHT =
      ThreadLocal.withInitial(Browser::startPlaywright);

  private final BrowserContext context;
  private final List<String> complaints = new ArrayList<>();
  private final List<String> requests = new ArrayList<>();

  /** Each tab's DevTools session, for the features that Playwright's API lacks. */
  private final Map<Page, CDPSession> sessions = new HashMap<>();

  private Page page;

  /**
   * Returns Chromium's path, if Chromium and the Node.js that the project requires are on the PATH.
   * The headless shell is preferred, because it starts no user interface.
   */
  public static Optional<Path> installed() {
    return onPath("node")
        .filter(Browser::isRecentEnough)
        .flatMap(_ ->
            onPath(
                "chromium-headless-shell",
                "chromium",
                "chromium-browser",
                "google-chrome",
                "google-chrome-stable"));
  }

  private static boolean isRecentEnough(Path node) {
    try (var output = new ProcessBuilder(node.toString(), "--version").start().inputReader()) {
      String major = output.readAllAsString().replaceAll("(?s)^v|\\..*", "");
      return major.matches("\\d+") && Integer.parseInt(major) >= MIN_NODE_VERSION;
    } catch (IOException e) {
      return false;
    }
  }

  private static Optional<Path> onPath(String... names) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .flatMap(folder -> Stream.of(names).map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private static Playwright startPlaywright() {
    String node = onPath("node").orElseThrow().toString();
    var environment =
        Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1", "PLAYWRIGHT_NODEJS_PATH", node);
    return Playwright.create(new Playwright.CreateOptions().setEnv(environment));
  }

  /** Starts the browser with an empty profile folder. */
  public Browser(Path program, Path profile) throws IOException, InterruptedException {
    var options =
        new LaunchPersistentContextOptions()
            .setExecutablePath(program)
            // Unlike the desktop browser, the headless shell isolates frames only on request.
            .setArgs(List.of("--disable-gpu", "--disable-quic", "--site-per-process"))
            .setViewportSize(null)
            .setTimeout(TIMEOUT_MILLIS);
    try {
      context = PLAYWRIGHT.get().chromium().launchPersistentContext(profile, options);
    } catch (PlaywrightException e) {
      throw new IOException(program + " did not start", e);
    }
    context.setDefaultTimeout(TIMEOUT_MILLIS);
    context.onConsoleMessage(
        message -> complaints.add(message.text() + " at " + message.location()));
    context.onWebError(error -> complaints.add(error.error()));
    context.onRequest(request -> requests.add(request.url()));
    select(context.pages().getFirst());
  }

  private void select(Page tab) {
    page = tab;
    sessions.put(tab, context.newCDPSession(tab));
    send("Performance.enable", Map.of("timeDomain", "threadTicks"));
  }

  /** Returns the current tab, for direct use of Playwright's API. */
  public Page page() {
    return page;
  }

  /** Opens an empty tab and makes it the current one. Returns the previous tab. */
  public String openTab() {
    int previous = context.pages().indexOf(page);
    select(context.newPage());
    return String.valueOf(previous);
  }

  /** Makes a tab that {@link #openTab} returned the current one. */
  public void switchTo(String tab) {
    page = context.pages().get(Integer.parseInt(tab));
    page.bringToFront();
  }

  private JsonObject send(String method, Map<String, ?> parameters) {
    JsonObject arguments = JsonParser.parseString(Json.line(parameters)).getAsJsonObject();
    return sessions.get(page).send(method, arguments);
  }

  /** Emulates a screen. Call this before opening a page. */
  public void emulate(int width, int height, boolean isPhone, boolean isDark) {
    int scale = isPhone ? 2 : 1;
    send(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", scale, "mobile", isPhone));
    send("Emulation.setTouchEmulationEnabled", Map.of("enabled", isPhone));
    ColorScheme scheme = isDark ? ColorScheme.DARK : ColorScheme.LIGHT;
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
  }

  /** Turns off the animations of the current tab, which only take time. */
  public void reduceMotion() {
    page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
  }

  /** Opens a file, and waits until its scripts have drawn the page. */
  public void open(Path file) throws InterruptedException {
    open(file.toUri());
  }

  /**
   * Loads an address, even if only its fragment differs from the current one. Waits until its
   * scripts have drawn the page or reported an error.
   */
  public void open(URI address) throws InterruptedException {
    // The previous page can report errors until it is unloaded, and they must not end the wait.
    page.navigate("about:blank");
    complaints.clear();
    requests.clear();
    page.navigate(address.toString());
    page.waitForCondition(
        () -> !complaints.isEmpty() || page.locator("html[data-drawn-millis]").count() > 0);
  }

  /**
   * Opens a file, and returns the processor time that drawing it took. It does not poll as {@link
   * #open} does, because polling runs on the page's thread for as long as the machine takes.
   */
  double renderingMillis(Path file) {
    page.navigate("about:blank");
    complaints.clear();
    page.navigate(file.toUri().toString());
    page.evaluate(
        """
        new Promise(done => {
          const check = () => document.documentElement.dataset.drawnMillis && done();
          new MutationObserver(check).observe(document.documentElement, { attributes: true });
          addEventListener("unhandledrejection", () => done());
          check();
        })
        """);
    awaitFrame();
    return processorMillis();
  }

  /** Playwright delivers events only during a call. */
  private void receiveEvents() {
    page.waitForTimeout(0);
  }

  /** Returns the processor time that the page has used so far, which load barely affects. */
  private double processorMillis() {
    for (JsonElement metric : send("Performance.getMetrics", Map.of()).getAsJsonArray("metrics")) {
      if (metric.getAsJsonObject().get("name").getAsString().equals("TaskDuration")) {
        return metric.getAsJsonObject().get("value").getAsDouble() * 1_000;
      }
    }
    throw new IllegalStateException("the browser does not report its task duration");
  }

  /** Evaluates JavaScript on the page, and awaits the result if it is a promise. */
  public JsonNode evaluate(String expression) {
    return Json.value(page.evaluate(expression));
  }

  /** Something that a test does on a page. */
  public interface Action {
    void run() throws InterruptedException;
  }

  /** Repeats an action until a condition holds. Fails, with the page's text, if it never does. */
  public void repeatUntil(BooleanSupplier condition, Action action) throws InterruptedException {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (Duration.ofNanos(System.nanoTime() - start).toMillis() > TIMEOUT_MILLIS) {
        throw new AssertionError("Timed out. The page shows: " + page.innerText("body"));
      }
      action.run();
    }
  }

  /** Waits until a condition holds. Fails, with the page's text, if it never does. */
  public void await(BooleanSupplier condition) throws InterruptedException {
    repeatUntil(condition, () -> Thread.sleep(POLL_MILLIS));
  }

  /** Waits until a whole frame has been rendered. Timelines are drawn only after their layout. */
  public void awaitFrame() {
    page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
  }

  /** Moves the mouse to window coordinates, and optionally clicks. */
  void mouse(double x, double y, boolean isClick) {
    if (isClick) {
      page.mouse().click(x, y);
    } else {
      page.mouse().move(x, y);
    }
  }

  /** Taps the screen. Playwright's own tap needs touch to be enabled before the browser starts. */
  void touch(double... position) {
    var finger = Map.of("x", position[0], "y", position[1]);
    send("Input.dispatchTouchEvent", Map.of("type", "touchStart", "touchPoints", List.of(finger)));
    send("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
  }

  /** Presses a key, such as {@code a}, {@code ArrowLeft} or {@code Shift+Tab}. */
  public void key(String key) {
    page.keyboard().press(key);
  }

  /** Returns a PNG image of the whole page. */
  public byte[] screenshot() {
    JsonObject image = send("Page.captureScreenshot", Map.of("captureBeyondViewport", true));
    return Base64.getDecoder().decode(image.get("data").getAsString());
  }

  /** Returns a PNG image of the visible part of the page. */
  public byte[] viewportScreenshot() {
    return Base64.getDecoder()
        .decode(send("Page.captureScreenshot", Map.of()).get("data").getAsString());
  }

  /** Returns the console messages, errors and policy violations since the page was opened. */
  public List<String> complaints() {
    receiveEvents();
    return new ArrayList<>(complaints);
  }

  /** Returns the addresses that the page has requested, including its own. */
  List<String> requests() {
    receiveEvents();
    return new ArrayList<>(requests);
  }

  @Override
  public void close() {
    context.close();
  }
}
