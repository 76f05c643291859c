package glomers.web.site;

import static glomers.web.site.SiteBrowser.SITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.page.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the site's links, and the addresses of earlier releases. */
final class AddressesTest {

  private static final Pattern LINK = Pattern.compile("<a [^>]*href=\"([^\"#:]+)[\"#]");

  private static void assumeSite() {
    assumeTrue(Files.exists(SITE.resolve("index.html")), "the site is not built; run make site");
  }

  @Test
  void a_redirect_prefers_the_listed_page_then_the_same_file_name_then_the_nearest_folder() {
    Redirects redirects =
        new Redirects("# a comment\na/A.html b/B.html\na/C.html\na/x/y/D.html\nE.html");
    Set<String> pages = Set.of("index.html", "a/index.html", "b/B.html", "c/A.html", "c/C.html");
    assertThat(redirects.addresses().stream().map(address -> redirects.target(address, pages)))
        .containsExactly("b/B.html", "c/C.html", "a/index.html", "index.html");
  }

  @Test
  void every_released_address_still_opens() throws IOException {
    assumeSite();
    Redirects redirects =
        new Redirects(Template.resource("/glomers/web/site/released-addresses.txt"));
    assertThat(redirects.addresses())
        .hasSizeGreaterThan(300)
        .allSatisfy(address -> assertThat(SITE.resolve(address)).isRegularFile());
    assertThat(SITE.resolve("maelstrom-bench/wasm/index.html"))
        .content()
        .contains("href=\"../../maelstrom-bench/docs/webassembly.html\"");
  }

  @Test
  void a_released_folder_keeps_its_listing_although_no_page_links_to_it() {
    assumeSite();
    assertThat(SITE.resolve("maelstrom-core/codecs/src/main/index.html"))
        .content()
        .contains("maelstrom-core/codecs/src/main/java/index.html");
  }

  @Test
  void every_moved_section_leads_to_a_heading_and_hides_none() throws IOException {
    assumeSite();
    Redirects redirects =
        new Redirects(Template.resource("/glomers/web/site/released-addresses.txt"));
    assertThat(redirects.movedSections())
        .hasSizeGreaterThan(100)
        .allSatisfy((address, target) -> {
          String[] old = address.split("#");
          assertThat(SITE.resolve(old[0])).content().containsOnlyOnce(" id=\"" + old[1] + "\"");
          String[] current = target.split("#");
          assertThat(SITE.resolve(current[0]))
              .content()
              .containsPattern(current.length == 1 ? "<main" : "<h\\d id=\"" + current[1] + "\"");
        });
  }

  @Test
  void every_link_and_redirect_leads_to_a_file() throws IOException {
    assumeSite();
    List<Path> pages;
    try (Stream<Path> files = Files.walk(SITE)) {
      pages = files.filter(file -> file.toString().endsWith(".html")).toList();
    }
    for (Path page : pages) {
      assertThat(LINK.matcher(Files.readString(page)).results().map(link -> link.group(1)))
          .as("links of %s", page)
          .allSatisfy(link -> assertThat(page.resolveSibling(link)).isRegularFile());
    }
  }

  @Test
  void the_installation_steps_link_to_the_repository_that_github_is_building() {
    assertThat(Site.installation(Site.repositoryUrl(Map.of("GITHUB_REPOSITORY", "owner/name"))))
        .contains("](https://github.com/owner/name)", "clone https://github.com/owner/name.git");
    assertThat(Site.installation(Site.repositoryUrl(Map.of())))
        .contains("make install")
        .doesNotContain("github.com");
  }

  @Test
  void the_notices_contain_the_licence_of_each_library_and_font() {
    assumeSite();
    assertThat(SITE.resolve("notices.html"))
        .content()
        .contains("TeaVM", "Alexey Andreev", "Apache License", "Jackson", "Tatu Saloranta")
        .contains("acorn", "@codemirror/view", "ts-blank-space", "typescript")
        .contains("Marijn Haverbeke", "Permission is hereby granted")
        .contains("/inter", "/jetbrains-mono", "/source-serif-4", "SIL OPEN FONT LICENSE");
  }
}
