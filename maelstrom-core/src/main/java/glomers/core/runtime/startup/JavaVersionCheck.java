package glomers.core.runtime.startup;

import java.util.Locale;

/**
 * Stops {@code java -jar} with an explanation if the JVM is too old. Each executable jar names this
 * class as its {@code Launcher-Agent-Class}, which the JVM runs before it loads the main class. The
 * build compiles this class alone for Java 11, so it must not use any other class of the project.
 */
public final class JavaVersionCheck {

  private static final int REQUIRED_VERSION = 25;

  private JavaVersionCheck() {}

  /** Exits with status 1 unless the JVM can run the jar. */
  public static void agentmain(String arguments) {
    int version = Runtime.version().feature();
    if (version < REQUIRED_VERSION) {
      String jar = System.getProperty("java.class.path");
      System.err.printf(
          Locale.ROOT,
          "%s needs JDK %d or later, but this is Java %d (%s).%n"
              + "Use the java of a newer JDK, or run the jar itself, which searches for one: %s%n",
          jar,
          REQUIRED_VERSION,
          version,
          System.getProperty("java.home"),
          jar.contains("/") ? jar : "./" + jar);
      System.exit(1);
    }
  }
}
