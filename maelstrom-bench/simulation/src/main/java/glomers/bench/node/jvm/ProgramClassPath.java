package glomers.bench.node.jvm;

import glomers.core.node.NodeProgram;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

/**
 * The jars and folders of a program, in front of the bench's class path. A program thus gets its
 * own version of a library that the bench also contains. {@link OwnClasses} loads that version.
 */
final class ProgramClassPath extends URLClassLoader {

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

  @Override
  public URL getResource(String name) {
    URL own = SHARED.stream().anyMatch(name::startsWith) ? null : findResource(name);
    boolean isOwn = own != null && getPlatformClassLoader().getResource(name) == null;
    return isOwn ? own : super.getResource(name);
  }
}
