package glomers.bench.node.origin;

import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides by its path whether a source file belongs to the program under test, or to a toolchain or
 * a dependency. The name of a function does not show that, because a compiler may inline library
 * code into a function of the program.
 */
public final class OwnCode {

  /** The places in which toolchains, package managers and the simulator keep source files. */
  private static final Pattern LIBRARY =
      Pattern.compile(
          String.join(
              "|",
              "^/usr/(local/)?(include|lib|lib64|share)/",
              "(^|/)(vendor|_deps|include/c\\+\\+)/",
              "@v\\d",
              "^(/usr/src/rustc-[^/]+|/rustc|/rust/deps|library)/|cargo/(registry|git)/|/rustlib/",
              "/lib(64)?/(python|ruby/)|/site-packages/|^<frozen ",
              "^node:|/node_modules/",
              "/(python/lockstep|maelstrom-bench-\\d[^/]*/javascript)/"));

  /**
   * A directory of Go's standard library, which has no fixed location. The first group is the
   * toolchain's source folder, which {@code -trimpath} removes.
   */
  private static final Pattern GO_STANDARD_LIBRARY =
      Pattern.compile(
          "(/.*/src/)?(bufio|bytes|cmp|container|context|crypto|encoding|errors|fmt|hash|internal|io|iter|log|maps"
              + "|math|net|os|reflect|regexp|runtime|slices|sort|strconv|strings|sync|syscall|text|time|unicode)/.*\\.go");

  /** A copy of the course's library keeps this import path, wherever a project stores it. */
  private static final String COURSE_LIBRARY = "github.com/jepsen-io/maelstrom/";

  private OwnCode() {}

  public static boolean contains(String file) {
    return !LIBRARY.matcher(file).find() && !isInGoToolchain(file);
  }

  /** Checks a frame of a Go program, which may also be in assembly or in a generated wrapper. */
  public static boolean contains(Origin.Frame frame) {
    return frame.file().endsWith(".go")
        && contains(frame.file())
        && !frame.function().startsWith(COURSE_LIBRARY);
  }

  /** A project may have a folder such as {@code src/log} too, but has no Go runtime beside it. */
  private static boolean isInGoToolchain(String file) {
    Matcher match = GO_STANDARD_LIBRARY.matcher(file);
    return match.matches()
        && (match.group(1) == null
            || !new File(file).exists()
            || new File(match.group(1), "runtime/proc.go").exists());
  }
}
