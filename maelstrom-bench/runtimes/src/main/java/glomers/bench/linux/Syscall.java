package glomers.bench.linux;

import java.util.Locale;
import java.util.Optional;

/**
 * The system calls of x86-64 Linux that the bench knows, and how the seccomp filter treats each.
 */
enum Syscall {
  // Calls that neither wait, wake a thread, read a clock nor name a file.
  FSTAT(5, Filter.ALLOW),
  MMAP(9, Filter.ALLOW),
  MPROTECT(10, Filter.ALLOW),
  MUNMAP(11, Filter.ALLOW),
  BRK(12, Filter.ALLOW),
  RT_SIGACTION(13, Filter.ALLOW),
  RT_SIGPROCMASK(14, Filter.ALLOW),
  RT_SIGRETURN(15, Filter.ALLOW),
  PREAD64(17, Filter.ALLOW),
  PIPE(22, Filter.ALLOW),
  MREMAP(25, Filter.ALLOW),
  MINCORE(27, Filter.ALLOW),
  MADVISE(28, Filter.ALLOW),
  DUP(32, Filter.ALLOW),
  SOCKET(41, Filter.ALLOW),
  GETSOCKNAME(51, Filter.ALLOW),
  GETPEERNAME(52, Filter.ALLOW),
  SOCKETPAIR(53, Filter.ALLOW),
  SETSOCKOPT(54, Filter.ALLOW),
  GETSOCKOPT(55, Filter.ALLOW),
  UNAME(63, Filter.ALLOW),
  FLOCK(73, Filter.ALLOW),
  FCHDIR(81, Filter.ALLOW),
  UMASK(95, Filter.ALLOW),
  GETRLIMIT(97, Filter.ALLOW),
  GETUID(102, Filter.ALLOW),
  GETGID(104, Filter.ALLOW),
  SETUID(105, Filter.ALLOW),
  SETGID(106, Filter.ALLOW),
  GETEUID(107, Filter.ALLOW),
  GETEGID(108, Filter.ALLOW),
  GETPGRP(111, Filter.ALLOW),
  SETSID(112, Filter.ALLOW),
  GETGROUPS(115, Filter.ALLOW),
  SETRESUID(117, Filter.ALLOW),
  GETRESUID(118, Filter.ALLOW),
  SETRESGID(119, Filter.ALLOW),
  GETRESGID(120, Filter.ALLOW),
  CAPGET(125, Filter.ALLOW),
  RT_SIGPENDING(127, Filter.ALLOW),
  SIGALTSTACK(131, Filter.ALLOW),
  FSTATFS(138, Filter.ALLOW),
  SCHED_GET_PRIORITY_MAX(146, Filter.ALLOW),
  SCHED_GET_PRIORITY_MIN(147, Filter.ALLOW),
  MLOCK(149, Filter.ALLOW),
  MUNLOCK(150, Filter.ALLOW),
  MLOCKALL(151, Filter.ALLOW),
  MUNLOCKALL(152, Filter.ALLOW),
  ARCH_PRCTL(158, Filter.ALLOW),
  READAHEAD(187, Filter.ALLOW),
  FGETXATTR(193, Filter.ALLOW),
  FLISTXATTR(196, Filter.ALLOW),
  EPOLL_CREATE(213, Filter.ALLOW),
  RESTART_SYSCALL(219, Filter.ALLOW),
  FADVISE64(221, Filter.ALLOW),
  CLOCK_GETRES(229, Filter.ALLOW),
  MBIND(237, Filter.ALLOW),
  SET_MEMPOLICY(238, Filter.ALLOW),
  GET_MEMPOLICY(239, Filter.ALLOW),
  SET_ROBUST_LIST(273, Filter.ALLOW),
  GET_ROBUST_LIST(274, Filter.ALLOW),
  SIGNALFD(282, Filter.ALLOW),
  EVENTFD(284, Filter.ALLOW),
  SIGNALFD4(289, Filter.ALLOW),
  EVENTFD2(290, Filter.ALLOW),
  EPOLL_CREATE1(291, Filter.ALLOW),
  PIPE2(293, Filter.ALLOW),
  PREADV(295, Filter.ALLOW),
  MEMFD_CREATE(319, Filter.ALLOW),
  MEMBARRIER(324, Filter.ALLOW),
  PKEY_MPROTECT(329, Filter.ALLOW),
  PKEY_ALLOC(330, Filter.ALLOW),
  PKEY_FREE(331, Filter.ALLOW),

