package glomers.bench.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.nio.file.Path;
import java.util.List;

/**
 * Makes the kernel enforce that a node writes only to its own folder and signals only its own
 * processes, as a second line of defense against bugs in the bench's emulation and gaps in its
 * preludes; see landlock(7).
 *
 * <p>Landlock does not cover the permissions, owners and timestamps of files, or the limits and
 * priorities of processes. Unless the node is traced, it does not cover {@code /dev/shm} either.
 */
final class Landlock {

  private static final int QUERY_VERSION = 1;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int RULE_PATH_BENEATH = 1;
  private static final int O_PATH = 0x20_0000;

  /** Version 1 would forbid every rename between directories, even in the node's own folder. */
  private static final int FIRST_USABLE_VERSION = 2;

  private static final int FIRST_VERSION_WITH_TRUNCATE = 3;
  private static final int FIRST_VERSION_WITH_SCOPES = 6;

  private static final long WRITE_FILE = 1 << 1;

  /** The rights to remove, create, link and rename all kinds of files. */
  private static final long CHANGE_DIRECTORY = 0x3ff0;

  private static final long TRUNCATE = 1 << 14;
  private static final long SCOPE_SOCKETS_AND_SIGNALS = 3;

  private static final List<String> WRITABLE_DEVICES =
      List.of("/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom");

  private Landlock() {}

  static boolean protectsFiles(Kernel kernel) {
    return version(kernel) >= FIRST_USABLE_VERSION;
  }

  static boolean protectsProcesses(Kernel kernel) {
    return version(kernel) >= FIRST_VERSION_WITH_SCOPES;
  }

  private static long version(Kernel kernel) {
    return kernel.call(Syscall.LANDLOCK_CREATE_RULESET, 0, 0, QUERY_VERSION);
  }

  /**
   * Permanently restricts the calling thread and its future children. Does nothing if the kernel
   * lacks a usable version of Landlock.
   */
  static void restrictThread(Kernel kernel, List<Path> folders) {
    kernel.call(Syscall.PRCTL, PR_SET_NO_NEW_PRIVS, 1, 0); // seccomp filters need this too
    long version = version(kernel);
    if (version < FIRST_USABLE_VERSION) {
      return;
    }
    long write = WRITE_FILE | (version >= FIRST_VERSION_WITH_TRUNCATE ? TRUNCATE : 0);
    // struct landlock_ruleset_attr: file rights, network rights, scopes
    kernel.buffer.setAtIndex(JAVA_LONG, 0, write | CHANGE_DIRECTORY);
    kernel.buffer.setAtIndex(JAVA_LONG, 1, 0);
    kernel.buffer.setAtIndex(
        JAVA_LONG, 2, version >= FIRST_VERSION_WITH_SCOPES ? SCOPE_SOCKETS_AND_SIGNALS : 0);
    String action = "restrict a node with Landlock";
    long rules =
        Kernel.require(
            kernel.call(
                Syscall.LANDLOCK_CREATE_RULESET, kernel.buffer.address(), 3 * Long.BYTES, 0),
            action);
    try {
      for (Path folder : folders) {
        Kernel.require(allow(kernel, rules, folder.toString(), write | CHANGE_DIRECTORY), action);
      }
      WRITABLE_DEVICES.forEach(
          device -> allow(kernel, rules, device, write)); // some devices may be missing
      Kernel.require(kernel.call(Syscall.LANDLOCK_RESTRICT_SELF, rules, 0, 0), action);
    } finally {
      kernel.close(rules);
    }
  }

  private static long allow(Kernel kernel, long rules, String path, long rights) {
    int fd = kernel.open(path, O_PATH);
    if (fd < 0) {
      return fd;
    }
    kernel.buffer.set(JAVA_LONG, 0, rights); // struct landlock_path_beneath_attr
    kernel.buffer.set(JAVA_INT, Long.BYTES, fd);
    long result =
        kernel.call(Syscall.LANDLOCK_ADD_RULE, rules, RULE_PATH_BENEATH, kernel.buffer.address());
    kernel.close(fd);
    return result;
  }
}
