package glomers.bench.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.runtime.NodeHost;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests which static fields prevent node incarnations from sharing their classes. */
@Tag("integration")
final class LoadedProgramTest {

  private static final String PROGRAM =
      """
      import glomers.core.message.*;
      import glomers.core.message.EchoVerbs.*;
      import glomers.core.message.EchoVerbs.Request;
      import glomers.core.node.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.TimeUnit;
      import java.util.concurrent.atomic.*;
      import java.util.function.*;

      public final class Program implements NodeProgram<Request, PeerMessage> {
        %s
        enum Color { RED, GREEN }
        enum Shape { ROUND { @Override int corners() { return 0; } }; abstract int corners(); }
        record Point(int x, Duration y, Optional<String> name) {}
        record Bag(List<String> things) {}
        record Row(int[] cells) {}
        sealed interface Tree {}
        record Leaf(String text) implements Tree {}
        record Fork(Tree left, Tree right) implements Tree {}
        static class Open { final int x = 1; }

        public static void main(String[] commandLine) {
          glomers.core.runtime.Nodes.run(commandLine, new Program());
        }
        public Class<Request> requestType() { return Request.class; }
        public Class<PeerMessage> peerMessageType() { return PeerMessage.class; }
        public Node<Request, PeerMessage> create(Context context, Options options) {
          return request -> {
            switch (Color.RED) { case RED -> {} case GREEN -> {} }
            switch (TimeUnit.DAYS) { case DAYS -> {} default -> {} }
          };
        }
      }
      """;

  private static final List<String> UNCHANGING =
      List.of(
          "",
          "static final int MAX = 3;",
          "static final String NAME = \"x\" + System.getProperty(\"a.b\");",
          "static final Duration ROUND = Duration.ofMillis(250);",
          "static final Integer COUNT = Integer.valueOf(7);",
          "static final TimeUnit UNIT = TimeUnit.DAYS;",
          "static final Color FIRST = Color.RED;",
          "static final Shape FIRST = Shape.ROUND;",
          "static final Point ORIGIN = new Point(0, Duration.ZERO, Optional.empty());",
          "static final Tree TREE = new Fork(new Leaf(\"a\"), new Leaf(\"b\"));",
          "static final Object LOCK = new Object();",
          "static final Open OPEN = new Open();",
          "static final Open OPENED = open(); static Open open() { return new Open(); }",
          "static final List<String> COPY = List.copyOf(new ArrayList<>());",
          "static final Optional<String> NOBODY = Optional.empty();",
          "static final List<String> NONE = List.of();",
          "static final List<String> NAMES = List.of(\"a\", \"b\");",
          "static final Set<Color> MANY = Set.of(Color.RED, Color.GREEN);",
          "static final List<Integer> LONG = List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);",
          "static final Map<String, Duration> WAITS = Map.of(\"a\", Duration.ofSeconds(1));",
          "static final Comparator<String> ORDER = Comparator.comparing(String::length);",
          "static final Supplier<String> FRESH = () -> new String(\"x\");",
          "static final System.Logger LOGGER = System.getLogger(\"x\");",
          "static final glomers.core.node.Options NO = null;");

  private static final List<String> CHANGING =
      List.of(
          "static int it;",
          "static final long it = System.currentTimeMillis();",
          "static final String it = UUID.randomUUID().toString();",
          "static final int[] it = {1};",
          "static final String[] it = {};",
          "static final List<String> it = new ArrayList<>();",
          "static final List<String> it = Arrays.asList(\"a\");",
          "static final List<int[]> it = List.of(new int[1]);",
          "static final List<String[]> it = List.of(new String[1], new String[1]);",
          "static final Map<String, String> it = new HashMap<>();",
          "static final Map<String, List<String>> it = Map.of(\"a\", new ArrayList<>());",
          "static final Object it = new int[1];",
          "static final Object it = new Object[1];",
          "static final StringBuilder it = new StringBuilder();",
          "static final AtomicInteger it = new AtomicInteger();",
          "static final ThreadLocal<String> it = new ThreadLocal<>();",
          "static final Random it = new Random(1);",
          "enum Tally { ONE; int count; } static final Tally it = Tally.ONE;",
          "static final Bag it = new Bag(new ArrayList<>());",
          "static class Box extends ArrayList<String> {} static final Box it = new Box();",
          "static final Row it = new Row(new int[1]);",
          "static final Optional<int[]> it = Optional.of(new int[1]);",
          "static final int[] cells = {1}; static final Supplier<int[]> it = () -> cells;",
          "static final Supplier<Integer> it = counting(new int[1]);"
              + " static Supplier<Integer> counting(int[] count) { return () -> count[0]++; }",
          "static class Inner { static long it; }",
          "interface Constants { List<String> it = new ArrayList<>(); }");