  // Calls of which only some uses stay within the node.
  IOCTL(16, Filter.CHECK),
  FCNTL(72, Filter.CHECK),
  GETPRIORITY(140, Filter.CHECK),
  SCHED_GETPARAM(143, Filter.CHECK),
  SCHED_GETSCHEDULER(145, Filter.CHECK),
  PRCTL(157, Filter.CHECK),
  SETRLIMIT(160, Filter.CHECK),
  PRLIMIT64(302, Filter.CHECK),

  // Newer calls and optimizations. Runtimes fall back to older calls where these are missing.
  SENDFILE(40, Filter.MISSING),
  SPLICE(275, Filter.MISSING),
  SCHED_GETATTR(315, Filter.MISSING),
  COPY_FILE_RANGE(326, Filter.MISSING),
  PREADV2(327, Filter.MISSING),
  PWRITEV2(328, Filter.MISSING),
  RSEQ(334, Filter.MISSING),
  PIDFD_SEND_SIGNAL(424, Filter.MISSING),
  IO_URING_SETUP(425, Filter.MISSING),
  PIDFD_OPEN(434, Filter.MISSING),
  CLONE3(435, Filter.MISSING),
  OPENAT2(437, Filter.MISSING),
  PIDFD_GETFD(438, Filter.MISSING),
  EPOLL_PWAIT2(441, Filter.MISSING),
  LANDLOCK_CREATE_RULESET(444, Filter.MISSING),
  LANDLOCK_ADD_RULE(445, Filter.MISSING),
  LANDLOCK_RESTRICT_SELF(446, Filter.MISSING),
  FUTEX_WAITV(449, Filter.MISSING),
  FCHMODAT2(452, Filter.MISSING),
  MAP_SHADOW_STACK(453, Filter.MISSING),
  MSEAL(462, Filter.MISSING),

  // Descriptors and sockets.
  READ(0),
  WRITE(1),
  CLOSE(3),
  POLL(7),
  READV(19),
  WRITEV(20),
  SELECT(23),
  DUP2(33),
  CONNECT(42),
  SENDTO(44),
  RECVFROM(45),
  SENDMSG(46),
  RECVMSG(47),
  SHUTDOWN(48),
  BIND(49),
  EPOLL_WAIT(232),
  EPOLL_CTL(233),
  PSELECT6(270),
  PPOLL(271),
  EPOLL_PWAIT(281),
  DUP3(292),
  CLOSE_RANGE(436),

  // Files.
  OPEN(2),
  STAT(4),
  LSTAT(6),
  LSEEK(8),
  PWRITE64(18),
  ACCESS(21),
  MSYNC(26),
  FSYNC(74),
  FDATASYNC(75),
  TRUNCATE(76),
  FTRUNCATE(77),
  GETCWD(79),
  CHDIR(80),
  RENAME(82),
  MKDIR(83),
  RMDIR(84),
  CREAT(85),
  LINK(86),
  UNLINK(87),
  SYMLINK(88),
  READLINK(89),
  CHMOD(90),
  FCHMOD(91),
  CHOWN(92),
  FCHOWN(93),
  LCHOWN(94),
  UTIME(132),
  STATFS(137),
  SYNC(162),
  SETXATTR(188),
  LSETXATTR(189),
  FSETXATTR(190),
  GETXATTR(191),
  LGETXATTR(192),
  LISTXATTR(194),
  LLISTXATTR(195),
  REMOVEXATTR(197),
  LREMOVEXATTR(198),
  FREMOVEXATTR(199),
  GETDENTS64(217),
  UTIMES(235),
  OPENAT(257),
  MKDIRAT(258),
  FCHOWNAT(260),
  NEWFSTATAT(262),
  UNLINKAT(263),
  RENAMEAT(264),
  LINKAT(265),
  SYMLINKAT(266),
  READLINKAT(267),
  FCHMODAT(268),
  FACCESSAT(269),
  SYNC_FILE_RANGE(277),
  UTIMENSAT(280),
  FALLOCATE(285),
  PWRITEV(296),
  SYNCFS(306),
  RENAMEAT2(316),
  STATX(332),
  FACCESSAT2(439),

