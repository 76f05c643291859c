// Makes every system call that the bench emulates, and logs one line per observation:
// "CALL: EXPRESSION = VALUE". A real process and a simulated one must log the same lines.
// The argument is a directory that holds a file "old", and that the program may change.
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <linux/netlink.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define RAW(name, ...) syscall(SYS_##name, ##__VA_ARGS__)
#define SHOW(name, expression) show(#name, #expression, (errno = 0, (long)(expression)))
#define CALL(name, ...) show(#name, #__VA_ARGS__, (errno = 0, syscall(SYS_##name, ##__VA_ARGS__)))
#define MILLIS(count) (&(struct timespec){0, (count) * 1000000L})
#define HERE AT_FDCWD

static char bytes[4096];
static struct stat status;

static long show(const char *call, const char *expression, long value) {
  fprintf(stderr, "%s: %s = %ld %s\n", call, expression, value, value < 0 ? strerror(errno) : "");
  return value;
}

static long millis(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void streams(void) {
  int ends[2], pair[2], count = 0;
  struct iovec two[] = {{bytes, 2}, {bytes + 2, 3}};
  struct msghdr message = {.msg_iov = two, .msg_iovlen = 2};
  struct epoll_event event = {.events = EPOLLIN};
  SHOW(close, pipe(ends) + socketpair(AF_UNIX, SOCK_STREAM, 0, pair));
  int epoll = epoll_create1(0);
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, ends[0], &event);
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, ends[0], &event);
  for (int isReady = 0; isReady <= 1; isReady++) {
    struct pollfd polled = {ends[0], POLLIN, -1};
    fd_set set = {0};
    CALL(ppoll, &polled, 1, MILLIS(2), NULL, 8);
    SHOW(ppoll, polled.revents);
    CALL(epoll_pwait, epoll, &event, 1, 2, NULL, 8);
    FD_SET(ends[0], &set);
    CALL(pselect6, ends[0] + 1, &set, NULL, NULL, MILLIS(2), NULL);
    SHOW(pselect6, FD_ISSET(ends[0], &set));
#ifdef SYS_poll
    CALL(poll, &polled, 1, 2);
    CALL(epoll_wait, epoll, &event, 1, 2);
    FD_SET(ends[0], &set);
    CALL(select, ends[0] + 1, &set, NULL, NULL, (&(struct timeval){0, 2000}));
#endif
    CALL(write, ends[1], "abcdefg", 7);
  }
  // Closing an epoll instance removes it from others, unless the bench still holds a copy.
  int outer = epoll_create1(0);
  CALL(epoll_ctl, outer, EPOLL_CTL_ADD, epoll, &(struct epoll_event){.events = EPOLLIN});
  CALL(epoll_pwait, epoll, &event, 1, 2, NULL, 8);
  CALL(close, epoll);
  CALL(epoll_pwait, outer, &event, 1, 2, NULL, 8);
  CALL(ioctl, ends[0], FIONREAD, &count);
  SHOW(ioctl, count);
  CALL(ioctl, ends[0], TIOCGWINSZ, bytes);
  CALL(readv, ends[0], two, 2);
  CALL(writev, ends[1], two, 2);
  CALL(read, ends[0], bytes, 99);
  SHOW(read, strcmp(bytes, "fgabcdefgabcde"));
  CALL(fcntl, ends[0], F_SETFL, O_NONBLOCK);
  CALL(read, ends[0], bytes, 99);
  CALL(fcntl, ends[0], F_SETOWN, getpid());
  CALL(fcntl, ends[0], F_DUPFD_CLOEXEC, 40);
  CALL(dup3, ends[0], 41, 0);
#ifdef SYS_dup2
  CALL(dup2, ends[0], 42);
#endif
  CALL(close, ends[1]);
  CALL(close, ends[1]);
  CALL(read, 41, bytes, 99);
  CALL(sendto, pair[0], "xyz", 3, 0, NULL, 0);
  CALL(recvfrom, pair[1], bytes, 99, 0, NULL, NULL);
  CALL(recvfrom, pair[1], bytes, 99, MSG_DONTWAIT, NULL, NULL);
  CALL(sendmsg, pair[0], &message, 0);
  CALL(shutdown, pair[0], SHUT_WR);
  CALL(recvmsg, pair[1], &message, 0);
  CALL(recvmsg, pair[1], &message, 0);
  struct sockaddr_un missing = {AF_UNIX, "missing"};
  CALL(connect, socket(AF_UNIX, SOCK_STREAM, 0), &missing, sizeof missing);
  struct sockaddr_nl kernel = {.nl_family = AF_NETLINK};
  CALL(bind, pair[0], &kernel, sizeof kernel);
  CALL(close_range, 3, 99, 0);
  CALL(read, 41, bytes, 99);
}

