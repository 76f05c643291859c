package glomers.bench.node.jvm;

import glomers.core.node.NodeProgram;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

/**
 * The jars and folders of a program, in front of the bench's class path. A program thus gets its
 * own version of a library that the bench also contains. {@link OwnClasses} loads that version.
 */
public final class ProgramClassPath extends URLClassLoader {

  /**
   * A program must share the types of core and Jackson with the bench. Its own picocli would be
   * reloaded for every node, because that library has a mutable static field.
   */
  private static final List<String> SHARED =
      List.of("glomers/", "tools/jackson/", "com/fasterxml/jackson/annotation/", "picocli/");

  static {
    registerAsParallelCapable();
  }

  ProgramClassPath(List<URL> urls) {
    super(urls.toArray(URL[]::new), NodeProgram.class.getClassLoader());
  }

  /** Returns whether the bench's version of this jar entry takes precedence over a program's. */
  public static boolean isShared(String name) {
    return SHARED.stream().anyMatch(name::startsWith);
  }

  @Override
  public URL getResource(String name) {
    URL own = isShared(name) ? null : findResource(name);
    boolean isOwn = own != null && getPlatformClassLoader().getResource(name) == null;
    return isOwn ? own : super.getResource(name);
  }
}
