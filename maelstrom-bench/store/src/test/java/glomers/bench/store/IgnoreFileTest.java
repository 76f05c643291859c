package glomers.bench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks Git which files of a store it sees. */
final class IgnoreFileTest {

  @TempDir Path repository;

  private void write(String path, String text) throws IOException {
    Files.createDirectories(repository.resolve(path).getParent());
    Files.writeString(repository.resolve(path), text);
  }

  private void saveRun() throws IOException {
    RunFolder.create(repository.resolve("store"), "echo").writeText(RunFolder.RESULTS, "{}");
  }

  private List<String> untrackedFiles() {
    git("git", "init", "--quiet");
    return git("git", "ls-files", "--others", "--exclude-per-directory=.gitignore");
  }

  private List<String> git(String... command) {
    try {
      var git = new ProcessBuilder(command).directory(repository.toFile());
      git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
      return git.start().inputReader().readAllLines();
    } catch (IOException e) {
      return abort("there is no git");
    }
  }

  @Tag("integration")
  @Test
  void git_sees_source_files_that_are_added_to_a_store_but_not_the_runs() throws IOException {
    saveRun();
    write("store/store.go", "");
    write("store/echo/echo.go", "");
    assertThat(untrackedFiles()).containsExactly("store/echo/echo.go", "store/store.go");
  }

  @Tag("integration")
  @Test
  void runs_are_hidden_in_a_package_that_was_there_first() throws IOException {
    write("store/store.go", "");
    saveRun();
    assertThat(untrackedFiles()).containsExactly("store/store.go");
  }

  @Tag("integration")
  @Test
  void the_rule_of_earlier_releases_is_replaced() throws IOException {
    write("store/.gitignore", "*\n");
    write("store/echo/20260101T120000.020/results.json", "{}");
    setTimeOfRules("20260101T120000.000");
    write("store/store.go", "");
    saveRun();
    assertThat(untrackedFiles()).containsExactly("store/store.go");
  }

  private void setTimeOfRules(String time) throws IOException {
    Files.setLastModifiedTime(
        repository.resolve("store/.gitignore"),
        FileTime.from(RunFolder.started(time).orElseThrow()));
  }

  @Test
  void the_same_rule_is_kept_if_the_user_wrote_it() throws IOException {
    write("store/.gitignore", "*\n");
    setTimeOfRules("20260101T120000.000");
    saveRun();
    saveRun();
    assertThat(repository.resolve("store/.gitignore")).hasContent("*\n");
  }

  @Test
  void the_rules_of_the_user_are_kept() throws IOException {
    write("store/.gitignore", "*\n!*.go\n");
    saveRun();
    assertThat(repository.resolve("store/.gitignore")).hasContent("*\n!*.go\n");

    write(".git/HEAD", "");
    write(".gitignore", "*\n");
    RunFolder.create(repository, "echo");
    assertThat(repository.resolve(".gitignore")).hasContent("*\n");
  }
}
