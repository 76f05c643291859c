package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import glomers.web.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each way in which a reader could lose a program, in a real browser. */
final class LostWorkTest {

  /** Selects a file in a file input, and waits until the page has handled it. */
  private static final String CHOOSE_FILE =
      """
      (async (id, name, text, repeats) => {
        const files = new DataTransfer();
        files.items.add(new File(Array(Number(repeats)).fill(text), name));
        byId(id).files = files.files;
        await byId(id).onchange({ target: byId(id) });
      })(%s, %s, %s, %s)
      """;

  @TempDir Path profile;

  private SiteBrowser site;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    site = new SiteBrowser(profile);
    site.open("tutorial.html#1");
  }

  @AfterEach
  void close() {
    if (site != null) {
      site.close();
    }
  }

  private void type(String text) {
    site.run("editor.setValue(%s)", text);
  }

  private String program() {
    return site.run("editor.getValue()");
  }

  private String restoreLatestVersion() {
    site.click("Earlier versions");
    site.click("Restore");
    return program();
  }

  private List<String> earlierVersions(String screen) {
    return site.run("workspace.versions(%s).map(({ text }) => text).join('\\n')", screen)
        .lines()
        .toList();
  }

  /** Waits for a stored list in any order, because the order of its entries has no meaning. */
  private void awaitStoredEntries(String name, String sortedEntries) throws InterruptedException {
    site.awaitTrue(
        "localStorage.getItem('glomers %s')?.split(' ').toSorted().join() === '%s'"
            .formatted(name, sortedEntries));
  }

  @Test
  void two_tabs_show_the_same_program_and_keep_what_each_typed() throws Exception {
    type("// first tab");
    String first = site.browser.openTab();
    site.open("tutorial.html#1");
    assertThat(program()).isEqualTo("// first tab");
    type("// second tab");
    site.browser.switchTo(first);
    site.await("#notice", "Another tab changed");
    assertThat(program()).isEqualTo("// second tab");
    assertThat(restoreLatestVersion()).isEqualTo("// first tab");
    assertThat(restoreLatestVersion()).isEqualTo("// second tab");
  }

  @Test
  void a_change_from_another_tab_is_kept_even_without_a_storage_event() {
    site.run("localStorage.setItem('glomers 1', '// other tab')");
    type("// this tab");
    assertThat(restoreLatestVersion()).isEqualTo("// other tab");
  }

  @Test
  void without_storage_programs_survive_a_switch_and_the_page_warns() {
    site.run(
        "void Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied', 'SecurityError'); } })");
    type("// mine");
    site.run("openScreen(screenAt('2')), openScreen(screenAt('1'))");
    assertThat(program()).isEqualTo("// mine");
    assertThat(site.run("byId('unsaved').hidden")).isEqualTo("false");
    assertThat(site.run("dispatchEvent(new Event('beforeunload', { cancelable: true }))"))
        .as("leaving needs no confirmation")
        .isEqualTo("false");
    assertThat(site.run("workspace.export()")).contains("// mine");
  }

  @Test
  void a_full_storage_is_reported_until_there_is_room_again() {
    site.run(
        """
        for (let size = 1 << 22, i = 0; size >= 1; i++) {
          try { localStorage.setItem(`filler ${i}`, "x".repeat(size)); } catch { size >>= 1; }
        }
        """);
    type("// mine, and longer than any gap that is left");
    assertThat(site.run("byId('unsaved').hidden")).isEqualTo("false");
    site.run("localStorage.removeItem('filler 0'), openScreen(screenAt('2'))");
    type("// next");
    assertThat(site.run("byId('unsaved').hidden")).isEqualTo("true");
    assertThat(site.run("localStorage.getItem('glomers 1')")).startsWith("// mine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void a_tab_that_could_not_save_keeps_the_program_of_another_tab(String screenOfNextEdit) {
    type("// saved");
    site.run(
        """
        void (localStorage.constructor.prototype.setItem = new Proxy(localStorage.setItem, {
          apply(setItem, storage, words) {
            if (globalThis.isFull) throw new DOMException("full", "QuotaExceededError");
            setItem.apply(storage, words);
          },
        }))
        """);
    site.run("isFull = true");
    type("// not saved");
    type("// still not saved");
    assertThat(earlierVersions("1")).as("this tab's own text").isEmpty();

    site.run("isFull = false, localStorage.setItem('glomers 1', '// other tab')");
    site.run("openScreen(screenAt(%s))", screenOfNextEdit);
    type("// saved again");

    assertThat(earlierVersions("1")).containsExactly("// other tab");
    assertThat(site.run("localStorage.getItem('glomers versions 1')")).contains("// other tab");
    assertThat(site.run("localStorage.getItem('glomers 1')"))
        .isEqualTo(screenOfNextEdit.equals("1") ? "// saved again" : "// still not saved");
  }

  @Test
  void opening_a_file_asks_first_and_keeps_the_replaced_program() {
    type("// mine");
    site.run(CHOOSE_FILE, "file", "node.js", "// opened", "1");
    site.click("Cancel");
    assertThat(program()).isEqualTo("// mine");
    site.run(CHOOSE_FILE, "file", "node.js", "// opened", "1");
    site.click("Replace");
    assertThat(program()).isEqualTo("// opened");
    assertThat(restoreLatestVersion()).isEqualTo("// mine");
  }

  @Test
  void a_reset_keeps_the_program() throws Exception {
    type("// mine");
    site.click("Start from our code");
    site.open("tutorial.html#1");
    assertThat(program()).contains("const handlers");
    assertThat(restoreLatestVersion()).isEqualTo("// mine");
  }

  @Test
  void a_huge_file_is_refused_without_being_read() {
    type("// mine");
    site.run("File.prototype.text = undefined");
    site.run(CHOOSE_FILE, "file", "huge.js", "// 60 bytes".repeat(6).substring(0, 60), "1000000");
    assertThat(site.text("#notice")).contains("huge.js has 60 MB", "at most 250 kB");
    assertThat(program()).isEqualTo("// mine");
  }

  @Test
  void a_program_that_exhausts_memory_spares_the_tab() throws Exception {
    String greedy = Programs.read("programs.txt").get("out of memory");
    type(greedy);
    site.await(".verdict", "ran out of memory");
    assertThat(program()).isEqualTo(greedy);
    type("\n" + Programs.read("programs.txt").get("1 labelled.js").replace("#!", "//"));
    site.click("Check");
    site.await("#feedback", "Goal reached");
  }

  @Test
  void a_program_that_was_running_when_its_tab_ended_waits_to_be_started() throws Exception {
    type("process.stdin.resume();");
    // A crashed tab gets no pagehide event, so its record remains, but it holds no lock.
    site.run(
        "localStorage.setItem('glomers running 1', 'an ended tab'), workspace.setRunning = () => {}, ''");
    site.browser.openTab();
    site.open("tutorial.html#1");
    site.await("#notice", "did not finish");
    assertThat(program()).isEqualTo("process.stdin.resume();");
    assertThat(site.run("playProgram().then(() => bench === undefined)")).isEqualTo("true");
    site.click("Run it anyway");
    site.await(".verdict", "init");
  }

  @Test
  void a_program_that_another_tab_is_running_starts_without_a_warning() throws Exception {
    site.await("#own:not([aria-busy]) .verdict", "\\w");
    site.run("workspace.setRunning('1', true), ''");
    site.browser.openTab();
    site.open("tutorial.html#1");
    site.await("#own:not([aria-busy]) .verdict", "\\w");
    assertThat(site.text("#notice")).isEmpty();
  }

  @Test
  void an_export_of_the_first_format_version_is_imported() {
    String export =
        """
        {
          "format": "gossip-glomers-workspace",
          "version": 1,
          "passed": ["1", "2"],
          "programs": { "1": "// echo\\r\\n// é" },
          "versions": { "1": [{ "text": "// draft", "reason": "a reset", "millis": 1798300000000 }] }
        }
        """;
    site.run(CHOOSE_FILE, "import", "work.json", export, "1");
    assertThat(program()).isEqualTo("// echo\n// é");
    assertThat(site.run("workspace.passed.join()")).isEqualTo("1,2");
    assertThat(restoreLatestVersion()).isEqualTo("// draft");
  }

  @Test
  void an_import_updates_the_goal_and_the_footer_of_the_open_screen() {
    String export =
        site.run(
            "JSON.stringify({ ...JSON.parse(workspace.export()), reached: ['1'], programs: { 1: '// mine' } })");
    assertThat(site.text("#origin")).isEqualTo("Starts from our code.");
    site.run(CHOOSE_FILE, "import", "work.json", export, "1");
    assertThat(site.text("#goal h2")).isEqualTo("Goal ✓");
    assertThat(site.text("#origin")).isEmpty();
  }

  @Test
  void another_tab_updates_the_goal_and_the_footer_of_the_open_screen() throws Exception {
    String first = site.browser.openTab();
    site.open("tutorial.html#1");
    type("// second tab");
    site.run("workspace.markReached(['1'])");
    site.browser.switchTo(first);
    site.await("#goal h2", "✓");
    assertThat(program()).isEqualTo("// second tab");
    assertThat(site.text("#origin")).isEmpty();
  }

  @Test
  void opening_an_export_as_a_program_points_to_the_import() {
    type("// mine");
    String export = site.run("workspace.export()") + " ".repeat(300_000);
    site.run(CHOOSE_FILE, "file", "work.json", export, "1");
    assertThat(site.text("#notice")).contains("work.json is an export", "Import work…");
    assertThat(program()).isEqualTo("// mine");
  }

  @Test
  void undo_reverts_a_reset_but_never_brings_back_another_screen() {
    String undo =
        "byId('code').dispatchEvent(new KeyboardEvent('keydown', { key: 'z', keyCode: 90, ctrlKey: true }))";
    type("// mine");
    site.click("Start from our code");
    site.run(undo);
    assertThat(program()).isEqualTo("// mine");
    String starter = site.run("openScreen(screenAt('2')), editor.getValue()");
    site.run(undo);
    assertThat(program()).isEqualTo(starter);
  }

  @Test
  void work_outlasts_a_clearing_of_the_storage_while_the_page_is_open() {
    type("// older");
    String older = site.run("workspace.export()");
    type("// mine");
    site.run("workspace.markPassed(['1']), localStorage.clear()");
    assertThat(site.run("workspace.export()")).contains("// mine");
    assertThat(site.run("JSON.parse(workspace.export()).passed.join()")).isEqualTo("1");

    site.run(CHOOSE_FILE, "import", "work.json", older, "1");
    assertThat(program()).isEqualTo("// older");
    assertThat(restoreLatestVersion()).isEqualTo("// mine");
  }

  @Test
  void an_import_after_a_clearing_is_stored_although_the_page_still_has_the_same_work()
      throws Exception {
    type("// echo");
    site.run("workspace.keepVersion('1', '// draft', 'a reset'), openScreen(screenAt('2'))");
    type("// IDs");
    String export = site.run("workspace.export()");
    site.run("localStorage.clear()");

    site.run(CHOOSE_FILE, "import", "work.json", export, "1");
    site.open("tutorial.html#1");
    assertThat(site.run("workspace.export()")).isEqualTo(export).contains("// echo", "// IDs");
  }

  @Test
  void an_edit_after_a_clearing_also_stores_the_work_of_a_closed_screen_and_of_another_tab()
      throws Exception {
    type("// echo");
    String first = site.browser.openTab();
    site.open("tutorial.html#5a");
    type("// second tab");
    site.run("workspace.markReached(['5a'])");
    site.browser.switchTo(first);
    site.await("#screen-choice [value='5a']", "✓");
    site.run("openScreen(screenAt('2')), localStorage.clear()");

    type("// IDs");
    site.open("tutorial.html#1");
    assertThat(site.run("workspace.export()")).contains("// echo", "// IDs", "// second tab");
    assertThat(site.run("workspace.reached.join()")).isEqualTo("5a");
  }

  @Test
  void a_tab_that_is_opened_after_a_clearing_destroys_no_work_of_the_first_tab() throws Exception {
    type("// mine");
    site.run("workspace.save('2', '// IDs')");
    site.run("workspace.markReached(['1', '2']), workspace.markPassed(['1'])");
    site.open("tutorial.html#2");
    site.run("openScreen(screenAt('1'))");
    site.run("localStorage.clear()");

    String first = site.browser.openTab();
    site.open("tutorial.html#1");
    site.run(
        "workspace.save('1', '// other'), workspace.markReached(['5a']), workspace.markPassed(['5a'])");
    site.browser.switchTo(first);
    awaitStoredEntries("reached", "1,2,5a");
    awaitStoredEntries("challenges", "1,5a");

    site.open("tutorial.html#1");
    assertThat(site.run("workspace.reached.toSorted().join()")).isEqualTo("1,2,5a");
    assertThat(site.run("workspace.passed.toSorted().join()")).isEqualTo("1,5a");
    assertThat(site.run("workspace.program('2')")).isEqualTo("// IDs");
    assertThat(restoreLatestVersion()).isEqualTo("// mine");
  }

  @Test
  void a_tab_that_is_opened_after_a_clearing_destroys_no_program_that_the_first_tab_has_only_read()
      throws Exception {
    site.run("workspace.save('2', '// mine')");
    site.open("tutorial.html#1");
    assertThat(site.run("workspace.export()")).contains("// mine");
    site.run("localStorage.clear()");

    String first = site.browser.openTab();
    site.open("tutorial.html#2");
    type("// other");
    site.run("workspace.save('1', '// last write')");
    site.browser.switchTo(first);
    site.awaitTrue("editor.getValue() === '// last write'");

    assertThat(earlierVersions("2")).containsExactly("// mine");
  }

  @Test
  void a_program_that_another_tab_wrote_is_kept_if_it_is_replaced_after_a_clearing()
      throws Exception {
    String first = site.browser.openTab();
    site.open("tutorial.html#1");
    site.run("workspace.save('5a', '// mine'), workspace.save('1', '// received')");
    Page second = site.browser.page();
    site.browser.switchTo(first);
    site.awaitTrue("editor.getValue() === '// received'");
    second.close();
    site.run("localStorage.clear()");

    site.browser.openTab();
    site.open("tutorial.html#1");
    site.run("workspace.save('5a', '// other'), workspace.save('1', '// last write')");
    site.browser.switchTo(first);
    site.awaitTrue("editor.getValue() === '// last write'");

    assertThat(earlierVersions("5a")).containsExactly("// mine");
  }

  @Test
  void an_import_in_a_new_tab_after_a_clearing_is_complete_and_keeps_the_first_tabs_programs()
      throws Exception {
    List<String> screens = List.of("1", "2", "3a", "3b", "3c", "4", "5a", "5b");
    screens.forEach(id -> site.run("workspace.save(%s, '// imported')", id));
    String export = site.run("workspace.export()");
    screens.forEach(id -> site.run("workspace.save(%s, '// mine')", id));
    site.open("tutorial.html#1");
    screens.forEach(id -> site.run("openScreen(screenAt(%s))", id));
    site.run("localStorage.clear()");

    String first = site.browser.openTab();
    site.open("tutorial.html#1");
    site.run(CHOOSE_FILE, "import", "work.json", export, "1");
    site.browser.switchTo(first);
    site.awaitTrue("editor.getValue() === '// imported'"); // the last screen of the import

    site.open("tutorial.html#1");
    for (String id : screens) {
      assertThat(site.run("workspace.program(%s)", id)).as(id).isEqualTo("// imported");
      assertThat(earlierVersions(id)).as(id).containsExactly("// mine");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void a_tab_that_is_opened_after_a_clearing_adds_to_the_earlier_versions(int count)
      throws Exception {
    for (int draft = count; draft > 0; draft--) {
      type("// " + draft);
      site.click("Start from our code");
    }
    site.run("localStorage.clear()");

    String first = site.browser.openTab();
    site.open("tutorial.html#1");
    type("// 0");
    site.click("Start from our code");
    site.browser.switchTo(first);
    site.awaitTrue("workspace.versions('1')[0].text === '// 0'");
    List<String> kept = IntStream.rangeClosed(0, count).limit(20).mapToObj(i -> "// " + i).toList();
    assertThat(earlierVersions("1")).containsExactlyElementsOf(kept);

    site.awaitTrue("localStorage.getItem('glomers versions 1').includes('// 1')");
    site.open("tutorial.html#1");
    assertThat(earlierVersions("1")).containsExactlyElementsOf(kept);
  }

  @ParameterizedTest
  @ValueSource(strings = {"// newest", "// 7"})
  void older_versions_that_another_tab_stores_do_not_displace_the_newest(String newest) {
    type(newest);
    site.click("Start from our code");

    site.run(
        """
        localStorage.setItem('glomers versions 1', JSON.stringify(
            Array.from({ length: 20 }, (_, age) => ({ text: `// ${age}`, reason: '', millis: 20 - age }))))
        """);

    assertThat(site.run("workspace.versions('1')[0].text")).isEqualTo(newest);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  void a_reset_drops_only_the_oldest_version_although_some_are_dated_in_the_future(int future)
      throws Exception {
    site.run(
        """
        localStorage.setItem('glomers versions 1', JSON.stringify(Array.from({ length: 20 }, (_, index) =>
            ({ text: `// ${index + 1}`, reason: '', millis: Date.now() + (index < Number(%s) ? 1e9 : -1e9) - index }))))
        """,
        String.valueOf(future));
    type("// 0");

    site.click("Start from our code");

    site.open("tutorial.html#1");
    assertThat(earlierVersions("1"))
        .containsExactlyElementsOf(IntStream.range(0, 20).mapToObj(i -> "// " + i).toList());
  }

  @Test
  void an_export_restores_all_programs_and_progress_in_another_browser() throws Exception {
    type("// echo");
    site.run(
        "workspace.markPassed(['1']), workspace.markReached(['same-id']), openScreen(screenAt('3c'))");
    type("// broadcast");
    String export = site.run("workspace.export()");
    site.run("localStorage.clear()");
    site.open("tutorial.html#3c");
    type("// newer");

    site.run(CHOOSE_FILE, "import", "work.json", export.substring(1), "1");
    assertThat(site.text("#notice")).contains("not an export");
    assertThat(program()).isEqualTo("// newer");

    site.run(CHOOSE_FILE, "import", "work.json", export, "1");
    assertThat(program()).isEqualTo("// broadcast");
    assertThat(site.run("workspace.passed + ' ' + workspace.reached")).isEqualTo("1 same-id");
    assertThat(restoreLatestVersion()).isEqualTo("// newer");
    assertThat(site.run("openScreen(screenAt('1')), editor.getValue()")).isEqualTo("// echo");
  }
}
