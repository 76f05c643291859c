package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import glomers.web.Programs;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Operates the tutorial's page as a reader does. */
record TutorialPage(SiteBrowser site) {

  private static final Pattern OTHER_PROGRAM = Pattern.compile("# (start|solution) of (\\S+)\\n");

  Page page() {
    return site.browser.page();
  }

  /** Opens a screen, and waits for its cluster. */
  void open(String screen) throws InterruptedException {
    site.browser.reduceMotion();
    if (page().url().contains("tutorial.html")) {
      site.run("openScreen(screenAt(%s))", screen);
    } else {
      site.open("tutorial.html#" + screen);
    }
    awaitCluster();
  }

  /** Waits until the cluster has drawn the result of its last move. */
  void awaitCluster() throws InterruptedException {
    site.awaitTrue("run.view !== undefined && !run.isBusy && !figure.hasAttribute('aria-busy')");
  }

  /** Replaces the program with some code and the helpers. */
  void write(String code) {
    site.run("editor.setValue(ourProgram(current, %s))", code);
  }

  /**
   * Opens a screen, writes its solution with one part replaced, and waits until the cluster has run
   * it.
   */
  void playReplaced(String screen, String part, String replacement) throws InterruptedException {
    open(screen);
    String solution = site.run("current.solution");
    assertThat(solution).contains(part);
    write(solution.replace(part, replacement));
    site.run("playProgram(true)");
    awaitCluster();
  }

  /** Opens the screen of a typical wrong solution, and writes that solution. */
  void writeBug(String name) throws IOException, InterruptedException {
    writeChanged(name.split(" ")[0], Programs.read("bugs.txt").get(name));
  }

  /** Opens a screen, and writes its solution with a change in the format of {@code bugs.txt}. */
  void writeChanged(String screen, String diff) throws InterruptedException {
    open(screen);
    write(changedSolution(screen, diff));
  }

  /** Returns a screen's solution with a change in the format of {@code bugs.txt}. */
  String changedSolution(String screen, String diff) {
    Matcher other = OTHER_PROGRAM.matcher(diff);
    String code =
        other.lookingAt()
            ? site.run("screenAt(%s)[%s]", other.group(2), other.group(1))
            : site.run("screenAt(%s).solution", screen);
    diff = other.replaceFirst("");
    return diff.isEmpty() ? code : Patch.parse(diff).applyTo(code).orElseThrow();
  }

  /** Selects Check, and returns the result. */
  String check() throws InterruptedException {
    return resultOf("#check");
  }

  /** Selects the button that starts a check, and returns the result. */
  String resultOf(String button) throws InterruptedException {
    site.run("setFeedback(current, '')");
    page().click(button);
    site.awaitTrue("['good', 'bad'].includes(byId('feedback').className)");
    return site.text("#feedback");
  }

  /** Waits until the cluster has opened the replay of a failed check at one of its events. */
  void awaitReplay() throws InterruptedException {
    site.await("#own .verdict", "Event \\d+ of");
    awaitCluster();
  }

  /** Selects the cluster's Next button. */
  void next() throws InterruptedException {
    page().click("#own .next");
    awaitCluster();
  }

  boolean hasNextMove() {
    return site.run("run.future.length > 0").equals("true");
  }
}
