package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the manual's sidebar and search in a real browser, which opens the pages from disk. */
final class ManualTest extends SharedBrowser {

  private Page open(String address) throws InterruptedException {
    site.browser.open(SiteBrowser.SITE.resolve(address));
    return site.browser.page();
  }

  @Test
  void the_sidebar_lists_every_page_of_the_manual_and_the_sections_of_the_open_one()
      throws Exception {
    open("maelstrom-bench/docs/faults.html");
    List<String> pages;
    try (Stream<Path> files = Files.list(Path.of("../docs"))) {
      pages =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".md"))
              .map(name -> "/docs/" + name.replace(".md", ".html"))
              .toList();
    }
    assertThat(site.run("[...document.querySelectorAll('.sidebar a')].join()")).contains(pages);
    assertThat(site.text(".sidebar li:has([aria-current=page])"))
        .containsSubsequence("Injecting faults", "Clocks", "Stale reads");
  }

  @Test
  void no_page_shows_the_source_of_a_diagram() throws IOException {
    try (Stream<Path> files = Files.walk(SiteBrowser.SITE)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".html")).toList()) {
        assertThat(Files.readString(page).contains("language-mermaid")).as("%s", page).isFalse();
      }
    }
  }

  @Test
  void the_search_finds_sections_of_the_manual_and_the_lessons_without_a_server() throws Exception {
    Page page = open("maelstrom-bench/index.html");
    site.browser.key("/");
    page.keyboard().type("quorum intersecton");
    assertThat(site.await("#search-results", "intersection")).contains("Raft");

    page.fill("#search", "stale read");
    site.await("#search-results b", "Stale reads");

    page.fill("#search", "<zyzzyva>");
    site.await("#search-status", "No section matches “<zyzzyva>”");

    page.fill("#search", "adaptive faul");
    site.browser.key("Enter");
    page.waitForURL("**/docs/faults.html#adaptive-faults");
    assertThat(site.browser.complaints()).isEmpty();
  }

  @Test
  void a_lesson_has_a_search_that_ranks_the_definition_of_a_term_first() throws Exception {
    Page page = open("broadcast/index.html");
    page.fill("#search", "CRDT");
    assertThat(site.await("#search-results", "CRDT")).startsWith("A slot per node");
    assertThat(site.browser.complaints()).isEmpty();
  }
}