static void contents(void) {
  int fd = CALL(openat, HERE, "old", O_RDWR);
  CALL(lseek, fd, 0, SEEK_END);
  CALL(pwrite64, fd, "12", 2, 8);
  CALL(pwritev, fd, (&(struct iovec){"34", 2}), 1, 10, 0);
  CALL(read, fd, bytes, 99);
  CALL(fallocate, fd, 0, 0, 50);
  CALL(ftruncate, fd, 40);
  CALL(truncate, "old", 30);
  CALL(truncate, "missing", 30);
  CALL(lseek, fd, 0, SEEK_END);
  CALL(fsync, fd);
  CALL(fdatasync, fd);
  CALL(sync_file_range, fd, 0, 0, 0);
  CALL(msync, mmap(NULL, 30, PROT_WRITE, MAP_SHARED, fd, 0), 30, MS_SYNC);
  CALL(fchmod, fd, 0640);
  CALL(fchown, fd, -1, -1);
  CALL(fchownat, HERE, "old", -1, -1, 0);
  CALL(fchmodat, HERE, "old", 0604);
  CALL(utimensat, HERE, "old", ((struct timespec[]){{5, 0}, {7, 0}}), 0);
  CALL(newfstatat, HERE, "old", &status, 0);
  SHOW(newfstatat, status.st_mode * 100 + status.st_mtime);
  CALL(statx, HERE, "missing", 0, 0, bytes);
  CALL(statx, HERE, "old", 0, 0, bytes);
  CALL(statfs, "old", bytes);
  CALL(faccessat, HERE, "old", X_OK);
  CALL(faccessat2, HERE, "old", W_OK, 0);
  CALL(setxattr, "old", "user.a", "1", 1, 0);
  CALL(lsetxattr, "old", "user.b", "22", 2, 0);
  CALL(fsetxattr, fd, "user.c", "333", 3, 0);
  CALL(getxattr, "old", "user.b", bytes, 99);
  CALL(lgetxattr, "old", "user.c", bytes, 99);
  CALL(listxattr, "old", bytes, 99);
  CALL(removexattr, "old", "user.a");
  CALL(lremovexattr, "old", "user.b");
  CALL(fremovexattr, fd, "user.c");
  CALL(llistxattr, "old", bytes, 99);
  CALL(syncfs, memfd_create("cheap to sync", 0));
}

static void names(const char *directory) {
  CALL(mkdirat, HERE, "dir", 0755);
  CALL(mkdirat, HERE, "dir", 0755);
  CALL(symlinkat, "dir", HERE, "link");
  CALL(readlinkat, HERE, "link", bytes, 99);
  CALL(newfstatat, HERE, "link/", &status, AT_SYMLINK_NOFOLLOW);
  SHOW(newfstatat, S_ISDIR(status.st_mode));
  CALL(openat, HERE, "link", O_RDONLY | O_NOFOLLOW);
  CALL(openat, HERE, "old", O_WRONLY | O_CREAT | O_EXCL, 0600);
  CALL(linkat, HERE, "old", HERE, "link/second", 0);
  CALL(unlinkat, HERE, "dir", AT_REMOVEDIR);
  CALL(unlinkat, HERE, "link/", 0);
  CALL(renameat2, HERE, "old", HERE, "dir/second", RENAME_NOREPLACE);
  CALL(renameat, HERE, "dir/second", HERE, "third");
  sprintf(bytes, "/proc/self/fd/%d", open(".", O_TMPFILE | O_WRONLY, 0600));
  CALL(linkat, HERE, bytes, HERE, "named", AT_SYMLINK_FOLLOW);
  int listed = open(".", O_RDONLY);
  CALL(getdents64, listed, bytes, sizeof bytes);
  CALL(getdents64, listed, bytes, sizeof bytes);
#ifdef SYS_open
  CALL(creat, "file", 0600);
  CALL(open, "link/../file", O_RDONLY);
  CALL(chmod, "file", 0400);
  CALL(chown, "file", -1, -1);
  CALL(lchown, "link", -1, -1);
  CALL(utime, "file", NULL);
  CALL(utimes, "missing", NULL);
  CALL(link, "file", "linked");
  CALL(rename, "linked", "renamed");
  CALL(access, "linked", F_OK);
  CALL(symlink, "missing", "dangling");
  CALL(readlink, "dangling", bytes, 99);
  CALL(stat, "dangling", &status);
  CALL(lstat, "dangling", &status);
  CALL(unlink, "renamed");
  CALL(mkdir, "empty", 0700);
  CALL(rmdir, "empty");
#endif
  CALL(chdir, "link");
  CALL(getcwd, bytes, 2);
  SHOW(getcwd, RAW(getcwd, bytes, sizeof bytes) - strlen(directory));
}

