package glomers.bench.cli;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import glomers.bench.program.HostTools;
import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Starts each kind of program in every mode, and requires the same interpreter, packages and
 * arguments. Each node reports all three on STDERR and exits, so a run takes no time.
 */
@Tag("integration")
final class SameProgramTest {

  /** A build tool that runs for a few seconds needs less processor time with these options. */
  private static final String QUICK_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  private static final String JAVA_NODE =
      """
      package example;

      public class Echo { // echo_ok
        public static void main(String[] arguments) {
          System.err.println("[java " + library.Library.WORD.get() + " " + String.join(",", arguments) + "]");
          System.exit(3);
        }
      }
      """;

  private static final String JAVA_LIBRARY =
      """
      package library;

      public class Library {
        public static final java.util.function.Supplier<String> WORD = () -> "library";
      }
      """;

  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId> <artifactId>%s</artifactId> <version>1</version>
        <properties>
          <maven.compiler.release>%d</maven.compiler.release>
          <maven.compiler.enablePreview>true</maven.compiler.enablePreview>
        </properties>
        <build><plugins><plugin>
          <artifactId>maven-compiler-plugin</artifactId> <version>3.16.0</version>
        </plugin></plugins></build>
        %s
      </project>
      """;

  enum Kind {
    PYTHON("python3", ".venv") {
      @Override
      void write(Repository repository) throws Exception {
        Path venv = repository.root().resolve(".venv");
        new ProcessBuilder("python3", "-m", "venv", "--without-pip", "" + venv).start().waitFor();
        try (Stream<Path> files = Files.walk(venv)) {
          Path packages =
              files.filter(it -> it.endsWith("site-packages")).findFirst().orElseThrow();
          Files.writeString(packages.resolve("installed.py"), "word = 'library'");
        }
        repository.write("nodes/words.py", "from installed import word # echo_ok");
        repository.write(
            "nodes/echo.py",
            """
            import os, sys
            from .words import word
            sys.exit('[%s %s %s]' % (os.path.basename(sys.prefix), word, ','.join(sys.argv[1:])))
            """);
      }
    },
    PYTHON_WITH_MODULE_IN_ROOT("python3", ".venv") {
      @Override
      void write(Repository repository) throws Exception {
        PYTHON.write(repository);
        Path root = repository.root();
        Files.move(root.resolve("nodes/words.py"), root.resolve("words.py"));
        String node = Files.readString(root.resolve("nodes/echo.py"));
        repository.write("nodes/echo.py", node.replace(".words", "words"));
      }
    },
    NODE_JS("node26", "v26") {
      @Override
      void write(Repository repository) throws IOException {
        repository.link("node_modules/.bin/node", assumeInstalled("node26"));
        repository.write("node_modules/installed/index.js", "exports.word = 'library'");
        repository.writeExecutable(
            "echo",
            "#!/usr/bin/env node\nconst { word } = require('installed');\n"
                + report("process.version.slice(0, 3)"));
      }
    },
    TSX("node", "tsx") {
      @Override
      void write(Repository repository) {
        // Only tsx resolves this path, and Node.js has no enums.
        repository.write(
            "tsconfig.json", "{\"compilerOptions\": {\"paths\": {\"#*\": [\"./lib/*\"]}}}");
        repository.write(
            "lib/words.ts", "export enum Name { Tsx = 'tsx' }; export const word = 'library';");
        repository.write(
            "echo.ts",
            "#!/usr/bin/env tsx\nimport { Name, word } from '#words';\n" + report("Name.Tsx"));
      }
    },
    TYPESCRIPT_COMPILER("node", "tsc") {
      @Override
      void write(Repository repository) throws IOException {
        repository.linkNpmPackage("typescript");
        repository.write("package.json", "{\"type\": \"module\"}");
        repository.write(
            "lib/words.ts", "export enum Name { Tsc = 'tsc' }; export const word = 'library';");
        repository.write(
            "echo.ts",
            "#!/usr/bin/env node\nimport { Name, word } from './lib/words.js';\n"
                + report("Name.Tsc"));
      }
    },
    DENO("deno", "deno") {
      @Override
      void write(Repository repository) {
        repository.write("deno.json", "{\"imports\": {\"words\": \"./lib/words.ts\"}}");
        repository.write("lib/words.ts", "export const word: string = 'library';");
        repository.write(
            "echo.ts", "import { word } from 'words';\n" + report("Deno.version.deno && 'deno'"));
      }
    },
    JAVA_SOURCE("sh", "java") {
      @Override
      void write(Repository repository) {
        repository.write("example/Echo.java", JAVA_NODE);
        repository.write("library/Library.java", JAVA_LIBRARY);
      }
    },
    MAVEN("mvn", "java") {
      @Override
      void write(Repository repository) {
        String modules =
            "<modules><module>node</module><module>library</module><module>brackets</module></modules>";
        String dependencies = dependency("library", "compile") + dependency("brackets", "provided");
        repository.write("pom.xml", pom("all", "<packaging>pom</packaging>" + modules));
        repository.write(".mvn/jvm.config", QUICK_JVM);
        repository.write("library/pom.xml", pom("library", ""));
        repository.write("brackets/pom.xml", pom("brackets", ""));
        repository.write(
            "node/pom.xml", pom("node", "<dependencies>" + dependencies + "</dependencies>"));
        // A primitive type in a pattern is a preview feature, which only the library uses.
        writeModules(repository, "(Object) 1 instanceof int _ ? \"library\" : \"\"");
      }
    },
    GRADLE("gradle", "java") {
      @Override
      void write(Repository repository) {
        repository.write(
            "gradle.properties", "org.gradle.daemon=false\norg.gradle.jvmargs=" + QUICK_JVM);
        repository.write("settings.gradle", "include 'node', 'library', 'brackets'");
        repository.write("library/build.gradle", "plugins { id 'java' }");
        repository.write("brackets/build.gradle", "plugins { id 'java' }");
        repository.write(
            "node/build.gradle",
            """
            plugins { id 'application' }
            application { applicationDefaultJvmArgs = ['-Dword=library', '-XX:+UseParallelGC'] }
            dependencies { implementation project(':library'); compileOnly project(':brackets') }
            """);
        writeModules(repository, "System.getProperty(\"word\")");
      }
    },
    GO("go", "go") {
      @Override
      void write(Repository repository) {
        repository.write("go.mod", "module nodes\n");
        repository.write("words/words.go", "package words\n\nconst Word = \"library\"\n");
        repository.write(
            "echo/main.go",
            """
            package main

