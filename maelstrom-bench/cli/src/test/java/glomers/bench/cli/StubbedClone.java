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
    for (String tool :
        "sh awk cat date echo find grep head mkdir printf readlink rm sed touch tr".split(" ")) {
      clone.link("bin/" + tool, assumeInstalled(tool));
    }
    for (String program : List.of("git", "gnuplot", "dot")) {
      clone.writeExecutable("bin/" + program, "");
    }
    clone.writeExecutable(
        "bin/mvn",
        "#!/bin/sh\necho '[WARNING] Node.java:[1,1] redundant cast'\necho BUILD SUCCESS\n");
    clone.writeExecutable("bin/java", "#!/bin/sh\necho " + MAELSTROM_RAN + "\n");
    clone.writeExecutable("bin/maelstrom", "#!/bin/sh\nexec java -jar maelstrom.jar\n");
    return clone;
  }

  /** Runs make with only the clone's own programs on the PATH, and returns its output. */
  static String make(Repository clone, String arguments, String... more) throws IOException {
    var make = new ProcessBuilder(assumeInstalled("make").toString());
    make.command().addAll(CommandLines.split(arguments));
    make.command().addAll(List.of(more));
    make.environment().clear();
    make.environment().put("PATH", clone.root().resolve("bin").toString());
    make.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return TestPrograms.output(make.directory(clone.root().toFile()));
  }
}
