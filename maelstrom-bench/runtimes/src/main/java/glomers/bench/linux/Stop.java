package glomers.bench.linux;

import glomers.bench.node.ExitPhrase;

/**
 * Why a traced thread stopped or ended; see ptrace(2).
 *
 * @param status as {@code wait4} returns it
 */
record Stop(int status) {

  static final int FORK = 1;
  static final int VFORK = 2;
  static final int CLONE = 3;
  static final int EXEC = 4;
  static final int EXIT = 6;
  static final int SECCOMP = 7;

  private static final int STOPPED = 0x7f;
  private static final int SYSCALL_TRAP = Signals.SIGTRAP | 0x80;

  boolean hasEnded() {
    return (status & 0xff) != STOPPED;
  }

  /** Returns the ptrace event, or 0 for any other stop. */
  int event() {
    return status >> 16;
  }

  /** Returns whether the thread enters or leaves a system call after {@code PTRACE_SYSCALL}. */
  boolean isAtSyscall() {
    return !hasEnded() && status >> 8 == SYSCALL_TRAP;
  }

  /** Returns the signal that the thread is about to receive, or 0 for any other stop. */
  int signal() {
    return hasEnded() || event() != 0 || isAtSyscall() ? 0 : status >> 8;
  }

  /** Describes how a process ended, as a phrase to append to its name. */
  String ending() {
    int signal = status & STOPPED;
    return signal == 0 ? ExitPhrase.of(status >> 8) : "was terminated by signal " + signal;
  }
}
