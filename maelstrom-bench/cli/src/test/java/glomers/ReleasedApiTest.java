package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the API that {@code docs/api.md} lists. Each library has a file in {@code released/api}
 * with the signatures that it was released with.
 */
final class ReleasedApiTest {

  private static final Path FILES = Path.of("src/test/resources/released/api");

  /** A row of the page's table: artifact, package, and types. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `maelstrom-\\w+` \\| `([\\w.]+)` \\| ([^|]+) \\|");

  private static final Pattern OUR_TYPE = Pattern.compile("\\bglomers(\\.[\\w$]+)+");

  /** Modifiers that do not affect callers, and package names, which the files omit. */
  private static final String UNSEEN =
      "\\b((public|abstract|default|final|sealed|non-sealed|synchronized|native) "
          + "|(java|glomers)\\.([a-z]\\w*\\.)+)";

  @ParameterizedTest
  @ValueSource(strings = {"codecs", "maelstrom-core", "checkers", "simulation"})
  void every_released_signature_is_still_part_of_the_api(String library) throws Exception {
    Path file = FILES.resolve(library + ".txt");
    Set<String> present = new TreeSet<>();
    reachableTypes()
        .forEach((type, signatures) -> {
          if (isFrom(library, type)) {
            signatures.forEach(
                line -> present.add(type.getName() + ": " + line.replaceAll(UNSEEN, "")));
          }
        });
    assertThat(Files.readAllLines(file))
        .as(
            "These released signatures of %s are gone. Keep each as a @Deprecated adapter. (If only the"
                + " end of a line differs, a sealed type has gained a case, or an interface has gained an"
                + " abstract method.)",
            library)
        .filteredOn(line -> !present.contains(line))
        .isEmpty();
    if (Boolean.getBoolean("released.add")) {
      Files.write(file, present);
    }
  }

  @Test
  void the_api_mentions_no_internal_type() throws IOException {
    List<String> listed = listedTypes();
    assertThat(reachableTypes().keySet())
        .as("These types appear in signatures of the API. List them in docs/api.md, or hide them.")
        .filteredOn(type -> !isListed(type, listed))
        .isEmpty();
  }

  @Test
  void every_listed_type_exists() throws IOException {
    Set<Class<?>> types = reachableTypes().keySet();
    assertThat(listedTypes())
        .isNotEmpty()
        .allMatch(entry -> types.stream().anyMatch(type -> isListed(type, List.of(entry))));
  }

  @Test
  void javadoc_is_generated_for_the_api_alone() throws IOException {
    String filter =
        listedTypes().stream()
            .flatMap(entry ->
                entry.endsWith(".*")
                    ? Stream.of(entry)
                    : Stream.of(entry.replaceFirst("\\w+$", "package-info"), entry))
            .distinct()
            .map(entry -> "<include>" + entry.replace('.', '/') + ".java</include>")
            .collect(Collectors.joining("\n", "<sourceFileIncludes>\n", "\n</sourceFileIncludes>"));
    assertThat(
            Files.readString(Path.of("../../pom.xml")).replaceAll("(?m)^ +", "").contains(filter))
        .as("docs/api.md requires this Javadoc filter in the root pom.xml:%n%s%n", filter)
        .isTrue();
  }