  // Time.
  NANOSLEEP(35),
  GETITIMER(36),
  ALARM(37),
  SETITIMER(38),
  GETTIMEOFDAY(96),
  GETRUSAGE(98),
  SYSINFO(99),
  TIMES(100),
  TIME(201),
  TIMER_CREATE(222),
  TIMER_SETTIME(223),
  TIMER_GETTIME(224),
  TIMER_GETOVERRUN(225),
  TIMER_DELETE(226),
  CLOCK_GETTIME(228),
  CLOCK_NANOSLEEP(230),
  TIMERFD_CREATE(283),
  TIMERFD_SETTIME(286),
  TIMERFD_GETTIME(287),

  // Threads, processes and signals.
  SCHED_YIELD(24),
  PAUSE(34),
  GETPID(39),
  CLONE(56),
  FORK(57),
  VFORK(58),
  EXECVE(59),
  EXIT(60),
  WAIT4(61),
  KILL(62),
  SETPGID(109),
  GETPPID(110),
  GETPGID(121),
  GETSID(124),
  RT_SIGTIMEDWAIT(128),
  RT_SIGSUSPEND(130),
  SETPRIORITY(141),
  SCHED_SETPARAM(142),
  SCHED_SETSCHEDULER(144),
  GETTID(186),
  TKILL(200),
  FUTEX(202),
  SCHED_SETAFFINITY(203),
  SCHED_GETAFFINITY(204),
  SET_TID_ADDRESS(218),
  EXIT_GROUP(231),
  TGKILL(234),
  WAITID(247),
  GETCPU(309),
  GETRANDOM(318),

  // Calls that are not simulated. They are listed so that a refusal can name them.
  SHMGET(29, Filter.REFUSE),
  ACCEPT(43, Filter.REFUSE),
  LISTEN(50, Filter.REFUSE),
  SEMGET(64, Filter.REFUSE),
  MSGGET(68, Filter.REFUSE),
  PTRACE(101, Filter.REFUSE),
  RT_SIGQUEUEINFO(129, Filter.REFUSE),
  MKNOD(133, Filter.REFUSE),
  PERSONALITY(135, Filter.REFUSE),
  CHROOT(161, Filter.REFUSE),
  MOUNT(165, Filter.REFUSE),
  IO_SETUP(206, Filter.REFUSE),
  MQ_OPEN(240, Filter.REFUSE),
  INOTIFY_INIT(253, Filter.REFUSE),
  MKNODAT(259, Filter.REFUSE),
  UNSHARE(272, Filter.REFUSE),
  ACCEPT4(288, Filter.REFUSE),
  INOTIFY_INIT1(294, Filter.REFUSE),
  PERF_EVENT_OPEN(298, Filter.REFUSE),
  SENDMMSG(307, Filter.REFUSE),
  SECCOMP(317, Filter.REFUSE),
  EXECVEAT(322, Filter.REFUSE);

  /** What the seccomp filter does with a call. */
  enum Filter {
    /** The kernel executes it without involving the bench. */
    ALLOW,
    /** It fails with {@code ENOSYS}, as on an older kernel. */
    MISSING,
    /** The thread stops, and the bench checks the arguments. The thread's turn continues. */
    CHECK,
    /** The thread stops, and the bench handles the call. */
    TRACE,
    /** The thread stops, and the bench refuses to simulate the program. */
    REFUSE
  }

  /** {@code AUDIT_ARCH_X86_64}: the architecture to which these numbers belong. */
  static final int ARCHITECTURE = 0xc000_003e;

  /** All listed calls have lower numbers. */
  static final int NUMBERS = 512;

  /** Calls with higher numbers date from Linux 5.1 or later, so programs can do without them. */
  static final int LAST_OLD_NUMBER = 334;

  private static final Syscall[] BY_NUMBER = new Syscall[NUMBERS];

  static {
    for (Syscall call : values()) {
      BY_NUMBER[call.number] = call;
    }
  }

  final int number;
  final Filter filter;

  Syscall(int number) {
    this(number, Filter.TRACE);
  }

  Syscall(int number, Filter filter) {
    this.number = number;
    this.filter = filter;
  }

  static Optional<Syscall> of(long number) {
    return Optional.ofNullable(
        number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[(int) number] : null);
  }

  /** Returns how the filter treats a number. An old call that is not listed is refused. */
  static Filter filterOf(int number) {
    return of(number)
        .map(call -> call.filter)
        .orElse(number > LAST_OLD_NUMBER ? Filter.MISSING : Filter.REFUSE);
  }

  /** Returns the name of a call as its manual page has it, or else its number. */
  static String nameOf(long number) {
    return of(number).map(call -> call.name().toLowerCase(Locale.ROOT)).orElse("number " + number);
  }
}
