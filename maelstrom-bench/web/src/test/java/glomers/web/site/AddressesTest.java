package glomers.web.site;

import static glomers.web.site.SiteBrowser.SITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the site's links and notices. */
final class AddressesTest {

  private static final Pattern LINK = Pattern.compile("<a [^>]*href=\"([^\"#:]+)[\"#]");

  private static void assumeSite() {
    assumeTrue(Files.exists(SITE.resolve("index.html")), "the site is not built; run make site");
  }

  @Test
  void every_link_leads_to_a_file() throws IOException {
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
  void the_released_addresses_of_renamed_sections_lead_to_the_sections_that_replace_them() {
    assumeSite();
    String leadsTo = "<a id=\"%s\"></a></p>\n<h2 id=\"%s\">";
    assertThat(SITE.resolve("broadcast/index.html"))
        .content()
        .contains(leadsTo.formatted("3c-again-gossip", "beyond-the-course-gossip"))
        .contains(leadsTo.formatted("3d-and-3e-few-messages-star", "3d-and-3e-few-messages-batch"));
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
