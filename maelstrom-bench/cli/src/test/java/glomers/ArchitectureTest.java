package glomers;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;

/**
 * Checks that nodes are deterministic state machines, and that dependencies between modules and
 * packages are acyclic. The test is in this module because it has the whole workspace on its class
 * path.
 */
@Tag("integration")
class ArchitectureTest {

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("glomers");

  private static final List<String> CHALLENGES =
      List.of("echo", "uniqueids", "broadcast", "counter", "kafka", "txn");

  /** The packages of the nodes and of their building blocks. */
  private static final String[] NODES =
      Stream.concat(
              CHALLENGES.stream(),
              Stream.of("core.crdt", "core.gossip", "core.log", "core.message", "core.node"))
          .map(ArchitectureTest::below)
          .toArray(String[]::new);

  /** The packages of the module {@code simulation}, from the highest layer to the lowest. */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of("junit", "script"),
          List.of("runner"),
          List.of("shrink", "swarm"),
          List.of("seed"),
          List.of("explain"),
          List.of("run"),
          List.of("verdict"),
          List.of("recording"),
          List.of("plan"),
          List.of("nemesis", "workload"),
          List.of("client", "node", "options"),
          List.of("network"),
          List.of("engine", "file", "flag"));

  /** The package {@code node} and its subpackages, in the same order. */
  private static final List<List<String>> NODE_LAYERS =
      List.of(
          List.of("node.jvm", "node.process"),
          List.of("node"),
          List.of("node.log"),
          List.of("node.origin"));

  /**
   * The packages of core, from the highest layer to the lowest. The package {@code runtime.startup}
   * is both above and below the event loop, and has a test of its own.
   */
  private static final List<List<String>> CORE_LAYERS =
      List.of(
          List.of("runtime"),
          List.of("runtime.disk"),
          List.of("runtime.wire"),
          List.of("crdt", "gossip", "log"),
          List.of("node"),
          List.of("message"),
          List.of("json"));

  private static final String STARTUP = "glomers.core.runtime.startup";

  private record BenchModule(List<String> packages, List<String> dependencies) {}

  private static final Map<String, BenchModule> MODULES =
      Map.ofEntries(
          module("checkers", List.of("checker", "history", "json", "text")),
          module("simulation", LAYERS.stream().flatMap(List::stream).toList(), "checkers"),
          module("runtimes", List.of("linux", "lockstep", "program", "wasm"), "simulation"),
          module("course", List.of("course"), "simulation"),
          module("programs", List.of("launch", "project"), "course", "runtimes"),
          module("store", List.of("exchange", "store", "suite"), "simulation"),
          module("reports", List.of("page", "serve"), "store"),
          module("playground", List.of("play"), "reports"),
          module("cli", List.of("cli", "perf", "terminal"), "programs", "playground"));

  /** The APIs that could make two runs of the same seed differ. */
  private static final List<String> FORBIDDEN =
      List.of(
          "java.lang.Thread",
          "java.lang.ProcessBuilder",
          "java.util.Timer",
          "java.util.concurrent.",
          "java.util.Random",
          "java.util.SplittableRandom",
          "java.util.UUID",
          "java.security.",
          "java.io.",
          "java.nio.",
          "java.net.",
          "java.time.Clock",
          "java.time.Instant");

  private static final Set<String> FORBIDDEN_OF_SYSTEM =
      Set.of("currentTimeMillis", "nanoTime", "identityHashCode", "out", "err", "in", "getenv");

  @Test
  void nodes_use_no_threads_clocks_io_or_randomness_directly() {
    checkDeterministic(NODES);
  }

  @Test
  void the_determinism_rule_rejects_the_runtime_which_uses_threads() {
    assertThatThrownBy(() -> checkDeterministic("glomers.core.runtime.."))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("java.lang.Thread");
  }

  @Test
  void no_challenge_depends_on_another_challenge_or_on_the_bench() {
    for (String challenge : CHALLENGES) {
      assertThat(CLASSES.stream())
          .anyMatch(type -> type.getPackageName().startsWith("glomers." + challenge));
      classes()
          .that()
          .resideInAPackage(below(challenge))
          .should()
          .onlyDependOnClassesThat(areOutsideOrIn(below(challenge), below("core")))
          .check(CLASSES);
    }
  }

  @Test
  void core_depends_on_no_other_module() {
    classes()
        .that()
        .resideInAPackage(below("core"))
        .should()
        .onlyDependOnClassesThat(areOutsideOrIn(below("core")))
        .check(CLASSES);
  }

  @Test
  void each_package_of_core_uses_only_the_layers_below_it() {
    checkLayers(CORE_LAYERS, name -> "glomers.core." + name);
    Stream<String> layers =
        CORE_LAYERS.stream().flatMap(List::stream).map(name -> "glomers.core." + name);
    classes()
        .that()
        .resideInAPackage(below("core"))
        .should()
        .resideInAnyPackage(Stream.concat(layers, Stream.of(STARTUP)).toArray(String[]::new))
        .check(CLASSES);
  }

  @Test
  void only_the_entry_points_and_the_event_loop_use_the_startup_code() {
    noClasses()
        .that()
        .resideOutsideOfPackage(STARTUP)
        .and()
        .haveNameNotMatching("glomers\\.core\\.runtime\\.(Nodes|Step|StdioRuntime)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(STARTUP)
        .check(CLASSES);
  }

  @Test
  void the_event_loop_and_the_dispatch_parse_no_json() {
    noClasses()
        .that()
        .resideInAnyPackage("glomers.core.runtime", STARTUP)
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage("tools.jackson..", "glomers.core.json")
                .and(DescribedPredicate.not(JavaClass.Predicates.type(JacksonException.class))))
        .check(CLASSES);
  }

  @Test
  void core_never_seeds_a_random_generator_from_the_clock() {
    noClasses()
        .that()
        .resideInAPackage(below("core"))
        .should()
        .callConstructor(SplittableRandom.class)
        .orShould()
        .callConstructor(Random.class)
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
        .orShould()
        .callMethod(Math.class, "random")
        .check(CLASSES);
  }

  @Test
  void the_packages_of_the_bench_have_no_dependency_cycles() {
    slices().matching("glomers.bench.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void each_module_of_the_bench_uses_only_the_modules_below_it() {
    MODULES.forEach((name, module) -> {
      String[] own = packagesOf(Stream.of(name));
      classes()
          .that()
          .resideInAnyPackage(own)
          .should()
          .onlyDependOnClassesThat(
              areOutsideOrIn(packagesOf(withDependencies(name)))
                  .or(JavaClass.Predicates.resideInAPackage(below("core"))))
          .check(CLASSES);
    });
  }

  @Test
  void every_package_of_the_bench_belongs_to_a_module() {
    classes()
        .that()
        .resideInAPackage(below("bench"))
        .should()
        .resideInAnyPackage(packagesOf(MODULES.keySet().stream()))
        .check(CLASSES);
  }

  @Test
  void each_package_of_the_simulation_uses_only_the_layers_below_it() {
    checkLayers(LAYERS, name -> below("bench." + name));
    checkLayers(NODE_LAYERS, name -> "glomers.bench." + name);
  }

  private static void checkLayers(List<List<String>> layers, UnaryOperator<String> pattern) {
    for (int index = 0; index < layers.size(); index++) {
      for (String name : layers.get(index)) {
        String[] forbidden =
            layers.subList(0, index + 1).stream()
                .flatMap(List::stream)
                .filter(not(name::equals))
                .map(pattern)
                .toArray(String[]::new);
        noClasses()
            .that()
            .resideInAPackage(pattern.apply(name))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(forbidden)
            .check(CLASSES);
      }
    }
  }

  @Test
  void launching_only_reads_the_description_of_a_built_program() {
    noClasses()
        .that()
        .resideInAPackage(below("bench.launch"))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(below("bench.project"))
        .check(CLASSES);
  }

  private static Map.Entry<String, BenchModule> module(
      String name, List<String> packages, String... dependencies) {
    return Map.entry(name, new BenchModule(packages, List.of(dependencies)));
  }

  private static Stream<String> withDependencies(String module) {
    return Stream.concat(
        Stream.of(module),
        MODULES.get(module).dependencies().stream().flatMap(ArchitectureTest::withDependencies));
  }

  private static String[] packagesOf(Stream<String> modules) {
    return modules
        .flatMap(name -> MODULES.get(name).packages().stream())
        .distinct()
        .map(name -> below("bench." + name))
        .toArray(String[]::new);
  }

  private static void checkDeterministic(String... packages) {
    noClasses()
        .that()
        .resideInAnyPackage(packages)
        .should()
        .dependOnClassesThat(areForbidden())
        .orShould()
        .accessTargetWhere(isForbiddenOfSystem())
        .orShould()
        .callMethod(Math.class, "random")
        .check(CLASSES);
  }

  private static String below(String name) {
    return "glomers." + name + "..";
  }

  /** Matches third-party classes, and this project's classes in the given packages. */
  private static DescribedPredicate<JavaClass> areOutsideOrIn(String... packages) {
    return JavaClass.Predicates.resideOutsideOfPackage("glomers..")
        .or(JavaClass.Predicates.resideInAnyPackage(packages));
  }

  private static DescribedPredicate<JavaClass> areForbidden() {
    return DescribedPredicate.describe(
        "are threads, clocks, streams or sources of chance",
        type ->
            FORBIDDEN.stream()
                .anyMatch(name ->
                    name.endsWith(".")
                        ? type.getName().startsWith(name)
                        : type.getName().equals(name)));
  }

  private static DescribedPredicate<JavaAccess<?>> isForbiddenOfSystem() {
    return DescribedPredicate.describe(
        "is one of the system's clocks and streams",
        access ->
            access.getTargetOwner().isEquivalentTo(System.class)
                && FORBIDDEN_OF_SYSTEM.contains(access.getTarget().getName()));
  }
}
