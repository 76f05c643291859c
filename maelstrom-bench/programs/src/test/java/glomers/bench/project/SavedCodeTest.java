package glomers.bench.project;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.TestPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Maven and Cargo build the saved sources, whatever their modification times are. */
@Tag("integration")
final class SavedCodeTest {

  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>my</groupId> <artifactId>%s</artifactId> <version>1</version>
        <properties><maven.compiler.release>25</maven.compiler.release></properties>
        <build><plugins><plugin>
          <artifactId>maven-compiler-plugin</artifactId> <version>3.16.0</version>
        </plugin></plugins></build>
        %s
      </project>
      """;

  private static final String MANIFEST = "[package]\nname = \"%s\"\nversion = \"0.1.0\"\n%s";

  private Repository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
  }

  private String buildAndRun(String challenge) throws IOException {
    Path program = repository.build(repository.open("").choose(challenge).program());
    return TestPrograms.output(new ProcessBuilder(program.toString()));
  }

  private void restore(String path, String text) throws IOException {
    Files.setLastModifiedTime(repository.write(path, text), FileTime.fromMillis(1_000_000));
  }

  private FileTime timeOf(String path) throws IOException {
    return Files.getLastModifiedTime(repository.root().resolve(path));
  }

  @Test
  void a_backup_is_built_in_a_maven_module_that_the_program_depends_on() throws IOException {
    assumeInstalled("mvn");
    String modules = "<modules><module>common</module><module>echo</module></modules>";
    String dependency =
        "<dependencies><dependency><groupId>my</groupId> <artifactId>common</artifactId> <version>1</version></dependency></dependencies>";
    repository.write("pom.xml", POM.formatted("all", "<packaging>pom</packaging>" + modules));
    repository.write("common/pom.xml", POM.formatted("common", ""));
    repository.write("echo/pom.xml", POM.formatted("echo", dependency));
    repository.write(
        "echo/src/main/java/Echo.java", "class Echo { void main() { IO.print(Word.TEXT); } }");
    String word = "interface Word { String TEXT = \"%s\"; }";
    repository.write("common/src/main/java/Word.java", word.formatted("new"));
    assertThat(buildAndRun("1")).isEqualTo("new");

    FileTime compiled = timeOf("echo/target/classes/Echo.class");
    assertThat(buildAndRun("1")).isEqualTo("new");
    assertThat(timeOf("echo/target/classes/Echo.class")).isEqualTo(compiled);

    restore("common/src/main/java/Word.java", word.formatted("old"));
    assertThat(buildAndRun("1")).isEqualTo("old");
  }

  @Test
  void a_backup_is_built_in_each_package_of_a_cargo_workspace_and_no_other_is_cleaned()
      throws IOException {
    assumeInstalled("cargo");
    repository.write("Cargo.toml", "[workspace]\nmembers = [\"common\", \"echo\"]\n");
    repository.write("common/Cargo.toml", MANIFEST.formatted("common", ""));
    repository.write(
        "echo/Cargo.toml",
        MANIFEST.formatted("echo", "[dependencies]\ncommon = { path = \"../common\" }\n"));
    String main = "extern crate common; fn main() { print!(\"%s {}\", common::WORD) }";
    String library = "pub const WORD: &str = \"%s\";";
    repository.write("echo/src/main.rs", main.formatted("new"));
    repository.write("common/src/lib.rs", library.formatted("new"));
    assertThat(buildAndRun("1")).isEqualTo("new new");

    String compiled =
        repository.files().stream().filter(file -> file.endsWith(".rlib")).findAny().orElseThrow();
    FileTime compiledAt = timeOf(compiled);
    restore("echo/src/main.rs", main.formatted("old"));
    assertThat(buildAndRun("1")).isEqualTo("old new");
    assertThat(timeOf(compiled)).isEqualTo(compiledAt);

    restore("common/src/lib.rs", library.formatted("old"));
    assertThat(buildAndRun("1")).isEqualTo("old old");
  }

  @Test
  void the_binaries_of_a_cargo_package_do_not_discard_each_other() throws IOException {
    assumeInstalled("cargo");
    repository.write("Cargo.toml", MANIFEST.formatted("nodes", ""));
    repository.write("src/bin/echo.rs", "fn main() {}");
    repository.write("src/bin/broadcast.rs", "fn main() { print!(\"first\") }");
    buildAndRun("1");
    FileTime compiled = timeOf("target/debug/echo");
    buildAndRun("3a");

    do { // the file system's clock may be coarse
      repository.write("src/bin/broadcast.rs", "fn main() { print!(\"second\") }");
    } while (timeOf("src/bin/broadcast.rs").compareTo(timeOf("target/debug/broadcast")) <= 0);
    assertThat(buildAndRun("3a")).isEqualTo("second");
    buildAndRun("1");
    assertThat(timeOf("target/debug/echo")).isEqualTo(compiled);
  }

  @Test
  void a_binary_that_only_the_learner_has_built_is_built_again() throws IOException {
    assumeInstalled("cargo");
    repository.write("Cargo.toml", MANIFEST.formatted("nodes", ""));
    repository.write("src/bin/echo.rs", "fn main() {}");
    buildAndRun("1");
    repository.write("src/bin/broadcast.rs", "fn main() { print!(\"experiment\") }");
    FileTime backupTime = timeOf("src/bin/broadcast.rs");
    TestPrograms.output(new ProcessBuilder("cargo", "build").directory(repository.root().toFile()));

    Path restored = repository.write("src/bin/broadcast.rs", "fn main() { print!(\"backup\") }");
    Files.setLastModifiedTime(restored, backupTime);

    assertThat(buildAndRun("3a")).isEqualTo("backup");
  }

  @Test
  void a_backup_of_a_file_that_rust_includes_is_built() throws IOException {
    assumeInstalled("cargo");
    repository.write("echo/Cargo.toml", MANIFEST.formatted("echo", ""));
    repository.write(
        "echo/src/main.rs", "fn main() { print!(\"{}\", include_str!(\"../../my word.txt\")) }");
    repository.write("my word.txt", "new");
    assertThat(buildAndRun("1")).isEqualTo("new");

    restore("my word.txt", "old");
    assertThat(buildAndRun("1")).isEqualTo("old");
  }
}
