/**
 * The bench in a browser: the entry point that TeaVM compiles to JavaScript, and the nodes that
 * learners write there.
 *
 * <p>{@code Worker} is the entry point of the JavaScript build, which serves the lessons and the
 * playground. {@code EditorWorker} is the entry point of the WebAssembly build. {@code WorkerTest}
 * compares the JavaScript build with the JVM, and {@code WebAssemblyTest} compares the two builds.
 *
 * <p>The tutorial uses the WebAssembly build, which is faster, with one worker per core, up to
 * four. It falls back to the JavaScript build in a browser that lacks WebAssembly GC. The reader's
 * program runs in a frame that has no origin, and whose content security policy blocks all network
 * requests. {@code NodeParityTest} compares the emulation of Node.js with the real one.
 *
 * <p>The resource folder {@code write} runs the reader's program. {@code compile.js}, {@code
 * life.js} and {@code modules.js} emulate Node.js, and {@code join.js} bundles a program's files.
 * {@code sandbox.js} and {@code check.js} run the program and its checks, and {@code workspace.js}
 * stores the reader's work. The resource folder {@code tutorial} has the page around them, and the
 * module's folder {@code tutorial} has the screens. {@code bundle.mjs} bundles the npm libraries.
 */
package glomers.web;
