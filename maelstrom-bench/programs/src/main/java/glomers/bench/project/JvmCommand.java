package glomers.bench.project;

import java.nio.file.Path;
import java.util.List;

/**
 * What a JVM needs to run a compiled program.
 *
 * @param options the JVM options that the program's build asks for
 */
record JvmCommand(Path javaHome, List<String> options, List<Path> classPath, String mainClass) {}
