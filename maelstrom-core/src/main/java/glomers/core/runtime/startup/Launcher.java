package glomers.core.runtime.startup;

import glomers.core.node.NodeProgram;
import glomers.core.runtime.NodeFailure;
import glomers.core.runtime.StdioRuntime;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Connects a {@link StdioRuntime} to the process: its standard streams, SIGTERM and exit status.
 */
public final class Launcher {

  private static final int STATUS_IO_FAILED = 1;
  private static final int STATUS_USAGE = 2;
  private static final int STATUS_NODE_FAILED = 3;

  private Launcher() {}

  /**
   * Runs a program until its input ends. With {@code --help}, only prints its steps and options.
   *
   * @param programFor returns the program that a command line selects
   */
  public static void launch(Function<String[], NodeProgram<?, ?>> programFor, String[] arguments) {
    OutputStream stdout = new FileOutputStream(FileDescriptor.out);
    PrintStream console = System.out;
    System.setOut(System.err); // a library's output must not corrupt the message stream
    try {
      Help.rejectOptionWithoutValue(programFor, arguments);
      if (Help.isRequested(arguments)) {
        console.print(Help.text(programFor.apply(arguments), arguments));
        return;
      }
      var stdin = new FileInputStream(FileDescriptor.in);
      var runtime =
          new StdioRuntime(
              programFor.apply(arguments), List.of(arguments), stdin, stdout, System.err);
      var finished = new CountDownLatch(1);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> finishOnSignal(runtime, finished)));
      runtime.run();
      finished.countDown();
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(STATUS_USAGE);
    } catch (UncheckedIOException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(STATUS_IO_FAILED);
    } catch (NodeFailure e) {
      // The host has logged the stack trace, and all earlier output has been flushed.
      System.err.println("the node is exiting because it " + e);
      Runtime.getRuntime().halt(STATUS_NODE_FAILED);
    } catch (RuntimeException | Error e) {
      try {
        System.err.println("the node is exiting: " + e);
        e.printStackTrace();
      } finally { // printing may fail if the heap is exhausted
        Runtime.getRuntime().halt(STATUS_NODE_FAILED);
      }
    }
  }

  /**
   * Handles SIGTERM by finishing the queued input and exiting with status 0. If the program itself
   * called exit, the hook returns at once, because the event loop may be the caller.
   */
  private static void finishOnSignal(StdioRuntime runtime, CountDownLatch finished) {
    if (!isEndedBySignal()) {
      return;
    }
    runtime.stop();
    try {
      if (finished.await(StdioRuntime.MAX_FINISH_SECONDS, TimeUnit.SECONDS)) {
        Runtime.getRuntime().halt(0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Detects a signal by the JVM's handler thread, which waits for the shutdown hooks. */
  private static boolean isEndedBySignal() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
  }
}