            import ("nodes/words"; "os"; "strings")

            func main() { println("[go", words.Word, strings.Join(os.Args[1:], ",") + "]"); os.Exit(3) }
            """);
      }
    },
    CARGO("cargo", "rust") {
      @Override
      void write(Repository repository) {
        repository.write(
            "Cargo.toml",
            """
            [package]
            name = "nodes"
            version = "0.1.0"
            edition = "2021"

            [features]
            words = []

            [[bin]]
            name = "echo"
            required-features = ["words"]
            """);
        repository.write(
            "src/lib.rs", "#[cfg(feature = \"words\")] pub const WORD: &str = \"library\";");
        repository.write(
            "src/bin/echo.rs",
            """
            fn main() {
              eprintln!("[rust {} {}]", nodes::WORD, std::env::args().skip(1).collect::<Vec<_>>().join(","));
              std::process::exit(3)
            }
            """);
      }
    },
    RECORDED_COMMANDS("cc", "recorded") {
      @Override
      void write(Repository repository) {
        repository.write(
            "maelstrom-bench.txt",
            "1 | build: cc -DWORD='\"library\"' -o node node.c | run: NAME=recorded ./node\n");
        repository.write(
            "node.c",
            """
            #include <stdio.h>
            #include <stdlib.h>
            int main(int count, char **words) {
              fprintf(stderr, "[%s %s %s,%s]\\n", getenv("NAME"), WORD, words[1], words[count - 1]);
              return 3;
            }
            """);
      }
    };

    private final String tool;
    private final String interpreter;

    Kind(String tool, String interpreter) {
      this.tool = tool;
      this.interpreter = interpreter;
    }

    abstract void write(Repository repository) throws Exception;

    private static String report(String interpreter) {
      return "console.error(`[${%s} ${word} ${process.argv.slice(2)}]`); // echo_ok\nprocess.exit(3);\n"
          .formatted(interpreter);
    }

    private static String pom(String artifact, String content) {
      return String.format(Locale.ROOT, POM, artifact, Runtime.version().feature(), content);
    }

    private static String dependency(String artifact, String scope) {
      return String.format(
          Locale.ROOT,
          "<dependency><groupId>example</groupId><artifactId>%s</artifactId><version>1</version><scope>%s</scope></dependency>",
          artifact,
          scope);
    }

    private static void writeModules(Repository repository, String word) {
      repository.write(
          "node/src/main/java/example/Echo.java",
          JAVA_NODE.replace("\"]\"", "brackets.Brackets.closing()"));
      repository.write(
          "brackets/src/main/java/brackets/Brackets.java",
          "package brackets; public class Brackets { public static char closing() { return ']'; } }");
      repository.write(
          "library/src/main/java/library/Library.java", JAVA_LIBRARY.replace("\"library\"", word));
    }
  }

  @ParameterizedTest
  @EnumSource
  void every_mode_starts_the_same_program(Kind kind, @TempDir Path directory) throws Exception {
    HostTools.assumeTracing();
    assumeInstalled(kind.tool);
    Repository repository = Repository.in(directory);
    kind.write(repository);
    String expected = "[" + kind.interpreter + " library --name,two words]";
    String check = "1 --no-shrink --no-store -C " + repository.root();

    String processes = bin(start(check + " --processes", expected));
    String simulated = bin(start(check, expected));
    String test = "test -w echo --node-count 1 --no-shrink --no-store --bin ";
    start(test + processes, expected);
    if (kind == Kind.MAVEN || kind == Kind.GRADLE) {
      assertThat(List.of(processes, simulated)).containsOnly(repository.root() + "/node");
      simulated = repository.cachedJar("node").toString(); // saves three slow builds
    }
    start(test + simulated + " --simulate", expected);
    if (!simulated.endsWith(" --trace")) {
      start(test + simulated + " --simulate --trace", expected);
    }
    start("swarm -w echo --runs 1 --no-shrink --no-store --bin " + simulated, expected);
  }

  private static String start(String command, String expected) {
    BenchCli bench = BenchCli.run(command, "--", "--name", "two words");
    assumeFalse(bench.err().contains("needs tsx, which is not installed"), "there is no tsx");
    assertThat(bench.out()).as("%s: %s", command, bench.err()).contains(expected);
    return bench.out();
  }

  /** Returns the program that the output's reproduce line names, and its runtime. */
  private static String bin(String output) {
    Matcher line =
        Pattern.compile("reproduce .* --bin (\\S+) .*-- --name 'two words'").matcher(output);
    assertThat(line.find()).as(output).isTrue();
    return line.group(1) + (line.group().contains(" --trace") ? " --trace" : "");
  }
}
