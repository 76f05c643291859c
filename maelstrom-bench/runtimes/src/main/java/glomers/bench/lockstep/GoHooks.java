package glomers.bench.lockstep;

import glomers.bench.text.PlainText;
import java.util.List;
import java.util.stream.Stream;

/**
 * The edits with which the {@link GoOverlay} inserts its calls into Go's own files. No edit adds a
 * line, so the line numbers in stack traces stay right.
 */
final class GoHooks {

  private static final String MAPS = "internal/runtime/maps";
  private static final String YIELD = "lockstepYield()";
  private static final String POLL = "lockstepPoll()";
  private static final String IN_UPDATE = "lockstepYieldInUpdate()";

  /** Selects the portable hash function, because the faster ones differ between processors. */
  private static final String PORTABLE_HASH =
      "for i := range hashkey { hashkey[i] = uintptr(bootstrapRand()) | 1 }; return";

  /** Replaces every match of a regular expression in the files of a package. */
  record Edit(String inPackage, String pattern, String replacement) {}

  /**
   * One change, with an edit for each form that the code has in the releases of Go. The hook takes
   * effect if any edit matches.
   */
  record Hook(List<Edit> edits) {

    Hook or(Hook other) {
      return new Hook(Stream.concat(edits.stream(), other.edits.stream()).toList());
    }
  }

  /**
   * Hooks that a simulation can do without. They are applied together or not at all.
   *
   * @param ability completes the sentence "The bench cannot"
   */
  record Feature(String ability, List<Hook> hooks) {

    Feature(String ability, Hook... hooks) {
      this(ability, List.of(hooks));
    }
  }

  /** A public function that needs a hook only on the platforms and in the releases that have it. */
  record Unportable(String inPackage, String function, String statement) {}

  /**
   * Without one of these hooks, a node would hang, be irreproducible, or reach the host's files.
   */
  static final List<Hook> REQUIRED =
      List.of(
          replace("runtime", "beforeIdle\\(now, pollUntil\\)", "lockstepBeforeIdle(pollUntil)"),
          // The runtime also uses cheaprand for its caches, so that sequence is not reproducible.
          replace("runtime", "cheap(randn\\(uint32\\(norder)", "$1"),
          atStartOf(MAPS, "AlgInit", PORTABLE_HASH)
              .or(atStartOf("runtime", "alginit", PORTABLE_HASH)), // until Go 1.26
          atStartOf("runtime", "runExitHooks", "lockstepFlush()"),
          atStartOf("runtime", "syscall_Exit", "lockstepRecordExit(); lockstepFlush()"),
          atStartOf(
              "runtime",
              "timeSleep",
              PlainText.format("lockstepRecordSleep(); if ns <= 0 { %s }", POLL)),
          // These system calls have different signatures on different platforms.
          replace(
              "syscall",
              "^func Dup[23]\\((\\w+) int, (\\w+) int.*\\{$",
              "$0 lockstepCopyTarget($1, $2);"),
          atStartOf(
              "syscall", "Sync", "if lockstepKeepsFiles { lockstepRefuse(\"syncs all files\") }"),
          atStartOf("syscall", "Mkfifo", "lockstepRefuse(\"creates a special file\")"),
          atStartOf("syscall", "Mknod", "lockstepRefuse(\"creates a special file\")"),
          atStartOf("syscall", "Access", "path = lockstepPathToRead(path)"),
          atStartOf("syscall", "Readlink", "path = lockstepPathToRead(path)"),
          atStartOf("syscall", "Statfs", "path = lockstepPathToRead(path)"),
          atStartOf("os", "File.Sync", "return lockstepSync(f)"));

  static final List<Unportable> UNPORTABLE =
      List.of(
          new Unportable("syscall", "Fdatasync", "return Fsync(fd)"),
          new Unportable("os", "OpenRoot", "name = lockstepPathToChange(name)"));

