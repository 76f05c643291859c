package glomers.bench.cli.options;

import glomers.bench.terminal.Terminal;
import java.io.PrintWriter;
import java.util.List;

/**
 * One invocation of the bench.
 *
 * @param errors receives error messages about an invalid command line or a failed build
 * @param arguments the unmodified command-line arguments
 */
public record Session(Terminal terminal, PrintWriter errors, List<String> arguments) {}