  @Test
  void a_workload_that_implements_newClient_still_compiles_and_finds_a_bug() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--class-path",
                System.getProperty("java.class.path"),
                FILES.resolveSibling("programs/WorkloadTests.java").toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).endsWith("[duplicate-id]\n");
  }

  /**
   * Returns the page's entries: qualified class names, and {@code package.*} for whole packages.
   */
  private static List<String> listedTypes() throws IOException {
    return ROW.matcher(Files.readString(Path.of("../docs/api.md")))
        .results()
        .flatMap(row ->
            Arrays.stream(row.group(2).replace("`", "").split(", "))
                .map(name -> row.group(1) + "." + (name.equals("all") ? "*" : name)))
        .toList();
  }

  private static boolean isListed(Class<?> type, List<String> listed) {
    return listed.contains(type.getNestHost().getName())
        || listed.contains(type.getPackageName() + ".*");
  }

  /** Returns the signatures of the listed types, and of all types that those signatures mention. */
  private static Map<Class<?>, List<String>> reachableTypes() throws IOException {
    List<String> listed = listedTypes();
    Map<Class<?>, List<String>> found = new TreeMap<>((a, b) -> a.getName().compareTo(b.getName()));
    ArchitectureTest.CLASSES.stream()
        .filter(type ->
            listed.contains(type.getName().replaceFirst("\\$.*", ""))
                || listed.contains(type.getPackageName() + ".*"))
        .forEach(type -> addWithAllThatItNames(type.reflect(), found));
    return found;
  }

  private static void addWithAllThatItNames(Class<?> type, Map<Class<?>, List<String>> found) {
    if (!isPublic(type) || found.containsKey(type)) {
      return;
    }
    List<String> signatures = signatures(type).toList();
    found.put(type, signatures);
    OUR_TYPE
        .matcher(String.join("\n", signatures))
        .results()
        .map(MatchResult::group)
        .distinct()
        .forEach(name -> {
          try {
            addWithAllThatItNames(Class.forName(name), found);
          } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
          }
        });
  }

  /** Returns one line for each fact about the type that a program can rely on. */
  private static Stream<String> signatures(Class<?> type) {
    Stream.Builder<String> lines = Stream.builder();
    String kind = type.toGenericString().replace("static ", "");
    lines.add(kind);
    if (type.isRecord()) {
      lines.add(kind.replace(" record ", " class ")); // may have been released as one
    }
    lineage(type)
        .flatMap(each ->
            Stream.concat(
                Stream.ofNullable(each.getGenericSuperclass()),
                Arrays.stream(each.getGenericInterfaces())))
        .map(Type::getTypeName)
        .filter(parent -> !parent.matches("java\\.lang\\.(Object|Record|Enum<.*)"))
        .forEach(parent -> lines.add("is a " + parent));
    // Other records may gain components, because they are not meant for pattern matching.
    if (type.isRecord() && lineage(type).anyMatch(Class::isSealed)) {
      lines.add("is taken apart as " + list(Arrays.stream(type.getRecordComponents())));
    }
    if (type.isSealed()) {
      lines.add(
          "is one of "
              + list(Arrays.stream(type.getPermittedSubclasses()).map(Class::getName).sorted()));
    }
    if (isOpen(type)) {
      lines.add(
          "is implemented by "
              + list(
                  Arrays.stream(type.getMethods())
                      .filter(method -> Modifier.isAbstract(method.getModifiers()))
                      .map(Method::getName)
                      .sorted()));
    }
    members(type)
        .flatMap(member -> Stream.of(text(member), text(member).replaceFirst(" = .*", "")))
        .forEach(lines::add); // a required annotation element may have gained a default
    return lines.build();
  }

  private static String list(Stream<?> all) {
    return all.map(Object::toString).collect(Collectors.joining(", ", "(", ")"));
  }

  private static String text(Member member) {
    String text =
        member instanceof Executable executable
            ? executable.toGenericString()
            : ((Field) member).toGenericString();
    Object preset = member instanceof Method method ? method.getDefaultValue() : null;
    return text.replace(member.getDeclaringClass().getTypeName() + ".", "")
        + (preset == null ? "" : " = " + Arrays.deepToString(new Object[] {preset}));
  }

  /** Returns the accessible members, including inherited methods. */
  private static Stream<Member> members(Class<?> type) {
    return lineage(type)
        .flatMap(each ->
            Stream.of(
                    each.getDeclaredConstructors(),
                    each.getDeclaredFields(),
                    each.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .map(Member.class::cast)
                .filter(member ->
                    each == type
                        || member instanceof Method && !Modifier.isStatic(member.getModifiers())))
        .filter(member -> !member.isSynthetic())
        .filter(member -> !Set.of("equals", "hashCode", "toString").contains(member.getName()))
        .filter(member ->
            Modifier.isPublic(member.getModifiers())
                || Modifier.isProtected(member.getModifiers()) && isOpen(type));
  }

  /** Returns the type and its supertypes within this project. */
  private static Stream<Class<?>> lineage(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
            .filter(parent -> parent.getName().startsWith("glomers."))
            .flatMap(ReleasedApiTest::lineage));
  }

  /** Returns whether users can extend or implement the type. */
  private static boolean isOpen(Class<?> type) {
    return !type.isSealed()
        && !type.isAnnotation()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(
                    each -> (each.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0));
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getDeclaringClass() == null || isPublic(type.getDeclaringClass()));
  }

  /** Returns whether the type belongs to the module in the folder named {@code library}. */
  private static boolean isFrom(String library, Class<?> type) {
    String place = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    return place.replaceFirst("/target/.*", "").endsWith("/" + library);
  }
}