static volatile sig_atomic_t received, sender;

static void on_signal(int signal, siginfo_t *info, void *context) {
  (void)context;
  received = signal;
  sender = info->si_pid;
}

static void handle(int signal, int flags) {
  sigaction(signal, &(struct sigaction){.sa_sigaction = on_signal, .sa_flags = SA_SIGINFO | flags}, NULL);
}

static void clocks(void) {
  long start = millis(CLOCK_MONOTONIC);
  struct timespec now;
  struct timeval day;
  CALL(nanosleep, MILLIS(3), NULL);
  CALL(clock_nanosleep, CLOCK_MONOTONIC, 0, MILLIS(3), NULL);
  CALL(clock_nanosleep, CLOCK_REALTIME, TIMER_ABSTIME, MILLIS(3), NULL);
  SHOW(nanosleep, millis(CLOCK_MONOTONIC) - start >= 6);
  CALL(clock_gettime, CLOCK_TAI, &now);
  CALL(gettimeofday, &day, NULL);
  SHOW(gettimeofday, labs(now.tv_sec - day.tv_sec) < 9999);
  SHOW(clock_gettime, labs(millis(CLOCK_TAI) / 1000 - day.tv_sec) < 9999);
  CALL(getrusage, RUSAGE_SELF, bytes);
  CALL(sysinfo, bytes);
  SHOW(times, RAW(times, bytes) != -1);

  struct itimerspec soon = {{0, 0}, {0, 2000000}}, late = {{7, 0}, {9999, 0}}, left;
  int fd = CALL(timerfd_create, CLOCK_MONOTONIC, 0), timer;
  CALL(timerfd_settime, fd, 0, &soon, NULL);
  CALL(read, fd, bytes, 99);
  CALL(timerfd_settime, fd, 0, &late, NULL);
  CALL(timerfd_gettime, fd, &left);
  SHOW(timerfd_gettime, left.it_interval.tv_sec);
  CALL(timer_create, CLOCK_MONOTONIC, NULL, &timer);
  CALL(timer_settime, timer, 0, &late, NULL);
  CALL(timer_gettime, timer, &left);
  SHOW(timer_gettime, left.it_value.tv_sec > 0);
  CALL(timer_getoverrun, timer);
  CALL(timer_delete, timer);
  CALL(timer_delete, timer + 1);
#ifdef SYS_alarm
  SHOW(time, labs(RAW(time, NULL) - day.tv_sec) < 9999);
  CALL(alarm, 9999);
  SHOW(alarm, RAW(alarm, 0) > 0);
#endif
}

static sem_t posted;
static pid_t other_tid;

static void *post_later(void *unused) {
  other_tid = RAW(gettid);
  usleep(30000);
  sem_post(&posted);
  return unused;
}

static void *exit_directly(void *unused) {
  RAW(exit, 0);
  return unused;
}

static void signals_and_threads(void) {
  sigset_t all, none, user;
  sigfillset(&all);
  sigemptyset(&none);
  sigemptyset(&user);
  sigaddset(&user, SIGUSR1);
  handle(SIGUSR1, 0);
  CALL(kill, getpid(), SIGUSR1);
  SHOW(kill, received == SIGUSR1 && sender == getpid());
  sigprocmask(SIG_SETMASK, &all, NULL);
  CALL(tkill, RAW(gettid), SIGUSR1);
  CALL(rt_sigtimedwait, &user, NULL, MILLIS(2), 8);
  CALL(rt_sigtimedwait, &user, NULL, MILLIS(2), 8);
  CALL(tgkill, getpid(), RAW(gettid), SIGUSR1);
  CALL(rt_sigsuspend, &none, 8);

  pthread_t other;
  sem_init(&posted, 0, 0);
  pthread_create(&other, NULL, exit_directly, NULL);
  SHOW(exit, pthread_join(other, NULL));
  pthread_create(&other, NULL, post_later, NULL);
  sigprocmask(SIG_SETMASK, &none, NULL);
  handle(SIGALRM, SA_RESTART);
  struct itimerval often = {{0, 5000}, {0, 5000}}, off = {0};
  CALL(setitimer, ITIMER_REAL, &often, NULL);
  SHOW(futex, sem_wait(&posted));
  pthread_join(other, NULL);
  SHOW(gettid, other_tid != RAW(gettid) && RAW(gettid) == RAW(getpid));
  int word = 1;
  CALL(futex, &word, FUTEX_WAIT, 1, (&(struct timespec){9999, 0}));
  CALL(nanosleep, (&(struct timespec){9999, 0}), NULL);
#ifdef SYS_pause
  CALL(pause);
#endif
  CALL(getitimer, ITIMER_REAL, &often);
  SHOW(getitimer, often.it_interval.tv_usec);
  CALL(setitimer, ITIMER_REAL, &off, NULL);
  CALL(futex, &word, FUTEX_WAIT, 2, NULL);
  CALL(futex, &word, FUTEX_WAIT, 1, MILLIS(2));
  CALL(futex, &word, FUTEX_WAKE, 1);
}