  static final List<Feature> FEATURES =
      List.of(
          new Feature("preempt at go statements", atStartOf("runtime", "newproc", YIELD)),
          new Feature("preempt at runtime.Gosched", atStartOf("runtime", "Gosched", POLL)),
          new Feature(
              "preempt at channel operations",
              atStartOf("runtime", "chansend1", YIELD),
              atStartOf("runtime", "chanrecv1", YIELD),
              atStartOf("runtime", "chanrecv2", YIELD),
              atStartOf("runtime", "selectnbsend", POLL),
              atStartOf("runtime", "selectnbrecv", POLL),
              atStartOf(
                  "runtime",
                  "selectgo",
                  PlainText.format("if block { %s } else { %s }", YIELD, POLL))),
          new Feature(
              "preempt at mutexes",
              atStartOf("sync", "Mutex.Lock", YIELD),
              atStartOf("sync", "Mutex.TryLock", POLL),
              atStartOf("sync", "Mutex.Unlock", "defer " + YIELD),
              atStartOf("sync", "RWMutex.RLock", YIELD),
              atStartOf("sync", "RWMutex.RUnlock", "defer " + YIELD)),
          new Feature(
              "preempt at a sync.Map",
              atStartOf("sync", "Map.Load", YIELD),
              atStartOf("sync", "Map.Store", YIELD)),
          new Feature("preempt where a slice grows", atStartOf("runtime", "growslice", IN_UPDATE)),
          // The yield point follows the statement that marks the map as being written to.
          new Feature(
              "preempt at map writes",
              after(MAPS, "m\\.writing \\^= 1(?= // toggle)", IN_UPDATE)
                  .or(after("runtime", "h\\.flags \\^= hashWriting", IN_UPDATE))), // until Go 1.23
          // TaskTracker would name wrong messages if it received only some of these events.
          new Feature(
              "tell which message a goroutine handles",
              atStartOf("encoding/json/v2", "Unmarshal", "lockstepRecordParse(in)")
                  // The edit applies only if the file still reaches the decoder's state in this
                  // way.
                  .or(
                      replace(
                          "encoding/json/v2",
                          "^func UnmarshalDecode\\(in .*\\{$(?=(?s:.*?)export\\.Decoder\\(in\\))",
                          "$0 lockstepRecordNext(in, export.Decoder(in));"))
                  .or(atStartOf("encoding/json", "decodeState.init", "lockstepRecordParse(data)")),
              after(
                  "runtime",
                  "pp\\.goidcache\\+\\+",
                  "lockstepRecordCause(\"start\", newg, callergp)"),
              atStartOf("runtime", "ready", "lockstepRecordReady(gp)"),
              atStartOf("runtime", "recv", "lockstepRecordReceive(c, sg.g)"),
              after("runtime", "c\\.qcount--", "lockstepRecordDequeue(c)")),
          // With -race, Go would shuffle its run queue and drop pooled objects at random.
          new Feature(
              "make the race detector's run reproducible",
              replace("runtime", "(const randomizeScheduler =) raceenabled", "$1 false"),
              replace("sync", "if \\w*randn\\(4\\) == 0", "if false")),
          new Feature(
              "recognize setup races",
              replace(
                  "runtime",
                  "racegostart\\(callerpc\\)",
                  "racegostart(lockstepCreationSite(callergp, callerpc))")));

  private GoHooks() {}

  static Hook replace(String inPackage, String pattern, String replacement) {
    return new Hook(List.of(new Edit(inPackage, pattern, replacement)));
  }

  /** Inserts a statement at the start of a function, or of a method such as {@code File.Sync}. */
  static Hook atStartOf(String inPackage, String function, String statement) {
    String declaration = function.replaceFirst("(\\w+)\\.", "\\\\(\\\\w+ \\\\*$1\\\\) ");
    return replace(inPackage, "^func " + declaration + "\\(.*\\{$", "$0 " + statement + ";");
  }

  private static Hook after(String inPackage, String pattern, String statement) {
    return replace(inPackage, pattern, "$0; " + statement);
  }
}