  /** The class folder of each program, keyed by its field declaration. */
  private static final Map<String, Path> CLASSES = new HashMap<>();

  @TempDir static Path directory;

  /** Compiles all programs in one call, because the compiler's fixed cost dominates. */
  @BeforeAll
  static void compile() throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<Path> sources = new ArrayList<>();
    for (String field : Stream.concat(UNCHANGING.stream(), CHANGING.stream()).toList()) {
      String name = "program" + sources.size();
      Path source = Files.createDirectories(directory.resolve("sources/" + name));
      sources.add(
          Files.writeString(
              source.resolve("Program.java"),
              "package " + name + ";\n" + PROGRAM.formatted(field)));
      CLASSES.put(field, directory.resolve(name));
    }
    var messages = new StringWriter();
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      Path compiled = Files.createDirectories(directory.resolve("compiled"));
      List<String> options = List.of("-proc:none", "-d", compiled.toString());
      assertThat(
              compiler
                  .getTask(
                      messages,
                      files,
                      null,
                      options,
                      null,
                      files.getJavaFileObjectsFromPaths(sources))
                  .call())
          .as(messages.toString())
          .isTrue();
      for (Path place : CLASSES.values()) {
        Files.createDirectories(place);
        Files.move(compiled.resolve(place.getFileName()), place.resolve(place.getFileName()));
      }
    }
  }

  private static LoadedProgram load(String field) throws IOException, ReflectiveOperationException {
    Path classes = CLASSES.get(field);
    return LoadedProgram.load(
        List.of(classes), classes.getFileName() + ".Program", List.of(), () -> false);
  }

  @ParameterizedTest
  @FieldSource("UNCHANGING")
  void an_immutable_static_field_allows_class_sharing(String field) throws Exception {
    assertThat(load(field).diagnostic()).isEmpty();
  }

  @ParameterizedTest
  @FieldSource("CHANGING")
  void a_possibly_mutable_static_field_is_reported(String field) throws Exception {
    assertThat(load(field).diagnostic().orElseThrow())
        .containsPattern("(it|cells|Tally.ONE) is a mutable static field");
  }

  private static Path placeOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * All nodes share the bench's copy of core. The analysis cannot prove that the listed fields are
   * immutable, but they are safe to share. A counter is immutable, as its own tests check. The
   * caches of codecs and key names depend only on their keys. The lookup tables and byte arrays are
   * never written. The field that captures a program from {@code main} is cleared as soon as the
   * program has been captured.
   */
  @Test
  void core_has_no_mutable_state_in_static_fields() throws IOException {
    List<String> names = classNamesIn(placeOf(NodeHost.class));
    assertThat(
            StaticFields.changing(
                names,
                NodeHost.class.getClassLoader(),
                NodeHost.class.getClassLoader(),
                JavaEnvironment.forInspection()))
        .containsExactlyInAnyOrder(
            "GCounter.ZERO",
            "Values.SMALL_NUMBERS",
            "BodyCodecs.BY_BODY",
            "JournalHeader.TITLE",
            "JournalHeader.UNUSED_JOURNAL",
            "JsonMessageCodec.SRC",
            "JsonMessageCodec.DEST",
            "JsonMessageCodec.BODY",
            "JsonMessageCodec.TYPE",
            "JsonMessageCodec.MSG_ID",
            "JsonMessageCodec.IN_REPLY_TO",
            "Nodes.CAPTURED_PROGRAMS");
  }

  /** Lists the classes in a jar, as Maven provides them, or in a folder, as an IDE does. */
  private static List<String> classNamesIn(Path location) throws IOException {
    if (Files.isRegularFile(location)) {
      try (FileSystem jar = FileSystems.newFileSystem(location)) {
        return classNamesIn(jar.getPath("/"));
      }
    }
    try (Stream<Path> files = Files.walk(location)) {
      return files
          .map(file -> location.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
          .map(file -> file.replace(".class", "").replace('/', '.'))
          .toList();
    }
  }
}
