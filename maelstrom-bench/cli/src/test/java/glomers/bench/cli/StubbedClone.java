package glomers.bench.cli;

import static glomers.bench.program.HostTools.assumeInstalled;

import glomers.bench.play.Lessons;
import glomers.bench.program.CommandLines;
import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates a checkout that has the real make files, and stubs for Maven and Maelstrom. */
final class StubbedClone {

  static final String SOLUTION = "broadcast/src/main/java/Node.java";
  static final String BENCH = "maelstrom-bench/target/maelstrom-bench.jar";
  static final String MAELSTROM_RAN = "Maelstrom ran";

  private static final String TOOLS =
      "sh awk cat chmod cksum date echo find grep head ls mkdir mkfifo mktemp printf readlink rm sed"
          + " sort touch tr";

  /** Creates the programs that a test has not installed. */
  private static final String MAVEN =
      """
      #!/bin/sh
      for module in maelstrom-bench $MODULES; do
        jar=$module/target/$module.jar
        [ -e $jar ] || { mkdir -p $module/target && touch $jar && chmod +x $jar; }
      done
      echo BUILD SUCCESS
      """;

  private StubbedClone() {}

  static Repository in(Path directory) throws IOException {
    Repository clone = Repository.in(directory);
    for (String path :
        List.of(
            "Makefile",
            "pom.xml",
            ".mvn",
            "maelstrom-core/src/main/packaging",
            "maelstrom-bench/course/course.txt",
            "kafka-log/raft.md")) {
      clone.link(path, Path.of("../..", path).toRealPath());
    }
    Lessons.FOLDERS.values().forEach(module -> clone.write(module + "/README.md", ""));
    clone.write(SOLUTION, "");
    for (String tool : TOOLS.split(" ")) {
      clone.link("bin/" + tool, assumeInstalled(tool));
    }
    for (String program : List.of("git", "gnuplot", "dot")) {
      clone.writeExecutable("bin/" + program, "");
    }
    clone.writeExecutable("bin/mvn", MAVEN);
    clone.writeExecutable("bin/java", "#!/bin/sh\necho " + MAELSTROM_RAN + "\n");
    clone.writeExecutable("bin/maelstrom", "#!/bin/sh\nexec java -jar maelstrom.jar\n");
    return clone;
  }

  /** Runs make with only the clone's own programs on the PATH, and returns its output. */
  static String make(Repository clone, String arguments, String... more) throws IOException {
    return TestPrograms.output(command(clone, arguments, more));
  }

  /** Returns the command that {@link #make} runs. */
  static ProcessBuilder command(Repository clone, String arguments, String... more) {
    var make = new ProcessBuilder(assumeInstalled("make").toString());
    make.command().addAll(CommandLines.split(arguments));
    make.command().addAll(List.of(more));
    make.environment().clear();
    make.environment().put("PATH", clone.root().resolve("bin").toString());
    make.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return make.directory(clone.root().toFile());
  }
}
