package glomers.bench.cli.stored;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.NodeFlags;
import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.play.PlayApp;
import glomers.bench.play.PlayApp.Playable;
import glomers.bench.play.PlayServer;
import glomers.bench.project.NamedFile;
import glomers.bench.project.Runtimes;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code play}: serves the playground, in which the user controls messages and nodes. */
@Command(name = "play")
public final class PlayCommand extends Subcommand {

  private static final String STEP = "--step";

  private static final String JUNIT_TEST =
      """
      import glomers.bench.junit.Seeds;
      import java.nio.file.Path;
      import org.junit.jupiter.api.Test;

      class PlayedTest {
        @Test
        void my_node_survives_what_I_did() {
          Seeds.of(Path.of("%s")).areValid(MyNode::main);
        }
      }
      """;

  @Option(names = "--bin", paramLabel = "FILE", required = true)
  List<Path> bin;

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME")
  List<String> workload = new ArrayList<>();

  @Option(names = "--node-count", paramLabel = "NUM", defaultValue = "3")
  int nodeCount;

  @Option(names = "--plan", paramLabel = "FILE")
  Path plan;

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  Path store;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "NUM")
  int port = 8080;

  @Mixin NodeFlags node = new NodeFlags();

  @Parameters(paramLabel = "ARG", arity = "0..*")
  List<String> arguments = new ArrayList<>();

  public PlayCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException {
    Optional<Plan> opened =
        Optional.ofNullable(plan).map(file -> Programs.plan(file, session::printError));
    opened.ifPresent(one -> {
      arguments = new ArrayList<>(one.arguments());
      workload = bin.size() == 1 ? List.of(one.options().workload()) : workload;
    });
    require(
        workload.size() == bin.size(),
        "Each --bin needs a matching --workload, unless you use --plan.");
    int max = PlayApp.MAX_NODES;
    require(nodeCount >= 1 && nodeCount <= max, "--node-count must be from 1 to %d.", max);
    int place = arguments.indexOf(STEP);
    String step = place >= 0 && place + 1 < arguments.size() ? arguments.get(place + 1) : "";
    if (!step.isEmpty()) {
      arguments.subList(place, place + 2).clear();
    }
    List<Playable> programs = new ArrayList<>();
    for (int i = 0; i < bin.size(); i++) {
      programs.add(playable(bin.get(i), workload.get(i), opened));
    }
    PlayServer app;
    try {
      app = new PlayServer(new PlayApp(programs, step, opened), CommandText.of("play"));
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage() + ".");
    }
    Files.createDirectories(store);
    ServeCommand.serve(terminal, store, "127.0.0.1", port, Optional.of(app));
    return 0;
  }

  private Playable playable(Path file, String name, Optional<Plan> opened) {
    NamedFile.requireExists(file);
    TestFlags.requireWorkload(name);
    TestOptions options = TestOptions.defaults(name, nodeCount).withSeed(1);
    Optional<Plan> own = opened.filter(one -> one.options().workload().equals(name));
    var tested = new AtomicReference<>(new TestedProgram(file, node.options()));
    return new Playable(
        name,
        own.map(one -> options.withNodes(one.options().nodes())).orElse(options),
        List.copyOf(arguments),
        commandLine -> {
          Runtimes runtimes = Programs.simulators(file, commandLine, node.options());
          own.ifPresentOrElse(runtimes::restrictTo, runtimes::allowFileWrites);
          ProgramSource program = runtimes.start();
          tested.set(TestedProgram.of(runtimes, program));
          return program;
        },
        (played, run) -> keep(tested.get(), played, run));
  }

  private Map<String, String> keep(TestedProgram program, Plan played, CheckedRun run) {
    try {
      RunFolder folder = RunFolder.create(store, played.options().workload());
      String saved = folder.path().resolve(RunFolder.PLAN).toString();
      String command = program.replayCommand(saved);
      new RunFiles().keep(folder.path(), command, run, played, List.of());
      Map<String, String> kept = new LinkedHashMap<>();
      kept.put("Open the report", "/" + store.relativize(folder.path()) + "/");
      kept.put("Reproduce it", command);
      if (program.bin().toString().matches(".*[.](java|jar)")) {
        kept.put("As a JUnit test", PlainText.format(JUNIT_TEST, Path.of(saved).toAbsolutePath()));
      }
      return kept;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot save the run: " + e.getMessage(), e);
    }
  }
}
