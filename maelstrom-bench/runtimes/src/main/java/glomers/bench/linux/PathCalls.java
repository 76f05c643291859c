package glomers.bench.linux;

import static glomers.bench.linux.Kernel.AT_FDCWD;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import glomers.bench.node.Guest;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Redirects the system calls that take a path into the node's {@link FileOverlay}. */
final class PathCalls {

  private static final int AT_SYMLINK_NOFOLLOW = 0x100;
  private static final int AT_SYMLINK_FOLLOW = 0x400;
  private static final int O_ACCESS_MODE = 3;
  private static final int O_CREAT = 0x40;
  private static final int O_EXCL = 0x80;
  private static final int O_TRUNC = 0x200;
  private static final int O_NOFOLLOW = Processor.HOST.abi().openNoFollow();

  /**
   * Replaces the index of a directory descriptor for calls whose paths are relative to the working
   * directory.
   */
  private static final int CWD = -1;

  /**
   * Matches the paths that are hidden from nodes: devices, and files that describe the host or
   * other processes and would make runs nondeterministic. These include the {@code hsperfdata}
   * directories, which list other JVMs.
   */
  private static final Pattern HIDDEN =
      Pattern.compile(
          "/sys/.*|/proc/(?!(self|\\d+)(/(maps|exe|cwd|cmdline|environ|fd|fd/.*))?$).*"
              + "|/dev/(?!(null|zero|full|u?random|std(in|out|err)|(fd|shm)(/.*)?)$).*|.*/hsperfdata_.*");

  private final TracedNode node;
  private final FileOverlay overlay;

  /**
   * A path argument of the current system call.
   *
   * @param index its position among the arguments
   * @param visible the resolved path, as the node sees it
   * @param suffix the trailing slash, if any, which requires the file to be a directory
   */
  private record Argument(int index, Path visible, String suffix) {}

  PathCalls(TracedNode node) {
    this.node = node;
    this.overlay = node.overlay;
  }

  /** Handles a system call, and returns false if this class is not responsible for it. */
  boolean handle(TracedThread thread, Syscall call) {
    try {
      return dispatch(thread, call);
    } catch (IOException e) {
      thread.setResult(
          -switch (e) {
            case NoSuchFileException _ -> Errno.ENOENT;
            case AccessDeniedException _ -> Errno.EACCES;
            case FileAlreadyExistsException _ -> Errno.EEXIST;
            case DirectoryNotEmptyException _ -> Errno.ENOTEMPTY;
            case FileSystemLoopException _ -> Errno.ELOOP;
            default -> Errno.EIO;
          });
      return true;
    } catch (InvalidPathException e) {
      throw new Guest.Unsupported(
          node.name() + " used a file name that the bench's locale cannot represent",
          "Set LC_ALL=C.UTF-8.");
    }
  }

