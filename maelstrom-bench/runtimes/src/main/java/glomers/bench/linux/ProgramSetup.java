package glomers.bench.linux;

import glomers.bench.linux.Processor.Instruction;
import glomers.bench.node.Guest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/**
 * Prepares a process between {@code execve} and the first instruction of its new program, by making
 * it execute system calls. Call {@link #finish} last.
 */
final class ProgramSetup {

  /**
   * The address at which Go programs map the shared memory. It lies just below their code, within
   * range of a relative jump.
   */
  private static final long LOW_ADDRESS = 0x10_0000;

  private static final int PROT_READ_WRITE = 3;
  private static final int PROT_READ_EXECUTE = 5;
  private static final int MAP_SHARED = 1;
  private static final int PR_SET_TSC = 26;
  private static final int PR_TSC_ENABLE = 1;
  private static final int PR_TSC_SIGSEGV = 2;
  private static final int SECCOMP_SET_MODE_FILTER = 1;

  /** Without this flag, kernels before 5.16 slow a filtered process down to limit speculation. */
  private static final int SECCOMP_FILTER_FLAG_SPEC_ALLOW = 4;

  // Entries of the auxiliary vector; see getauxval(3).
  private static final long AT_ENTRY = 9;
  private static final long AT_RANDOM = 25;
  static final long AT_SYSINFO_EHDR = 33;

  /** The unused stack below the stack pointer holds the arguments of the setup's calls. */
  private static final int SCRATCH_BYTES = 8192;

  private static final byte[] FILTER = SeccompFilter.compile();

  private final TracedThread thread;
  private final TracedProcess process;
  private final long instruction;
  private final Instruction originalCode;
  private final long scratch;
  private long entryAddress;

  /** Begins the setup of a thread that has stopped at its {@link Stop#EXEC} event. */
  ProgramSetup(TracedThread thread) {
    this.thread = thread;
    this.process = thread.process;
    thread.resume(Kernel.PTRACE_SYSCALL, 0); // finish execve, which overwrites a register
    if (!thread.registers.is64Bit()) {
      throw new Guest.Unsupported("A 32-bit program cannot be simulated", "Build it for 64 bits.");
    }
    process.beginProgram();
    instruction = thread.registers.instructionPointer();
    scratch = thread.registers.stackPointer() - SCRATCH_BYTES;
    originalCode = thread.patchCode(instruction, Processor.HOST.syscall());
  }

  private long call(Syscall call, long... arguments) {
    return thread.inject(instruction, call, arguments);
  }

  private long string(String value) {
    process.write(scratch, (value + '\0').getBytes(StandardCharsets.UTF_8));
    return scratch;
  }

  /** Closes the descriptors that the node's first process has inherited from the JVM. */
  void closeInheritedDescriptors() {
    if (call(Syscall.CLOSE_RANGE, StandardStreams.STDERR + 1, Integer.MAX_VALUE) == 0) {
      return; // Linux 5.9 and later
    }
    for (String name : process.proc("fd").toFile().list()) {
      if (Integer.parseInt(name) > StandardStreams.STDERR) {
        call(Syscall.CLOSE, Integer.parseInt(name));
      }
    }
  }

  void changeDirectory(Path directory) {
    Kernel.require(call(Syscall.CHDIR, string(directory.toString())), "enter " + directory);
  }

  /** Installs the seccomp filter, which all later programs and children inherit. */
  void installFilter() {
    long code = scratch + 2 * Long.BYTES;
    process.writeLongs(scratch, FILTER.length / SeccompFilter.INSTRUCTION_BYTES, code);
    process.write(code, FILTER);
    long result =
        call(Syscall.SECCOMP, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, scratch);
    if (result == -Errno.EINVAL) {
      result = call(Syscall.SECCOMP, SECCOMP_SET_MODE_FILTER, 0, scratch); // gVisor lacks the flag
    }
    Kernel.require(result, "install a seccomp filter");
  }

  /** Sets whether reading the processor's timestamp counter stops the thread. */
  void trapTimestampCounter(boolean isTrapped) {
    call(Syscall.PRCTL, PR_SET_TSC, isTrapped ? PR_TSC_SIGSEGV : PR_TSC_ENABLE);
  }

  /** Replaces the kernel's vDSO, and the random bytes that the kernel passes to each program. */
  void replaceClockAndRandomness(String sharedMemoryPath, RandomGenerator random) {
    String action = "share memory with a node";
    long fd =
        Kernel.require(
            call(Syscall.OPENAT, Kernel.AT_FDCWD, string(sharedMemoryPath), Kernel.O_RDWR), action);
    long hint = process.executable.isGo() ? LOW_ADDRESS : 0; // 0: near the C library
    long address = call(Syscall.MMAP, hint, SharedMemory.BYTES, PROT_READ_WRITE, MAP_SHARED, fd, 0);
    process.sharedAddress = Kernel.require(address, action);
    Kernel.require(
        call(Syscall.MPROTECT, address, SharedMemory.PAGE_BYTES, PROT_READ_EXECUTE), action);
    call(Syscall.CLOSE, fd);

    for (long entry = auxiliaryVector(); ; entry += 2 * Long.BYTES) {
      ByteBuffer pair = process.read(entry, 2 * Long.BYTES);
      long type = pair.getLong();
      if (type == 0) {
        return;
      } else if (type == AT_SYSINFO_EHDR) {
        process.writeLongs(entry + Long.BYTES, address);
      } else if (type == AT_RANDOM) {
        process.writeLongs(pair.getLong(), random.nextLong(), random.nextLong());
      } else if (type == AT_ENTRY) {
        entryAddress = pair.getLong();
      }
    }
  }

  /** Returns the address of the auxiliary vector. It follows argc, argv and the environment. */
  private long auxiliaryVector() {
    long stack = thread.registers.stackPointer();
    long address = stack + Long.BYTES * (process.readInt(stack) + 2L);
    while (true) {
      ByteBuffer environment = process.read(address, SharedMemory.PAGE_BYTES);
      while (environment.hasRemaining()) {
        if (environment.getLong() == 0) {
          return address + environment.position();
        }
      }
      address += SharedMemory.PAGE_BYTES;
    }
  }

  /**
   * Returns the memory address of the program's entry point. Valid only after {@link
   * #replaceClockAndRandomness}.
   */
  long entryAddress() {
    return entryAddress;
  }

  void finish() {
    process.write(scratch, new byte[SCRATCH_BYTES]); // erase paths that vary between runs
    thread.patchCode(instruction, originalCode);
    thread.setResult(0);
  }
}
