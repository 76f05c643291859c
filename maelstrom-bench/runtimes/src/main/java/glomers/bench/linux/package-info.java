/**
 * Simulates unmodified Linux programs by intercepting their system calls with ptrace and seccomp.
 *
 * <p>{@link glomers.bench.linux.TracedProgram} is the entry point. Each node is a real process, but
 * only one of its threads runs at a time, from one intercepted call to the next. {@code Scheduler}
 * chooses that thread, and {@code SystemCalls} emulates time, randomness, waiting and files.
 *
 * <p>{@code Processor} and the numbers in {@code Syscall} hide the differences between x86-64 and
 * arm64.
 */
package glomers.bench.linux;
