/**
 * The bench in a browser: the entry point that TeaVM compiles to JavaScript, and the nodes that
 * learners write there.
 *
 * <p>{@code Worker} is the entry point of the JavaScript build, which serves the lessons and the
 * playground. {@code EditorWorker} is the entry point of the WebAssembly build. {@code WorkerTest}
 * compares the JavaScript build with the JVM, and {@code WebAssemblyTest} compares the two builds.
 *
 * <p>The editor's scripts are in the resource folder {@code write}. {@code compile.js}, {@code
 * life.js} and {@code modules.js} emulate Node.js, and {@code join.js} bundles a program's files.
 * {@code sandbox.js} and {@code check.js} run the program and its checks, and {@code workspace.js}
 * stores the reader's work. The module's {@code bundle.mjs} bundles the npm libraries.
 */
package glomers.web;
