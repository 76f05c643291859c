package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code maelstrom-bench.txt} as people type it. */
final class ChoiceFileTest {

  private Repository repository;
  private Path node;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
    node = repository.write("my node.py", "");
  }

  private Choice choose(String line) {
    repository.write(ChoiceFile.NAME, "# Don't edit\n" + line + "\n");
    return repository.open("").choose("3c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3c | 'my node.py' -- --name 'a #1'",
        "3c|\"my node.py\" -- --name \"a #1\"",
        "3c | 'my node.py' -- --name 'a #1'  # my best, isn't it | yes",
        "3c | 'my node.py' | -- --name 'a #1'",
        "| 3c | 'my node.py' -- --name 'a #1' |",
        "3c | “my node.py” -- --name ‘a #1’",
        "\u00a03c\u00a0|\u00a0'my node.py'\u00a0--\t--name\u202f'a #1'\u00a0",
        "3C | 'my node.py' -- --name 'a #1'"
      })
  void a_line_gives_the_intended_program_and_arguments(String line) {
    Choice choice = choose(line);
    assertThat(choice.program().path()).isEqualTo(node);
    assertThat(choice.testOptions()).isEmpty();
    assertThat(choice.arguments()).containsExactly("--name", "a #1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "3c | 'my node.py' | fast; neither a command nor --",
        "3c | 'my node.py; unclosed quote",
        "3c | “my node.py; unclosed quote",
        "3c | 'my node.py' — --batch 1; typographic dash",
        "3c | 'My Node.py'; Did you mean my node.py?",
        "3c | build: make; neither a program nor a run command",
        "3c | run: ./node | tee log; For a pipeline, write a script",
        "3c | biuld: make | run: ./node; unknown key 'biuld'",
        "3c | 'my node.py' | args: fast; unknown key 'args'",
        "3c | biuld:make | run: ./node; unknown key 'biuld'",
        "3c | rnu: ./node; unknown key 'rnu'",
        "3c | 'my node.py' | node-args: --fast; unknown key 'node-args'",
        "3c | run:; empty run command",
        "challenge | program; the challenge 'challenge'"
      })
  void an_unclear_line_is_reported_with_its_number(String line, String problem) {
    assertThatThrownBy(() -> choose(line))
        .hasMessageContainingAll("Line 2", ChoiceFile.NAME, problem);
  }

  @Test
  void the_name_of_the_file_may_be_in_another_letter_case() {
    repository.write("Maelstrom-Bench.txt", "3c | 'my node.py'");
    assertThat(repository.find("3c")).containsExactly("./my node.py");
  }

  @Test
  void commands_are_shown_before_they_run_and_are_kept_when_options_are_saved() {
    Choice choice = choose("3 | Build: touch built || true | run: ./node “a | b” | -- x # fast");
    assertThat(choice.program().kind())
        .isEqualTo("build: touch built || true; run: ./node \"a | b\"");
    assertThat(choice.arguments()).containsExactly("x");
    assertThat(repository.root().resolve("built")).doesNotExist();

    repository.open("").record("3c", choice.program().path(), List.of("--", "#1"));
    Choice saved = repository.open("").choose("3c");
    assertThat(saved.program()).isEqualTo(choice.program());
    assertThat(saved.arguments()).containsExactly("#1");
  }

  @Tag("integration")
  @Test
  void a_build_command_must_succeed_and_produce_the_named_file() {
    Program failing = choose("3c | build: echo no rule && false | out").program();
    assertThatThrownBy(() -> repository.build(failing)).hasMessageContaining(":\nno rule");
    Program idle = choose("3c | build: true | out").program();
    assertThatThrownBy(() -> repository.build(idle)).hasMessageContaining("did not produce");
    assertThat(repository.build(choose("3c | build: touch out && chmod +x out | out").program()))
        .isEqualTo(repository.root().resolve("out"));
  }

  @Test
  void an_unquoted_argument_that_a_released_version_saved_is_not_a_comment() {
    assertThat(choose("3c | 'my node.py' -- --channel #1 # it's mine").arguments())
        .containsExactly("--channel", "#1");
    assertThat(choose("3c | 'my node.py' #it's mine").testOptions()).isEmpty();
  }

  @Test
  void an_unquoted_path_that_a_released_version_saved_is_not_a_comment() {
    Path program = repository.write("#3-broadcast.py", "");
    Choice choice = choose("3c | #3-broadcast.py --store #runs --simulate #mine\n#3d | old.py");
    assertThat(choice.program().path()).isEqualTo(program);
    assertThat(choice.testOptions()).containsExactly("--store", "#runs", "--simulate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"| 3c | 'my node.py' |", "'3C' | 'my node.py'"})
  void saving_replaces_the_line_of_the_challenge_however_it_is_written(String line) {
    choose(line);
    repository.open("").record("3c", node, List.of("--", "new"));
    assertThat(repository.open("").choose("3c").arguments()).containsExactly("new");
  }

  @Test
  void a_file_in_another_letter_case_also_marks_a_project_within_a_repository() {
    repository.write("course/MAELSTROM-BENCH.TXT", "3c | node.py");
    Path recorded = repository.write("course/node.py", "");
    assertThat(repository.open("course").choose("3c").program().path()).isEqualTo(recorded);
  }

  @Test
  void the_watcher_detects_a_change_to_the_script_of_a_run_command_but_not_to_its_log() {
    choose("3c | run: lua 'my node.lua' 2> node.log");
    SourceWatcher watcher = repository.open("").watch(Optional.empty());
    repository.write("node.log", "started");
    assertThat(watcher.hasChanged()).isFalse();
    repository.write("my node.lua", "-- saved");
    assertThat(watcher.hasChanged()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\n}", "a\r", "—fast"})
  void a_word_that_would_make_the_file_unreadable_is_refused_before_writing(
      String word, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve(ChoiceFile.NAME), "1 | node.py\n");

    assertThatThrownBy(() ->
            new ChoiceFile(file).record("2", List.of("node.py", "--", word), Optional.empty()))
        .hasMessageStartingWith("Cannot save this choice");
    assertThat(file).hasContent("1 | node.py\n");
  }
}
