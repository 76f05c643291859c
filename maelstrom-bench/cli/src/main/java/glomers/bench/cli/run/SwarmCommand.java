package glomers.bench.cli.run;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.ShardFlags;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.SearchRun;
import glomers.bench.swarm.SwarmSchedule;
import glomers.bench.text.PlainText;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code swarm}: samples a configuration for each seed, and searches for a failing seed.
 *
 * <p>If a failure needs conditions harsher than Maelstrom's that the user did not request, a timed
 * search continues for up to 10 s without such conditions.
 */
@Command(name = "swarm")
public final class SwarmCommand extends Subcommand {

  @Option(names = "--time", paramLabel = "SECONDS")
  Integer timeSeconds;

  @Option(names = "--mode", paramLabel = "MODE", defaultValue = "both")
  String mode;

  @Option(names = "--keep-going")
  boolean keepGoing;

  @Option(names = "--seed-time", paramLabel = "SECONDS", defaultValue = "60")
  int seedTimeSeconds;

  @Option(names = "--coverage")
  boolean coverage;

  @Mixin TestFlags flags = new TestFlags();

  @Mixin ShardFlags sweeping = new ShardFlags();

  public SwarmCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() {
    requirePositive("--runs", flags.runs);
    requirePositive("--time", timeSeconds);
    requirePositive("--seed-time", seedTimeSeconds);
    require(mode.matches("deep|broad|both"), "--mode must be deep, broad or both, not '%s'.", mode);
    flags.simulate = true;
    flags.validate();
    var search =
        new SearchRun(
            PlainText.constant(SwarmSchedule.Mode.class, mode),
            Optional.ofNullable(timeSeconds),
            Optional.ofNullable(flags.runs),
            seedTimeSeconds,
            keepGoing,
            coverage,
            sweeping);

    return exitStatusOfMany(
        search.perform(session, flags, flags.given(), flags::runtimes, _ -> {}));
  }
}
