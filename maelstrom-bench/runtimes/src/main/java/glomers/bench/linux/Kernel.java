package glomers.bench.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The system calls that the bench itself makes. A call that fails returns a negated {@link Errno}.
 * Each thread has its own instance, because an instance holds the buffers for its calls.
 */
@SuppressWarnings("restricted") // Java has no API for ptrace
final class Kernel {

  static final int PTRACE_PEEKTEXT = 1;
  static final int PTRACE_POKETEXT = 4;
  static final int PTRACE_CONT = 7;
  static final int PTRACE_SINGLESTEP = 9;
  static final int PTRACE_GETREGS = 12;
  static final int PTRACE_SETREGS = 13;
  static final int PTRACE_SYSCALL = 24;
  static final int PTRACE_GETEVENTMSG = 0x4201;
  static final int PTRACE_GETSIGINFO = 0x4202;
  static final int PTRACE_SETSIGINFO = 0x4203;
  static final int PTRACE_GETREGSET = 0x4204;
  static final int PTRACE_SETREGSET = 0x4205;
  static final int PTRACE_SEIZE = 0x4206;

  static final int AT_FDCWD = -100;
  static final int O_RDWR = 2;
  static final int O_NONBLOCK = 0x800;
  static final int O_CLOEXEC = 0x8_0000;
  static final int F_GETFL = 3;
  static final int POLLIN = 1;
  static final int POLLPRI = 2;
  static final int POLLOUT = 4;

  static final int BUFFER_BYTES = 1 << 16;

  private static final int F_SETFL = 4;
  private static final int WAIT_ALL = 0x4000_0000;
  private static final int STAT_INODE_OFFSET = 8;

  private static final Linker LINKER = Linker.nativeLinker();

  /**
   * Calls any C function that takes up to seven integer arguments. Surplus arguments are ignored.
   */
  private static final MethodHandle CALL =
      LINKER.downcallHandle(
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
              JAVA_LONG),
          Linker.Option.captureCallState("errno"),
          Linker.Option.firstVariadicArg(1));

  private static final MemorySegment SYSCALL = LINKER.defaultLookup().findOrThrow("syscall");
  private static final ThreadLocal<Kernel> OF_THREAD = ThreadLocal.withInitial(Kernel::new);

  private final Arena arena = Arena.ofAuto();
  private final MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());

  /** Holds the arguments and results of one call. */
  final MemorySegment buffer = arena.allocate(BUFFER_BYTES, Long.BYTES);

  /**
   * A view of {@link #buffer} for the code that runs at every stop. Until the JIT compiler has
   * optimized that code, accessing a {@code ByteBuffer} is much cheaper than accessing a segment.
   */
  final ByteBuffer bytes = buffer.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);

  /** The same view, as 64-bit words. */
  final LongBuffer words = bytes.asLongBuffer();

  /** The two ends of a pipe. */
  record Pipe(int readFd, int writeFd) {}

  private Kernel() {}

  static Kernel ofThread() {
    return OF_THREAD.get();
  }

  /**
   * Returns the result of a system call that the simulation depends on. If the call failed, reports
   * that simulation is not supported.
   */
  static long require(long result, String action) {
    if (result < 0) {
      throw new Guest.Unsupported(
          PlainText.format("The system did not let the bench %s (errno %d)", action, -result),
          TracedProgram.ALTERNATIVES);
    }
    return result;
  }

  private long invoke(
      MemorySegment function, long a, long b, long c, long d, long e, long f, long g) {
    try {
      return (long) CALL.invokeExact(function, errno, a, b, c, d, e, f, g);
    } catch (RuntimeException | Error failure) {
      throw failure;
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Calls a function of the C library. */
  int libc(String name, long... arguments) {
    long[] all = Arrays.copyOf(arguments, 6);
    MemorySegment function = LINKER.defaultLookup().findOrThrow(name);
    return (int) invoke(function, all[0], all[1], all[2], all[3], all[4], all[5], 0);
  }

  long call(Syscall call, long a, long b, long c, long d, long e, long f) {
    while (true) {
      long result = invoke(SYSCALL, call.number, a, b, c, d, e, f);
      if (result != -1) {
        return result;
      }
      int error = errno.get(JAVA_INT, 0);
      if (error != Errno.EINTR) {
        return -error;
      }
    }
  }

  long call(Syscall call, long a, long b, long c) {
    return call(call, a, b, c, 0, 0, 0);
  }

  long ptrace(int request, int tid, long address, long data) {
    return call(Syscall.PTRACE, request, tid, address, data, 0, 0);
  }

  /** Makes a ptrace request whose result is one word. */
  long ptraceWord(int request, int tid, long address) {
    ptrace(request, tid, address, buffer.address());
    return bytes.getLong(0);
  }

  /** Waits until a traced thread stops or ends. */
  Stop await(int tid) {
    boolean isGone = call(Syscall.WAIT4, tid, buffer.address(), WAIT_ALL) < 0;
    return new Stop(isGone ? Signals.SIGKILL : bytes.getInt(0));
  }

  int open(String path, int flags) {
    buffer.setString(0, path, StandardCharsets.UTF_8);
    return (int) call(Syscall.OPENAT, AT_FDCWD, buffer.address(), flags | O_CLOEXEC);
  }

  void close(long fd) {
    call(Syscall.CLOSE, fd, 0, 0);
  }

  Pipe pipe() {
    require(call(Syscall.PIPE2, buffer.address(), O_CLOEXEC, 0), "create a pipe");
    return new Pipe(bytes.getInt(0), bytes.getInt(Integer.BYTES));
  }

  void close(Pipe pipe) {
    close(pipe.readFd);
    close(pipe.writeFd);
  }

  /** Returns the name under which {@code /proc} lists every descriptor of a pipe. */
  String nameOf(Pipe pipe) {
    call(Syscall.FSTAT, pipe.readFd, buffer.address(), 0);
    return "pipe:[" + bytes.getLong(STAT_INODE_OFFSET) + "]";
  }

  void setNonBlocking(int fd) {
    call(Syscall.FCNTL, fd, F_SETFL, O_NONBLOCK);
  }

  /** Returns whether one of the bench's own descriptors is ready now. */
  boolean isReady(int fd, int events) {
    bytes.putInt(0, fd).putInt(Integer.BYTES, events & 0xffff);
    bytes.putLong(Long.BYTES, 0).putLong(2 * Long.BYTES, 0); // a timeout of zero
    return call(Syscall.PPOLL, buffer.address(), 1, buffer.address() + Long.BYTES) > 0;
  }

  /** Reads as much as the buffer holds. Returns no bytes if the read fails or would block. */
  byte[] read(int fd) {
    long count = call(Syscall.READ, fd, buffer.address(), BUFFER_BYTES);
    byte[] content = new byte[(int) Math.max(0, count)];
    bytes.get(0, content);
    return content;
  }

  /** Writes some of the remaining bytes, and returns whether it wrote any. */
  boolean write(int fd, ByteBuffer content) {
    int count = Math.min(content.remaining(), BUFFER_BYTES);
    bytes.put(0, content.array(), content.position(), count);
    int written = (int) Math.max(0, call(Syscall.WRITE, fd, buffer.address(), count));
    content.position(content.position() + written);
    return written > 0;
  }

  /** Maps a file into the bench's memory, for reading and writing. */
  MemorySegment map(int fd, int bytes) {
    long address = require(call(Syscall.MMAP, 0, bytes, 3, 1, fd, 0), "map shared memory");
    return MemorySegment.ofAddress(address).reinterpret(bytes);
  }
}
