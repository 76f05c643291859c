package glomers.web.site;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The base of a class whose tests share one browser, because a browser is slow to start. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SharedBrowser {

  SiteBrowser site;
  TutorialPage tutorial;

  @BeforeAll
  final void startBrowser(@TempDir Path profile) throws IOException, InterruptedException {
    site = new SiteBrowser(profile);
    tutorial = new TutorialPage(site);
  }

  @AfterAll
  final void closeBrowser() {
    if (site != null) {
      site.close();
    }
  }

  /** Leaves the tutorial, which would store its work again, and clears the site's storage. */
  final void clearStorage() throws InterruptedException {
    site.open("languages.html");
    site.run("localStorage.clear(), ''");
  }
}
