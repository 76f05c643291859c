package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NamedPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that ordinary Java in a simulated node works as in a process, or is stopped at its line.
 */
@Tag("thorough")
final class JavaHabitsTest {

  private static final String NODE =
      """
      import glomers.core.message.UniqueIdsVerbs.*;
      import glomers.core.node.Context;
      %s
      void handle(Context context) throws Exception { %s }
      void require(boolean holds) { if (!holds) System.exit(9); }
      void main(String[] options) {
        glomers.core.runtime.Nodes.run(options, Request.class, context -> request -> {
          try { handle(context); } catch (Exception e) { System.exit(8); }
          context.reply(request, new GenerateOk("" + context.random().nextLong()));
        });
      }
      """;

  @TempDir Path directory;

  private TestResult run(String members, String handler) throws IOException {
    Path source =
        Files.writeString(directory.resolve("Habit.java"), NODE.formatted(members, handler));
    return TestResult.of(
        NamedPrograms.simulated(source),
        "-w unique-ids --node-count 2 --concurrency 2n --seed 1 --time-limit 20 --availability total");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new CompletableFuture<>().join();",
        "List.of(new CompletableFuture<>()).forEach(CompletableFuture::join);",
        "Runnable bound = new CompletableFuture<String>() {}::join; bound.run();",
        "new CompletableFuture<>().get(100, TimeUnit.MILLISECONDS);",
        "new CountDownLatch(1).await(1, TimeUnit.SECONDS);",
        "new Semaphore(0).acquireUninterruptibly();",
        "new LinkedBlockingQueue<>().poll(1, TimeUnit.SECONDS);",
        "synchronized (this) { wait(100); }",
        "for (long end = System.nanoTime() + 20_000_000_000L; System.nanoTime() < end; ) {}",
        "var lock = new StampedLock(); lock.readLock(); lock.writeLock();",
        "while (true) { Thread.sleep(100); }",
        "try { new CompletableFuture<>().join(); } catch (Throwable ignored) {}"
      })
  void a_handler_that_waits_is_stopped_at_its_line(String handler) throws IOException {
    assertThat(run("", handler).text())
        .startsWith("ABORTED")
        .contains("Habit.java:4", "callback of context.call");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new Thread() { public void run() {} }.start();",
        "List.of(new Thread()).forEach(Thread::start);",
        "Thread.ofVirtual().start(() -> {});",
        "Supplier<Timer> timers = Timer::new; timers.get();",
        "Executors.newSingleThreadScheduledExecutor();",
        "new ScheduledThreadPoolExecutor(1);",
        "CompletableFuture.runAsync(() -> {});",
        "new CompletableFuture<>().orTimeout(1, TimeUnit.SECONDS);",
        "context.peers().parallelStream().count();"
      })
  void a_handler_that_uses_another_thread_is_stopped_at_its_line(String handler)
      throws IOException {
    assertThat(run("", handler).text())
        .startsWith("ABORTED")
        .contains("Habit.java:4", "Use context.after");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Timer timer;", "static Timer timer;", "static final Timer timer;"})
  void a_field_that_starts_a_thread_is_rejected_with_its_line(String field) {
    assertThatThrownBy(() -> run(field.replace(";", " = new Timer();"), ""))
        .isInstanceOf(LaunchException.class)
        .hasMessageContainingAll("Habit.java:3", "Use context.after");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static final int N = Integer.parseInt(null);",
        "static int n = Integer.parseInt(null);",
        "int n = spin(); static int spin() { while (true) {} }"
      })
  void a_field_that_cannot_be_initialized_is_rejected_with_its_line(String field) {
    assertThatThrownBy(() -> run(field, ""))
        .isInstanceOf(LaunchException.class)
        .hasMessageContaining("Habit.java:3");
  }

  @Test
  void an_error_crashes_the_node_and_not_the_bench() throws IOException {
    assertThat(run("", "throw new Error();").text()).startsWith("ABORTED").contains("Habit.java:4");
  }

  @Test
  void a_timer_that_sleeps_does_not_starve_the_queued_requests() throws IOException {
    String timer =
        """
        boolean isStarted;
        void tick(Context context) {
          context.after(Duration.ofSeconds(3), () -> tick(context));
          LockSupport.parkNanos(3_000_000_000L);
        }
        """;
    run(
            timer,
            "if (!isStarted) { isStarted = true; context.after(Duration.ZERO, () -> tick(context)); }")
        .assertValid();
  }

  @Test
  void calls_that_need_not_wait_work() throws IOException {
    run(
            "",
            """
            var done = CompletableFuture.supplyAsync(() -> 1, Runnable::run);
            require(done.join() + done.get(1, TimeUnit.SECONDS) == 2);
            require(new LinkedBlockingQueue<>().poll() == null && !new Semaphore(0).tryAcquire());
            require(new LinkedBlockingQueue<>(List.of(1)).take() == 1);
            new ReentrantLock().lock();
            new Semaphore(2).acquireUninterruptibly(2);
            for (long end = System.currentTimeMillis() + 2; System.currentTimeMillis() < end; ) {}
            """)
        .assertValid();
  }

  @Test
  void all_clocks_show_virtual_time_and_sleeping_advances_them() throws IOException {
    run(
            "",
            """
            long before = System.nanoTime();
            Thread.sleep(300);
            TimeUnit.MILLISECONDS.sleep(200);
            require(context.nanoTime() - before == 500_000_000);
            long now = context.wallClockMillis();
            LongSupplier reference = System::currentTimeMillis;
            require(reference.getAsLong() == now && new Date().getTime() == now);
            require(Instant.now().toEpochMilli() == now && Clock.systemUTC().millis() == now);
            require(ZonedDateTime.now(ZoneOffset.UTC).toInstant().equals(Instant.now()));
            """)
        .assertValid();
  }

  @Test
  void a_sleeping_node_delays_the_requests_of_other_clients() throws IOException {
    assertThat(run("", "Thread.sleep(3_000);").text())
        .startsWith("INVALID")
        .contains("no answer within 5 s");
  }

  @Test
  void console_output_goes_to_the_nodes_log() throws IOException {
    TestResult result =
        run(
            "Object banner = System.out.printf(\"starting%n\");",
            """
            System.out.print("got ");
            IO.println(context.self());
            new IllegalStateException("oops").printStackTrace();
            """);
    assertThat(result.log())
        .contains("starting", "got n0", "java.lang.IllegalStateException: oops");
  }
}
