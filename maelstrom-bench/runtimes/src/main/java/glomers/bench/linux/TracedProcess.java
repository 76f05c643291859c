package glomers.bench.linux;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A process of a node: its memory and its descriptors. */
final class TracedProcess {

  private static final int STRING_CHUNK_BYTES = 256;

  final int pid;

  /**
   * The ID that {@code getpid} returns. The real ID is hidden because it differs from run to run.
   */
  final int virtualPid;

  /** The parent process; null for the process that the bench started. */
  final TracedProcess parent;

  /** What is known about open descriptors. An entry is removed when its descriptor is closed. */
  final Map<Integer, Descriptor> descriptors = new HashMap<>();

  /** The real IDs of children that have ended. */
  final List<Integer> endedChildren = new ArrayList<>();

  Breakpoints breakpoints = new Breakpoints();

  /** The file that the process executes. */
  Path program = Path.of("");

  Executable executable = Executable.UNKNOWN;

  /**
   * The state of Go's monitor thread; null for other programs, and before that thread has started.
   */
  GoMonitor goMonitor;

  /** The offset to add to an address in the executable file to get the address in memory. */
  long loadOffset;

  /** Where the process has mapped the node's {@link SharedMemory}. */
  long sharedAddress;

  /**
   * Whether this process still shares its parent's memory after {@code vfork}. The parent is
   * suspended during that time.
   */
  boolean suspendsParent;

  private final Kernel kernel;

  /** The process's pidfd; negative on kernels before 5.3, which do not support it. */
  private final int pidfd;

  private int memoryFd = -1;

  TracedProcess(Kernel kernel, int pid, int virtualPid, TracedProcess parent) {
    this.kernel = kernel;
    this.pid = pid;
    this.virtualPid = virtualPid;
    this.parent = parent;
    this.pidfd = (int) kernel.call(Syscall.PIDFD_OPEN, pid, 0, 0);
    if (parent != null) {
      program = parent.program;
      executable = parent.executable;
      loadOffset = parent.loadOffset;
      sharedAddress = parent.sharedAddress;
      breakpoints = parent.breakpoints.inherited();
      openMemory();
    }
  }

  /** Discards the previous program's state after {@code execve}. */
  void beginProgram() {
    closeMemory();
    openMemory();
    descriptors.clear();
    goMonitor = null;
    breakpoints = new Breakpoints();
    suspendsParent = false;
  }

  /** Returns an entry of the process's directory in {@code /proc}. */
  Path proc(String name) {
    return Path.of("/proc/" + pid + "/" + name);
  }

  /**
   * Duplicates one of the process's descriptors into the bench. The result is negative if that
   * fails: Docker's default seccomp profile and kernels before 5.6 do not allow it.
   */
  int copyDescriptor(int fd) {
    return pidfd < 0 ? -Errno.ENOSYS : (int) kernel.call(Syscall.PIDFD_GETFD, pidfd, fd, 0);
  }

  private void openMemory() {
    int opened = kernel.open(proc("mem").toString(), Kernel.O_RDWR);
    memoryFd = (int) Kernel.require(opened, "access the memory of a node");
  }

  private int transfer(Syscall call, long address, int bytes) {
    return (int)
        Math.max(0, kernel.call(call, memoryFd, kernel.buffer.address(), bytes, address, 0, 0));
  }

  /** Reads the process's memory. Memory that is not mapped reads as zeros. */
  ByteBuffer read(long address, int length) {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; done += Kernel.BUFFER_BYTES) {
      int count =
          transfer(Syscall.PREAD64, address + done, Math.min(length - done, Kernel.BUFFER_BYTES));
      kernel.bytes.get(0, bytes, done, count);
    }
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  int readInt(long address) {
    return transfer(Syscall.PREAD64, address, Integer.BYTES) == 0 ? 0 : kernel.bytes.getInt(0);
  }

  /** Reads a null-terminated string of at most a page. */
  String readString(long address) {
    ByteArrayOutputStream string = new ByteArrayOutputStream();
    while (string.size() < SharedMemory.PAGE_BYTES) {
      for (byte next : read(address + string.size(), STRING_CHUNK_BYTES).array()) {
        if (next == 0) {
          return string.toString(StandardCharsets.UTF_8);
        }
        string.write(next);
      }
    }
    return string.toString(StandardCharsets.UTF_8);
  }

  void write(long address, byte[] bytes) {
    for (int done = 0; done < bytes.length; done += Kernel.BUFFER_BYTES) {
      int count = Math.min(bytes.length - done, Kernel.BUFFER_BYTES);
      kernel.bytes.put(0, bytes, done, count);
      transfer(Syscall.PWRITE64, address + done, count);
    }
  }

  void writeInt(long address, int value) {
    write(
        address,
        ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(value).array());
  }

  /** Returns whether this process or one of its ancestors has the given real or virtual ID. */
  boolean descendsFrom(int id) {
    return pid == id || virtualPid == id || parent != null && parent.descendsFrom(id);
  }

  /** Writes 64-bit words, unless the address is null. */
  void writeLongs(long address, long... values) {
    if (address != 0) {
      kernel.words.put(0, values);
      transfer(Syscall.PWRITE64, address, values.length * Long.BYTES);
    }
  }

  private void closeMemory() {
    if (memoryFd >= 0) {
      kernel.close(memoryFd);
      memoryFd = -1;
    }
  }

  void close() {
    closeMemory();
    if (pidfd >= 0) {
      kernel.close(pidfd);
    }
    suspendsParent = false;
  }
}
