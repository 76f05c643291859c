package glomers.bench.node.origin;

import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides by its path whether a source file belongs to the program under test, or to a toolchain or
 * a dependency. The name of a function does not show that by itself, because a compiler may inline
 * library code into a function of the program.
 */
public final class OwnCode {

  /** The folders in which toolchains, package managers and the simulator keep source files. */
  private static final Pattern LIBRARY =
      Pattern.compile(
          String.join(
              "|",
              "^/usr/(local/)?(include|lib|lib64|share)/",
              "(^|/)(vendor|_deps|include/c\\+\\+)/",
              "^(/rustc|/rust/deps|library)/|/(rustc-\\d[^/]*|rustlib)/|cargo/(registry|git)/",
              "/(lib(64)?/(python[^/]*|ruby)|site-packages)/",
              "^(node|https?):|/node_modules/([^/]+/)?",
              "/(python/lockstep|maelstrom-bench-\\d[^/]*/javascript)/",
              // Python and JavaScript give generated code a name in angle brackets.
              "(^|, )<"));

  /** Go keeps a dependency under its module path, which begins with a domain. */
  private static final Pattern GO_DEPENDENCY =
      Pattern.compile("^/usr/(lib|share)/go|(^|/)vendor/[^/]+\\.[a-z]+/|@v\\d+\\.\\d+\\.\\d[^/]*/");

  /** The import paths of Go's standard library. */
  private static final String GO_STANDARD_PACKAGE =
      // These packages and folders have subpackages.
      "(?:compress|container|crypto|database/sql|debug|embed|encoding|go|hash|html|image|internal|io|log"
          + "|math|mime|net|os|path|reflect|regexp|runtime|sync|syscall|testing|text|time|unicode)(?:/.+)?"
          // These packages have no subpackages.
          + "|archive/tar|archive/zip|bufio|bytes|cmp|context|errors|expvar|flag|fmt|index/suffixarray|iter"
          + "|maps|plugin|slices|sort|strconv|strings|structs|unique|unsafe|uuid|weak";

  /** The standard packages whose iterators and other closures end up in the functions of nodes. */
  private static final String GO_PACKAGE_WITH_CLOSURES =
      "bytes|context|iter|maps|reflect|regexp|slices|sort|strings|sync|time";

  /**
   * The groups are the toolchain's source folder, which {@code -trimpath} removes, and the package.
   */
  private static final Pattern GO_STANDARD_FILE =
      Pattern.compile("(/.*/src/)?(" + GO_STANDARD_PACKAGE + ")/[^/]+");

  /** A function's name begins with its package, except for the built-in {@code panic}. */
  private static final Pattern GO_STANDARD_FUNCTION =
      Pattern.compile("(" + GO_STANDARD_PACKAGE + ")\\.[^/]*(\\[.*)?|panic(\\(.*)?");

  /**
   * The closure of an exported function that was inlined into another function, as in {@code
   * main.remember.Keys[...].func1}. Its name has the package of that other function.
   */
  private static final Pattern GO_INLINED_CLOSURE =
      Pattern.compile(".*\\.[\\w\\[\\]]+\\.[A-Z(][^/]*(\\.func|-range|\\.)\\d[^/]*");

  /** A copy of the course's library keeps this import path, wherever a project stores it. */
  private static final String COURSE_LIBRARY = "github.com/jepsen-io/maelstrom/";

  private OwnCode() {}

  /**
   * Checks a source file in any language but Go.
   *
   * @param program the path of the program under test; empty if it is unknown
   */
  public static boolean contains(String file, String program) {
    return !isInside(LIBRARY, file, program);
  }

  /**
   * Checks a frame of a Go program whose path is unknown. The bench usually runs in its project.
   */
  public static boolean contains(Origin.Frame frame) {
    return contains(frame, System.getProperty("user.dir", ""));
  }

  /** Checks a frame of a Go program, which may also be in assembly or in a generated wrapper. */
  public static boolean contains(Origin.Frame frame, String program) {
    // A local dependency has no domain, so only the function shows that it is the vendored module.
    String module = Pattern.quote(frame.function().replaceFirst("[./].*", ""));
    return frame.file().endsWith(".go")
        && !frame.function().startsWith(COURSE_LIBRARY)
        && !isInside(GO_DEPENDENCY, frame.file(), program)
        && !isInside(Pattern.compile("/vendor/" + module + "/"), frame.file(), program)
        && !isInGoToolchain(frame);
  }

  /**
   * Returns whether a file is in a folder that matches a pattern. A folder that also contains the
   * program is above the project, and does not count.
   */
  private static boolean isInside(Pattern folders, String file, String program) {
    Matcher folder = folders.matcher(file);
    for (int from = 0; folder.find(from); from = folder.start() + 1) {
      if (!(program + "/").startsWith(file.substring(0, folder.end()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * A project may have a folder such as {@code src/log} too, but has no Go runtime beside it. If
   * the file is not on this machine, the function's package decides.
   */
  private static boolean isInGoToolchain(Origin.Frame frame) {
    Matcher file = GO_STANDARD_FILE.matcher(frame.file());
    if (!file.matches()) {
      return false;
    }
    if (file.group(1) != null && new File(frame.file()).exists()) {
      return new File(file.group(1), "runtime/proc.go").exists();
    }
    return GO_STANDARD_FUNCTION.matcher(frame.function()).matches()
        || file.group(2).matches(GO_PACKAGE_WITH_CLOSURES)
            && GO_INLINED_CLOSURE.matcher(frame.function()).matches();
  }
}