  private boolean dispatch(TracedThread thread, Syscall call) throws IOException {
    switch (call) {
      case OPEN -> open(thread, call, CWD, 0, thread.intArgument(1));
      case OPENAT -> open(thread, call, 0, 1, thread.intArgument(2));
      case CREAT -> open(thread, call, CWD, 0, O_CREAT | O_TRUNC);
      case STAT, ACCESS, CHDIR, STATFS, GETXATTR, LISTXATTR, EXECVE ->
          read(thread, call, CWD, 0, true);
      case LSTAT, READLINK, LGETXATTR, LLISTXATTR -> read(thread, call, CWD, 0, false);
      case NEWFSTATAT, FACCESSAT2 -> read(thread, call, 0, 1, follows(thread, 3));
      case STATX -> read(thread, call, 0, 1, follows(thread, 2));
      case FACCESSAT -> read(thread, call, 0, 1, true);
      case READLINKAT -> read(thread, call, 0, 1, false);
      case TRUNCATE, CHMOD, CHOWN, UTIME, UTIMES, SETXATTR, REMOVEXATTR ->
          change(thread, call, CWD, 0, true);
      case LCHOWN, LSETXATTR, LREMOVEXATTR -> change(thread, call, CWD, 0, false);
      case FCHMODAT -> change(thread, call, 0, 1, true);
      case FCHOWNAT -> change(thread, call, 0, 1, follows(thread, 4));
      case UTIMENSAT -> change(thread, call, 0, 1, follows(thread, 3));
      case FCHMOD, FCHOWN, FSETXATTR, FREMOVEXATTR -> changeOpenFile(thread);
      case MKDIR -> create(thread, call, entry(thread, CWD, 0));
      case MKDIRAT -> create(thread, call, entry(thread, 0, 1));
      case SYMLINK -> create(thread, call, entry(thread, CWD, 1));
      case SYMLINKAT -> create(thread, call, entry(thread, 1, 2));
      case UNLINK, RMDIR -> remove(thread, call, entry(thread, CWD, 0));
      case UNLINKAT -> remove(thread, call, entry(thread, 0, 1));
      case LINK -> link(thread, call, argument(thread, CWD, 0, false), entry(thread, CWD, 1));
      case LINKAT -> {
        boolean follows = (thread.argument(4) & AT_SYMLINK_FOLLOW) != 0;
        link(thread, call, argument(thread, 0, 1, follows), entry(thread, 2, 3));
      }
      case RENAME -> rename(thread, call, entry(thread, CWD, 0), entry(thread, CWD, 1));
      case RENAMEAT, RENAMEAT2 -> rename(thread, call, entry(thread, 0, 1), entry(thread, 2, 3));
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean follows(TracedThread thread, int flagsIndex) {
    return (thread.argument(flagsIndex) & AT_SYMLINK_NOFOLLOW) == 0;
  }

  /**
   * Resolves the path of a file that a call accesses. If the path ends in a slash, a final symbolic
   * link is always followed.
   */
  private Argument argument(TracedThread thread, int directoryIndex, int index, boolean follows)
      throws IOException {
    String path = thread.process.readString(thread.argument(index));
    return resolve(thread, directoryIndex, index, path, follows || path.endsWith("/"));
  }

  /** Resolves the path of a directory entry that a call creates, removes or renames. */
  private Argument entry(TracedThread thread, int directoryIndex, int index) throws IOException {
    String path = thread.process.readString(thread.argument(index));
    return resolve(thread, directoryIndex, index, path, false);
  }

  private Argument resolve(
      TracedThread thread, int directoryIndex, int index, String path, boolean follows)
      throws IOException {
    TracedProcess process = thread.process;
    int directory = directoryIndex == CWD ? AT_FDCWD : thread.intArgument(directoryIndex);
    Path start = Path.of("/");
    if (!path.startsWith("/")) {
      start =
          overlay.visibleDirectory(
              Files.readSymbolicLink(
                  process.proc(directory == AT_FDCWD ? "cwd" : "fd/" + directory)));
    }
    if (path.isEmpty() || !start.isAbsolute()) {
      throw new NoSuchFileException(path);
    }
    Path visible = overlay.resolve(process, start, path, follows);
    if (visible.startsWith(process.proc("task")) && visible.endsWith("comm")) {
      return new Argument(index, Path.of("/dev/null"), ""); // pthread_setname_np
    }
    boolean isOthers =
        visible.startsWith("/proc")
            && visible.getNameCount() > 1
            && !visible.startsWith(process.proc(""));
    if (isOthers || HIDDEN.matcher(visible.toString()).matches()) {
      throw new NoSuchFileException(path);
    }
    return new Argument(index, visible, path.endsWith("/") ? "/" : "");
  }

  /** Executes the call with a real path in place of an argument, and returns its result. */
  private long execute(TracedThread thread, Syscall call, Argument argument, Path real) {
    return thread.substitute(call, with(thread, thread.arguments(), 0, argument, real));
  }

  private long execute(
      TracedThread thread, Syscall call, Argument from, Path realFrom, Argument to, Path realTo) {
    return thread.substitute(
        call, with(thread, with(thread, thread.arguments(), 0, from, realFrom), 1, to, realTo));
  }

  private long[] with(
      TracedThread thread, long[] arguments, int slot, Argument argument, Path real) {
    arguments[argument.index] = node.share(thread, slot, real + argument.suffix);
    return arguments;
  }

  private void read(
      TracedThread thread, Syscall call, int directoryIndex, int index, boolean follows)
      throws IOException {
    String path = thread.process.readString(thread.argument(index));
    if (path.isEmpty() || overlay.isUnchanged() && isPlainAbsolute(path)) {
      return; // the call uses a descriptor, or the overlay does not affect it
    }
    Argument argument = argument(thread, directoryIndex, index, follows);
    Path real = overlay.realForReading(argument.visible);
    if (call != Syscall.EXECVE) {
      execute(thread, call, argument, real);
    } else if (overlay.isOwn(real) || !Files.exists(thread.process.proc("cwd").resolve(path))) {
      // Rewrite the argument in place. A substitute call would not work, because a successful
      // execve does not return.
      thread.registers.setArgument(index, node.share(thread, 0, real.toString()));
    }
  }

  private static boolean isPlainAbsolute(String path) {
    return path.startsWith("/")
        && !path.startsWith("/proc")
        && !path.startsWith(FileOverlay.WORKING_DIRECTORY.toString())
        && !HIDDEN.matcher(path).matches();
  }

  private void open(TracedThread thread, Syscall call, int directoryIndex, int index, int flags)
      throws IOException {
    boolean isExclusive = (flags & O_CREAT) != 0 && (flags & O_EXCL) != 0;
    boolean follows = (flags & O_NOFOLLOW) == 0 && !isExclusive;
    if ((flags & (O_ACCESS_MODE | O_CREAT | O_TRUNC)) == 0) {
      read(thread, call, directoryIndex, index, follows);
      return;
    }
    Argument argument = argument(thread, directoryIndex, index, follows);
    Path visible = argument.visible;
    if (isExclusive) {
      requireMissing(visible);
    }
    execute(
        thread,
        call,
        argument,
        FileOverlay.isPseudoFile(visible) && overlay.exists(visible)
            ? visible
            : forWriting(visible, (flags & O_TRUNC) == 0));
  }

  private Path forWriting(Path visible, boolean needsContent) throws IOException {
    if (FileOverlay.isPseudoFile(visible)) {
      throw new AccessDeniedException(visible.toString());
    }
    return overlay.forWriting(visible, needsContent);
  }

  private void requireMissing(Path visible) throws IOException {
    if (overlay.exists(visible)) {
      throw new FileAlreadyExistsException(visible.toString());
    }
  }

  private void requireNoEntries(Path visible) throws IOException {
    if (Files.isDirectory(overlay.real(visible), NOFOLLOW_LINKS)
        && !overlay.list(visible).isEmpty()) {
      throw new DirectoryNotEmptyException(visible.toString());
    }
  }

  private void change(
      TracedThread thread, Syscall call, int directoryIndex, int index, boolean follows)
      throws IOException {
    if (directoryIndex != CWD && thread.process.readString(thread.argument(index)).isEmpty()) {
      changeOpenFile(thread);
    } else {
      Argument argument = argument(thread, directoryIndex, index, follows);
      execute(thread, call, argument, forWriting(argument.visible, true));
    }
  }

  /**
   * Ignores an attribute change if the descriptor does not refer to one of the node's own files, so
   * that host files stay unchanged.
   */
  private void changeOpenFile(TracedThread thread) {
    if (node.descriptor(thread, thread.intArgument(0)).kind() != Descriptor.Kind.OWN_FILE) {
      thread.setResult(0);
    }
  }

  private void create(TracedThread thread, Syscall call, Argument argument) throws IOException {
    requireMissing(argument.visible);
    execute(thread, call, argument, forWriting(argument.visible, false));
  }

  private void remove(TracedThread thread, Syscall call, Argument argument) throws IOException {
    boolean removesDirectory =
        call == Syscall.RMDIR || call == Syscall.UNLINKAT && thread.intArgument(2) != 0;
    if (removesDirectory) {
      requireNoEntries(argument.visible);
    }
    if (execute(thread, call, argument, forWriting(argument.visible, removesDirectory)) == 0) {
      overlay.hide(argument.visible);
    }
  }

  private void link(TracedThread thread, Syscall call, Argument from, Argument to)
      throws IOException {
    requireMissing(to.visible);
    Path source =
        overlay.isUnnamedOwnFile(from.visible) ? from.visible : forWriting(from.visible, true);
    execute(thread, call, from, source, to, forWriting(to.visible, false));
  }

  private void rename(TracedThread thread, Syscall call, Argument from, Argument to)
      throws IOException {
    forWriting(from.visible, true);
    requireNoEntries(to.visible);
    if (execute(
            thread, call, from, overlay.forMoving(from.visible), to, forWriting(to.visible, true))
        == 0) {
      overlay.renamed(from.visible, to.visible);
    }
  }
}
