package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NamedPrograms;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that ordinary Java in a simulated node works as in a process, or is stopped at its line.
 */
@Tag("integration")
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

  private Path write(String members, String handler) throws IOException {
    return Files.writeString(directory.resolve("Habit.java"), NODE.formatted(members, handler));
  }

  private TestResult run(String members, String handler) throws IOException {
    return TestResult.of(
        NamedPrograms.simulated(write(members, handler)),
        "-w unique-ids --node-count 2 --concurrency 2n --seed 1 --time-limit 20 --availability total");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new CompletableFuture<>().join();",
        "List.of(new CompletableFuture<>()).forEach(CompletableFuture::join);",
        "Runnable bound = new CompletableFuture<String>() {}::join; bound.run();",
        "new CompletableFuture<>().get(1, TimeUnit.MINUTES);",
        "new CountDownLatch(1).await();",
        "new Semaphore(0).acquireUninterruptibly();",
        "new LinkedBlockingQueue<>().take();",
        "synchronized (this) { wait(); }",
        // Polling through the whole time limit would race with the watchdog, which uses real time.
        "Thread.sleep(9_990); for (long end = System.nanoTime() + 20_000_000_000L; System.nanoTime() < end; ) {}",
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
        "synchronized (this) { wait(100); }",
        "CompletableFuture.runAsync(() -> LockSupport.parkNanos(1));",
        "var two = new Semaphore(1); CompletableFuture.runAsync(two::release); two.acquire(2);",
        "try { new Timer(); } catch (Throwable ignored) {}"
      })
  void a_handler_that_needs_a_thread_is_left_to_the_next_runtime(String handler) {
    assertThatThrownBy(() -> run("", handler))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll("Habit.java:4", "use context.after");
  }

  @Test
  void a_wait_that_times_out_is_logged_with_its_line() throws IOException {
    assertThat(run("", "new CountDownLatch(1).await(1, TimeUnit.MILLISECONDS);").log().toString())
        .contains("Habit.java:4", "callback of context.call");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CompletableFuture.runAsync(() -> context.after(Duration.ZERO, () -> {}));",
        "CompletableFuture.supplyAsync(() -> 1).thenRun(() -> context.after(Duration.ZERO, () -> {}));",
        "new CompletableFuture<>().orTimeout(1, TimeUnit.SECONDS).exceptionally(_ -> context.after(Duration.ZERO, () -> {}));",
        "context.members().parallelStream().sorted().forEach(_ -> context.after(Duration.ZERO, () -> {}));",
        "context.members().parallelStream().map(_ -> context.after(Duration.ZERO, () -> {})).toList();"
      })
  void using_the_context_on_another_thread_is_logged(String handler) throws IOException {
    assertThat(run("", handler).log().toString())
        .contains("context.after was called from another thread");
  }

  @Test
  void a_process_reports_the_use_of_its_context_on_another_thread() throws IOException {
    Path source =
        write(
            "",
            "try (var pool = Executors.newCachedThreadPool()) { pool.submit(() -> context.send(\"n0\", new Generate())); }");
    assertThat(
            NamedPrograms.runProcesses(source, "-w unique-ids --node-count 1 --time-limit 1")
                .log()
                .toString())
        .contains("context.send was called from another thread", "Habit.java:4");
  }

  @Test
  void futures_timeouts_and_parallel_streams_work_on_virtual_time() throws IOException {
    run(
            "",
            """
            require(CompletableFuture.supplyAsync(() -> 1).thenApplyAsync(x -> x + 1).orTimeout(1, TimeUnit.DAYS).join() == 2);
            long before = System.nanoTime();
            require(new CompletableFuture<Integer>().completeOnTimeout(7, 30, TimeUnit.MILLISECONDS).get() == 7);
            require(new LinkedBlockingQueue<>().poll(20, TimeUnit.MILLISECONDS) == null);
            require(!new Semaphore(0).tryAcquire(2, 10, TimeUnit.MILLISECONDS));
            CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(40, TimeUnit.MILLISECONDS)).join();
            require(System.nanoTime() - before == 100_000_000);
            var numbers = IntStream.range(0, 100);
            numbers.parallel();
            require(numbers.sum() == 4_950 && LongStream.iterate(0, n -> n + 1).parallel().anyMatch(n -> n > 9));
            context.members().parallelStream().sequential().forEach(_ -> context.after(Duration.ZERO, () -> {}));
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> List.of().getFirst());
            require(context.members().parallelStream().map(String::length).toList().equals(List.of(2, 2)));
            context.peers().parallelStream().forEach(_ -> context.after(Duration.ZERO, () -> {}));
            """)
        .assertValid();
  }

  @Test
  void all_random_sources_repeat_with_the_seed_and_differ_between_nodes() throws IOException {
    String members =
        "record Name(UUID id) {} static final Name NAME = new Name(UUID.randomUUID()); boolean isDone;";
    String handler =
        """
        if (isDone) return;
        isDone = true;
        var list = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
        Collections.shuffle(list);
        Collections.shuffle(list, ThreadLocalRandom.current());
        Supplier<Random> reference = Random::new;
        require(UUID.randomUUID().version() == 4 && UUID.randomUUID().variant() == 2);
        require(new Random(42).nextInt() == -1170105035);
        Stream.of(NAME, list, Math.random(), StrictMath.random(), reference.get().nextLong(),
            new SplittableRandom().nextLong(), ThreadLocalRandom.current().longs(3).sum(),
            new SecureRandom().nextLong(1L << 60), new BigInteger(99, new SecureRandom()),
            RandomGenerator.getDefault().nextLong(), RandomGenerator.of("SecureRandom").nextLong(),
            RandomGeneratorFactory.of("Random").create().nextLong(), ProcessHandle.current().pid(),
            java.lang.management.ManagementFactory.getRuntimeMXBean().getName())
          .forEach(value -> IO.println(value));
        """;
    List<String> log = run(members, handler).log();

    assertThat(log).hasSize(28).doesNotHaveDuplicates();
    assertThat(run(members, handler).log()).isEqualTo(log);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Timer timer;", "static Timer timer;", "static final Timer timer;"})
  void a_field_that_starts_a_thread_is_refused_with_its_line(String field) throws IOException {
    Path source = write(field.replace(";", " = new Timer();"), "");
    BuiltProgram built =
        NamedFile.describe(source, Builder.inUserCache(_ -> {}), Target.SIMULATION);

    assertThatThrownBy(() -> new NodeLauncher(built, List.of(), NodeOptions.DEFAULTS).simulate())
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll("Habit.java:3", "use context.after");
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
            "Object banner = System.err.printf(\"starting%n\");",
            """
            System.out.print("got ");
            IO.println(context.self());
            new IllegalStateException("oops").printStackTrace();
            """);
    assertThat(result.log())
        .contains("starting", "got n0", "java.lang.IllegalStateException: oops");
  }
}
