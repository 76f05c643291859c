package glomers.bench.node.process;

import glomers.bench.engine.Clock;
import glomers.bench.engine.EventLoop;
import glomers.bench.engine.MachineLoad;
import glomers.bench.engine.RealTimeEventLoop;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.core.node.Journal;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A program whose nodes run as processes.
 *
 * @param file the program's executable or script
 * @param command the command, which must start with an absolute path
 * @param directory the nodes' working directory
 */
public record ProcessProgram(Path file, List<String> command, Path directory)
    implements ProgramSource {

  /** Returns the working directory that nodes have on Maelstrom. */
  static Path sharedDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  @Override
  public Clock clock() {
    return Clock.REAL;
  }

  @Override
  public boolean hasCompetingLoad() {
    return MachineLoad.hasOtherLoad();
  }

  @Override
  public EventLoop newLoop() {
    return new RealTimeEventLoop();
  }

  @Override
  public <T> T isolated(Function<ProgramSource, T> run) {
    Path own = NodeProcesses.createDirectory(sharedDirectory());
    try {
      return run.apply(new ProcessProgram(file, command, own));
    } finally {
      NodeProcesses.deleteDirectory(own);
    }
  }

  @Override
  public Function<Guest.World, Guest> starter(List<String> arguments) {
    return ProcessGuest.starter(
        file,
        Stream.concat(command.stream(), withCleanFolder(arguments).stream()).toList(),
        directory);
  }

  /**
   * Changes the journal folder in the arguments, because each run must start with a new cluster. An
   * isolated run uses its working directory. Another run uses FOLDER-2, FOLDER-3 and so on if an
   * earlier run left journals in the folder.
   */
  private List<String> withCleanFolder(List<String> arguments) {
    int index = arguments.indexOf(Journal.OPTION) + 1;
    if (index == 0 || index == arguments.size()) {
      return arguments;
    }
    String folder = arguments.get(index);
    List<String> clean = new ArrayList<>(arguments);
    if (directory.equals(sharedDirectory())) {
      for (int number = 2; hasJournals(clean.get(index)); number++) {
        clean.set(index, folder + "-" + number);
      }
    } else if (hasJournals(folder) || Files.notExists(directory.resolve(folder))) {
      clean.set(index, directory.toString());
    }
    return clean;
  }

  private boolean hasJournals(String folder) {
    try (DirectoryStream<Path> journals =
        Files.newDirectoryStream(directory.resolve(folder), "*.journal")) {
      return journals.iterator().hasNext();
    } catch (IOException e) {
      return false; // the folder does not exist, or the nodes will report the error
    }
  }

  /** Returns a source that runs each node as a process, in the working directory of Maelstrom. */
  public static ProgramSource of(Path file, List<String> command) {
    return new ProcessProgram(file, command, sharedDirectory());
  }
}
