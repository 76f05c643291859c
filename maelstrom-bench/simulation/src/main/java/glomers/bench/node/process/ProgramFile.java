package glomers.bench.node.process;

import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Diagnoses why a file cannot be executed on this machine. As on Maelstrom, a file that the kernel
 * cannot execute is passed to a shell, which gives a misleading error or runs the file's contents
 * as commands.
 */
public final class ProgramFile {

  private static final int LOOKED_AT = 4096;
  private static final int HEADER_BYTES = 64;
  private static final int MAX_PROBE_SECONDS = 5;

  private static final Map<String, String> INTERPRETERS =
      Map.of("py", "python3", "js", "node", "mjs", "node", "rb", "ruby", "pl", "perl");

  /** Pairs of platforms in which one can usually run the programs of the other. */
  private static final List<String> COMPATIBLE =
      List.of(
          "linux/386 on linux/amd64", "linux/arm on linux/arm64", "darwin/amd64 on darwin/arm64");

  private ProgramFile() {}

  /** Returns why the file cannot run here, and how to fix that; empty if no reason is known. */
  public static Optional<String> obstacle(Path program) {
    try (InputStream in = Files.newInputStream(program)) {
      byte[] start = in.readNBytes(LOOKED_AT);
      String system = System.getProperty("os.name").startsWith("Mac") ? "darwin/" : "linux/";
      String processor = System.getProperty("os.arch");
      String here = system + processor.replace("x86_64", "amd64").replace("aarch64", "arm64");
      return obstacle(program, start, here)
          .filter(unused -> isText(start) || !isKnownToSystem(start));
    } catch (IOException e) {
      return Optional.empty(); // a program may be executable but not readable
    }
  }

  /**
   * Diagnoses a file for a given platform.
   *
   * @param here the platform in Go's notation, for example {@code linux/amd64}
   */
  static Optional<String> obstacle(Path program, byte[] start, String here) {
    if (new String(start, StandardCharsets.ISO_8859_1).startsWith("PK\003\004")) {
      return Optional.of(
          PlainText.format(
              "%s is a jar, which cannot run by itself. Set --bin to a script like this instead:\n  #!/bin/sh\n  exec java -jar %s \"$@\"",
              program, program.toAbsolutePath().normalize()));
    }
    if (isText(start)) {
      return obstacleOfScript(program, new String(start, StandardCharsets.UTF_8))
          .map(obstacle -> program + " " + obstacle);
    }
    String target = target(start, here);
    return target.equals(here) || COMPATIBLE.contains(target + " on " + here)
        ? Optional.empty()
        : Optional.of(
            PlainText.format(
                "%s is built for %s, but this machine is %s. Rebuild it for this machine (in Go, with GOOS=%s).",
                program, target, here, here.replace("/", " GOARCH=")));
  }

  // ------------------------------------------------------------------------------------- programs

  /** Returns a program's target platform in Go's notation, or this platform if it is unknown. */
  private static String target(byte[] start, String here) {
    ByteBuffer bytes = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN);
    return switch (start.length < HEADER_BYTES ? 0 : bytes.getInt(0)) {
      case 0x464c_457f -> "linux/" + processor(bytes.getShort(18));
      case 0xfeed_facf -> "darwin/" + processor(bytes.getInt(4));
      default -> start.length > 1 && start[0] == 'M' && start[1] == 'Z' ? "windows" : here;
    };
  }

  /** Returns Go's name for an ELF or Mach-O processor number. */
  private static String processor(int number) {
    return switch (number) {
      case 3 -> "386";
      case 40 -> "arm";
      case 62, 0x0100_0007 -> "amd64";
      case 183, 0x0100_000c -> "arm64";
      default -> "processor " + number;
    };
  }

  /**
   * Returns whether the kernel has a handler, such as an emulator, for files with this header. To
   * find out, it executes a probe file that has the same header followed by an exit command. The
   * command runs only if the file is passed to a shell.
   */
  private static boolean isKnownToSystem(byte[] start) {
    try {
      Path probe = Files.createTempFile("probe", "");
      try {
        Files.write(probe, Arrays.copyOf(start, HEADER_BYTES));
        Files.writeString(probe, "\nexit 99\n", StandardOpenOption.APPEND);
        return probe.toFile().setExecutable(true)
            && !List.of(99, 126, 127).contains(status(probe.toString()));
      } finally {
        Files.delete(probe);
      }
    } catch (IOException e) {
      return false;
    }
  }

  // -------------------------------------------------------------------------------------- scripts

  private static Optional<String> obstacleOfScript(Path program, String text) {
    String line = text.lines().findFirst().orElse("");
    if (line.startsWith("\ufeff#!")) {
      return Optional.of(
          "begins with a byte order mark, which hides its #! line. Save it without one.");
    }
    if (!line.startsWith("#!")) {
      String ending = program.getFileName().toString().replaceFirst("(?s).*\\.", "");
      return Optional.of(INTERPRETERS.getOrDefault(ending, "python3"))
          .filter(_ -> !isShellScript(program))
          .map("has no #! line and is not a shell script. Begin it with: #!/usr/bin/env "::concat);
    }
    if (text.startsWith(line + "\r")) {
      return Optional.of(
          "has Windows line endings, which break its #! line. Save it with Unix line endings.");
    }
    return missing(line.substring(2).strip().split("\\s+"))
        .map(name -> "needs " + name + ", which is not installed: " + line);
  }

  /** Returns the interpreter that a shebang line names, if it is not installed. */
  private static Optional<String> missing(String[] words) {
    if (words[0].startsWith("/") && !Files.isExecutable(Path.of(words[0]))) {
      return Optional.of(words[0]);
    }
    boolean isNamed = String.join(" ", words).matches("(/\\S*)?/env [\\w.+-]+");
    return isNamed && !isOnPath(words[1]) ? Optional.of(words[1]) : Optional.empty();
  }

  private static boolean isOnPath(String name) {
    String path = System.getenv("PATH");
    return path == null
        || Arrays.stream(path.split(":"))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
  }

  /** Returns whether a shell can parse the file, without executing it. */
  private static boolean isShellScript(Path program) {
    try {
      return status("sh", "-n", program.toAbsolutePath().toString()) == 0;
    } catch (IOException e) {
      return true;
    }
  }

  private static boolean isText(byte[] start) {
    return new String(start, StandardCharsets.ISO_8859_1)
        .chars()
        .allMatch(c -> c >= ' ' || Character.isWhitespace(c));
  }

  /** Runs a command without input or output, and returns its exit status, or 0 after a timeout. */
  static int status(String... command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
    try {
      return process.waitFor(MAX_PROBE_SECONDS, TimeUnit.SECONDS) ? process.exitValue() : 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    } finally {
      process.destroyForcibly();
    }
  }
}
