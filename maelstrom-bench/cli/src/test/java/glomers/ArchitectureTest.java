package glomers;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that nodes are deterministic state machines, and that dependencies between modules and
 * packages are acyclic. The test is in this module because it has the whole workspace on its class
 * path.
 */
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
  void launching_only_reads_the_description_of_a_built_program() {
    noClasses()
        .that()
        .resideInAPackage(below("bench.launch"))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(below("bench.project"))
        .check(CLASSES);
  }

  @Test
  void finding_building_and_launching_do_not_depend_on_the_command_line() {
    noClasses()
        .that()
        .resideInAnyPackage(below("bench.project"), below("bench.launch"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(below("bench.cli"), below("bench.terminal"), "picocli..")
        .check(CLASSES);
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