static void *wait_for_post(void *unused) {
  sem_wait(&posted);
  return unused;
}

static void processes(void) {
  int ends[2], code;
  pid_t own = 0, parent = getpid();
  handle(SIGCHLD, SA_RESTART);
  SHOW(clone, pipe(ends));
  pid_t child = fork();
  if (child == 0) {
    own = getpid();
    SHOW(getppid, RAW(getppid) == parent);
    CALL(setpgid, 0, 0);
    SHOW(getpgid, RAW(getpgid, 0) == own);
    SHOW(set_tid_address, RAW(set_tid_address, &code) > 0);
    RAW(exit_group, write(ends[1], &own, sizeof own));
  }
  SHOW(getpid, read(ends[0], &own, sizeof own) > 0 && own == child);
  siginfo_t info;
  CALL(waitid, P_PID, own, &info, WEXITED | WNOWAIT, NULL);
  SHOW(waitid, info.si_pid == child);
  SHOW(wait4, RAW(wait4, own, &code, 0, NULL) == child);
  SHOW(exit_group, code);
  SHOW(clone, received == SIGCHLD && sender == child);
  CALL(wait4, own, &code, 0, NULL);
  CALL(execve, "missing", NULL, NULL);
  if ((child = vfork()) == 0) {
    execl("/bin/sh", "sh", "-c", "exit 3", NULL);
    _exit(1);
  }
  SHOW(vfork, waitpid(-1, &code, 0) == child);
  SHOW(execve, code);
#ifdef SYS_fork
  if ((child = RAW(fork)) == 0) _exit(0);
  SHOW(fork, wait(NULL) == child);
#endif
  pthread_t other;
  pthread_create(&other, NULL, wait_for_post, NULL);
  SHOW(openat, pthread_setname_np(other, "other"));
  sem_post(&posted);
  pthread_join(other, NULL);
}

static void settings(void) {
  struct rlimit limit;
  struct sched_param priority;
  cpu_set_t cores = {0};
  unsigned long vector[128] = {0};
  CALL(prlimit64, getpid(), RLIMIT_NOFILE, NULL, &limit);
  limit.rlim_cur = 77;
  CALL(setrlimit, RLIMIT_NOFILE, &limit);
  SHOW(prlimit64, sysconf(_SC_OPEN_MAX));
  SHOW(getpriority, RAW(getpriority, PRIO_PROCESS, getpid()) > 0);
  CALL(setpriority, PRIO_PROCESS, 0, 19);
  CALL(sched_getparam, getpid(), &priority);
  CALL(sched_setparam, 0, &priority);
  CALL(sched_setscheduler, 0, RAW(sched_getscheduler, 0), &priority);
  SHOW(sched_getscheduler, RAW(sched_getscheduler, getpid()) >= 0);
  SHOW(sched_getaffinity, RAW(sched_getaffinity, 0, sizeof cores, &cores) > 0 && CPU_COUNT(&cores));
  CALL(sched_setaffinity, 0, sizeof cores, &cores);
  CALL(sched_yield);
  CALL(getcpu, bytes, NULL, NULL);
  SHOW(getsid, RAW(getsid, 0) >= 0);
  CALL(getrandom, bytes, 16, 0);
  CALL(prctl, PR_SET_NAME, "calls");
  syscall(SYS_prctl, 0x41555856 /* PR_GET_AUXV */, vector, sizeof vector, 0, 0);
  for (int i = 0; vector[i]; i += 2) {
    if (vector[i] == AT_SYSINFO_EHDR) SHOW(prctl, vector[i + 1] == getauxval(AT_SYSINFO_EHDR));
  }
  SHOW(unknown, syscall(999));
}

int main(int count, char **arguments) {
  if (count < 2 || chdir(arguments[1]) != 0) return 1;
  streams();
  contents();
  names(arguments[1]);
  clocks();
  signals_and_threads();
  processes();
  settings();
  SHOW(end, 0);
}
