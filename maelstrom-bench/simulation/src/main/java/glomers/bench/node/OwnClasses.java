package glomers.bench.node;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.bench.history.Operation;
import glomers.core.node.NodeProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * A program's own classes, which can be loaded as often as wanted. They are found where the bench's
 * are found too, and told from those by their jar or folder: core's and Jackson's are always the
 * bench's, so that both speak of the same types. Thread-safe.
 */
final class OwnClasses {

  /** One class for each jar or folder that the bench and programs speak of the same types of. */
  private static final Set<Class<?>> SHARED =
      Set.of(
          NodeProgram.class,
          Operation.class,
          OwnClasses.class,
          JsonNode.class,
          JsonParser.class,
          JsonTypeName.class);

  /** What a test uses, and no node: to look through it would take longer than to run the test. */
  private static final List<String> TESTING =
      List.of("org.junit.", "org.assertj.", "org.hamcrest.", "org.mockito.", "org.opentest4j.");

  private final ClassLoader all;
  private final Set<String> sharedPlaces;
  private final ClassHierarchyResolver types;

  /** Class files by name, changed so that they can run within the bench; empty if not its own. */
  private final Map<String, Optional<byte[]>> files = new ConcurrentHashMap<>();

  /**
   * Nothing is read yet.
   *
   * @param all finds the program's classes and the bench's
   */
  OwnClasses(ClassLoader all) {
    this.all = all;
    this.sharedPlaces =
        SHARED.stream().map(type -> place(type.getName())).collect(Collectors.toSet());
    this.types = ClassHierarchyResolver.ofResourceParsing(all);
  }

  private static String entry(String name) {
    return name.replace('.', '/') + ".class";
  }

  /** The jar or folder that a class is from; empty if there is no such class. */
  private String place(String name) {
    URL url = all.getResource(entry(name));
    return url == null ? "" : url.toString().replace(entry(name), "");
  }

  private Optional<byte[]> file(String name) {
    return files.computeIfAbsent(name, this::read);
  }

  private Optional<byte[]> read(String name) {
    String place = place(name);
    if (place.isEmpty()
        || place.startsWith("jrt:")
        || sharedPlaces.contains(place)
        || TESTING.stream().anyMatch(name::startsWith)) {
      return Optional.empty();
    }
    try (InputStream in = all.getResourceAsStream(entry(name))) {
      return Optional.of(GuestCode.change(in.readAllBytes(), types));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A class, those that it names, those that these name, and so on, as far as they are own. */
  Set<String> usedBy(String user) {
    Set<String> found = new TreeSet<>();
    Queue<String> next = new ArrayDeque<>(List.of(user));
    while (!next.isEmpty()) {
      String name = next.remove();
      Optional<byte[]> file = file(name);
      if (file.isPresent() && found.add(name)) {
        next.addAll(namedIn(ClassFile.of().parse(file.get())));
      }
    }
    return found;
  }

  /** A class names the one around it even if it uses nothing of that, such as the test it is in. */
  private static Set<String> namedIn(ClassModel type) {
    Set<String> names = new HashSet<>();
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof ClassEntry named) {
        names.add(name(named));
      }
    }
    type.findAttribute(Attributes.nestHost())
        .ifPresent(around -> names.remove(name(around.nestHost())));
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof MemberRefEntry used) {
        names.add(name(used.owner()));
      }
    }
    return names;
  }

  private static String name(ClassEntry type) {
    return type.asInternalName().replace('/', '.');
  }

  /** Loads the classes anew, each when it is first used. */
  ClassLoader newLoader() {
    return new ClassLoader(all) {
      static {
        registerAsParallelCapable();
      }

      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Optional<byte[]> own = file(name);
        if (own.isEmpty()) {
          return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
          Class<?> loaded = findLoadedClass(name);
          return loaded != null ? loaded : defineClass(name, own.get(), 0, own.get().length);
        }
      }
    };
  }
}
