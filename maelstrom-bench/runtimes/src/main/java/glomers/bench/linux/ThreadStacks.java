package glomers.bench.linux;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.BlockedThread.Reason;
import glomers.bench.program.StackFrame;
import glomers.bench.program.StackFrame.Blocker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Reads the stacks of the threads of a Rust, C or C++ program that wait without a timeout. */
final class ThreadStacks implements StackReader {

  private static final int MAX_FRAMES = 60;

  /** Removes the signature that arm64 may add to a return address. */
  private static final long ADDRESS_MASK = (1L << 48) - 1;

  /** The patterns match mangled names, in which each path component is prefixed with its length. */
  private static final List<Blocker> BLOCKERS =
      List.of(
          new Blocker("5stdio.*Stdout|5stdio6_print", Reason.STDOUT_LOCK),
          new Blocker(
              "RwLock.*(read_contended|write_contended|_slow)|pthread_rwlock",
              Reason.READ_WRITE_LOCK),
          new Blocker("Mutex.*(lock_contended|lock_slow)|pthread_mutex_lock", Reason.MUTEX),
          new Blocker("(mpmc|mpsc|crossbeam_channel).*(4send|blocking_send)", Reason.CHANNEL_SEND),
          new Blocker(
              "(mpmc|mpsc|oneshot|crossbeam_channel).*(4recv|blocking_recv)",
              Reason.CHANNEL_RECEIVE),
          new Blocker("JoinInner.*4join|pthread_join", Reason.OTHER_THREADS),
          new Blocker("Condvar.*4wait|pthread_cond_wait", Reason.CONDITION));

  /**
   * Matches the frames of an async runtime's idle threads. Such threads reveal nothing, because
   * waiting async tasks have no stack.
   */
  private static final Pattern IDLE_RUNTIME = Pattern.compile("tokio.*park|block_on");

  private static final Set<Reason> LOCKS =
      Set.of(Reason.STDOUT_LOCK, Reason.MUTEX, Reason.READ_WRITE_LOCK);

  /** The executable or one of its libraries. */
  private record CodeFile(
      long codeOffset, CallFrameTable frames, NavigableMap<Long, String> functions) {}

  /** A range of a process's memory that holds the code of a file. */
  private record Mapping(long start, long end, long fileOffset, Path file) {}

  private final NavigableMap<Long, String> ownLines;
  private final Map<Path, Optional<CodeFile>> codeFiles = new ConcurrentHashMap<>();

  /**
   * Creates a reader.
   *
   * @param ownLines the source line that starts at each address; an empty string for library code
   */
  ThreadStacks(NavigableMap<Long, String> ownLines) {
    this.ownLines = ownLines;
  }

  @Override
  public List<BlockedThread> blockedThreads(TracedProcess process, List<TracedThread> threads) {
    List<Mapping> mappings = mappings(process);
    return threads.stream()
        .filter(thread -> thread.wait != null && thread.wait.deadlineNanos() == Wait.NEVER)
        .filter(thread -> thread.registers.syscallNumber() == Syscall.FUTEX.number)
        .flatMap(thread -> classify(stackOf(thread, mappings)).stream())
        .toList();
  }

  private Optional<BlockedThread> classify(List<StackFrame> stack) {
    boolean isIdle =
        stack.stream()
            .takeWhile(frame -> frame.line().isEmpty())
            .anyMatch(frame -> IDLE_RUNTIME.matcher(frame.function()).find());
    // Without source lines, report only threads that wait for a lock. Other waits would be
    // uninformative.
    return StackFrame.classify(stack, BLOCKERS, false)
        .filter(thread -> !(isIdle && thread.reason() == Reason.CONDITION))
        .filter(thread ->
            !thread.location().isEmpty() || ownLines.isEmpty() && LOCKS.contains(thread.reason()));
  }

  /** Unwinds a stack as far as the call frame information reaches. */
  private List<StackFrame> stackOf(TracedThread thread, List<Mapping> mappings) {
    TracedProcess process = thread.process;
    Map<Integer, Long> registers = new HashMap<>(thread.registers.forUnwinding());
    List<StackFrame> frames = new ArrayList<>();
    long next = thread.registers.instructionPointer();
    while (frames.size() < MAX_FRAMES) {
      long call = next - 1; // the next instruction may belong to another line or function
      Mapping mapping =
          mappings.stream()
              .filter(one -> one.start <= call && call < one.end)
              .findFirst()
              .orElse(null);
      CodeFile code =
          mapping == null
              ? null
              : codeFiles.computeIfAbsent(mapping.file, ThreadStacks::read).orElse(null);
      if (code == null) {
        break;
      }
      long address = call - mapping.start + mapping.fileOffset + code.codeOffset;
      boolean isProgram = address == call - process.loadOffset;
      frames.add(
          new StackFrame(at(code.functions, address), isProgram ? at(ownLines, address) : ""));
      CallFrameTable.Rule rule = code.frames.ruleAt(address).orElse(null);
      if (rule == null || !registers.containsKey(rule.baseRegister())) {
        break;
      }
      long callerStack = registers.get(rule.baseRegister()) + rule.offset();
      rule.savedAt()
          .forEach((register, offset) ->
              registers.put(register, process.read(callerStack + offset, Long.BYTES).getLong()));
      registers.put(Processor.HOST.dwarfStackPointer(), callerStack);
      // Consume the return address. The outermost frame does not restore it, which ends the loop.
      next = Objects.requireNonNullElse(registers.remove(rule.returnRegister()), 0L) & ADDRESS_MASK;
    }
    return frames;
  }

  private static String at(NavigableMap<Long, String> names, long address) {
    Map.Entry<Long, String> entry = names.floorEntry(address);
    return entry == null ? "" : entry.getValue();
  }

  private static Optional<CodeFile> read(Path file) {
    try (ElfFile elf = new ElfFile(file)) {
      return Optional.of(new CodeFile(elf.codeOffset(), new CallFrameTable(elf), elf.functions()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Parses the lines of proc_pid_maps(5) that describe executable parts of files. */
  private static List<Mapping> mappings(TracedProcess process) {
    try {
      return Files.readAllLines(process.proc("maps")).stream()
          .map(line -> line.split(" +", 6))
          .filter(
              fields -> fields.length == 6 && fields[1].contains("x") && fields[5].startsWith("/"))
          .map(fields -> {
            String[] range = fields[0].split("-");
            return new Mapping(
                Long.parseUnsignedLong(range[0], 16),
                Long.parseUnsignedLong(range[1], 16),
                Long.parseUnsignedLong(fields[2], 16),
                Path.of(fields[5]));
          })
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
