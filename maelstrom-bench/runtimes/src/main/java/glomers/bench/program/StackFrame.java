package glomers.bench.program;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.BlockedThread.Reason;
import glomers.bench.node.origin.Origin;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A call that is in progress in a thread.
 *
 * @param function the name of the function as it appears in the executable; empty if it is unknown
 * @param line the file and the line, if they are in the program's own source; otherwise empty
 */
public record StackFrame(String function, String line) {

  /** Maps a runtime or library function to the reason why a thread blocks in it. */
  public record Blocker(Pattern function, Reason reason) {

    public Blocker(String function, Reason reason) {
      this(Pattern.compile(function), reason);
    }
  }

  private static final List<Blocker> GO_BLOCKERS =
      List.of(
          new Blocker("^sync\\.\\(\\*RWMutex\\)\\.R?Lock$", Reason.READ_WRITE_LOCK),
          new Blocker("sync\\.\\(\\*Mutex\\)\\.lockSlow$", Reason.MUTEX),
          new Blocker("\\.\\(\\*Node\\)\\.SyncRPC$", Reason.RPC_REPLY),
          new Blocker("^sync\\.\\(\\*WaitGroup\\)\\.Wait$", Reason.OTHER_THREADS),
          new Blocker("^sync\\.\\(\\*Cond\\)\\.Wait$", Reason.CONDITION),
          new Blocker("^runtime\\.chansend$", Reason.CHANNEL_SEND),
          new Blocker("^runtime\\.chanrecv$", Reason.CHANNEL_RECEIVE),
          new Blocker("^runtime\\.(selectgo|block)$", Reason.SELECT));

  /** Classifies a goroutine's stack; empty if the stack has none of the program's own lines. */
  public static Optional<BlockedThread> classifyGoroutine(List<StackFrame> stack) {
    return classify(stack, GO_BLOCKERS, true).filter(goroutine -> !goroutine.location().isEmpty());
  }

  /**
   * Classifies a stack by the library functions that the program's own code has called.
   *
   * @param stack the frames, innermost first
   * @param blockers the known blocking functions; the first match determines the reason
   */
  public static Optional<BlockedThread> classify(
      List<StackFrame> stack, List<Blocker> blockers, boolean isGoroutine) {
    List<StackFrame> library = stack.stream().takeWhile(frame -> frame.line.isEmpty()).toList();
    List<String> location =
        stack.stream()
            .map(StackFrame::line)
            .filter(line -> !line.isEmpty())
            .distinct()
            .limit(BlockedThread.MAX_FRAMES)
            .toList();
    return blockers.stream()
        .filter(
            one -> library.stream().anyMatch(frame -> one.function.matcher(frame.function).find()))
        .findFirst()
        .map(one -> new BlockedThread(one.reason, isGoroutine, location, Origin.UNKNOWN));
  }
}
