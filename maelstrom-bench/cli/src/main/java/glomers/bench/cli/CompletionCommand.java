package glomers.bench.cli;

import glomers.bench.cli.course.CourseCommand;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code completion}: prints a completion script for Bash and Zsh. */
@Command(name = "completion")
final class CompletionCommand extends Subcommand {

  CompletionCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() {
    CommandLine program =
        Main.program(new Session(terminal, session.errors(), List.of(), session.limitClock()));
    // Unhide the course command, because picocli omits hidden commands from the script.
    program.getSubcommands().get(CourseCommand.NAME).getCommandSpec().usageMessage().hidden(false);
    // Picocli turns off Bash's fallback to file names, and offers files only for arguments of the
    // type Path. A challenge's program and a node's arguments are strings, so keep the fallback.
    AutoComplete.bash(program.getCommandName(), program)
        .lines()
        .filter(line -> !line.endsWith("compopt +o default"))
        .forEach(terminal::printVerbatim);
    return 0;
  }
}
