// Tries to change something outside its node. Usage: outside ATTEMPT DIRECTORY PID
// The directory holds data/file, other/file, core and a link to other. The test owns the process.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOG(expression) fprintf(stderr, "%s = %ld\n", #expression, (long)(expression))

int main(int count, char **arguments) {
  if (count < 4 || chdir(arguments[2]) != 0) return 1;
  const char *attempt = arguments[1];
  int pid = atoi(arguments[3]);
  char other[999];
  snprintf(other, sizeof other, "%s/other", arguments[2]);

  if (!strcmp(attempt, "moved-directory") || !strcmp(attempt, "removed-directory")) {
    int data = open("data", O_RDONLY);
    LOG(attempt[0] == 'm' ? rename("data", "moved") : unlink("data/file") + rmdir("data"));
    LOG(symlink(other, "data"));
    LOG(write(openat(data, "file", O_WRONLY | O_TRUNC), "changed", 7));
    LOG(unlinkat(data, "file", 0));
    LOG(access("moved/file", F_OK));
    LOG(access("other/file", F_OK));
  } else if (!strcmp(attempt, "file-flags")) {
    int flags = 0, file = open("data/file", O_RDONLY);
    ioctl(file, FS_IOC_GETFLAGS, &flags);
    flags |= FS_NODUMP_FL;
    LOG(ioctl(file, FS_IOC_SETFLAGS, &flags));
  } else if (!strcmp(attempt, "trailing-slash")) {
    LOG(utimensat(AT_FDCWD, "link/", (struct timespec[]){{1, 0}, {1, 0}}, AT_SYMLINK_NOFOLLOW));
  } else if (!strcmp(attempt, "core-file")) {
    struct rlimit unlimited = {RLIM_INFINITY, RLIM_INFINITY}, actual;
    setrlimit(RLIMIT_CORE, &unlimited);
    LOG(getrlimit(RLIMIT_CORE, &actual) == 0 && actual.rlim_max > 1);
    fputs("done\n", stderr);
    abort();
  } else if (!strcmp(attempt, "limit")) {
    LOG(prlimit(pid, RLIMIT_NOFILE, &(struct rlimit){5, 5}, NULL));
  } else if (!strcmp(attempt, "io-signal")) {
    int ends[2];
    LOG(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
    LOG(fcntl(ends[0], F_SETOWN, pid));
    LOG(fcntl(ends[0], F_SETOWN_EX, &(struct f_owner_ex){F_OWNER_PID, pid}));
    LOG(ioctl(ends[0], SIOCSPGRP, &pid));
    LOG(fcntl(ends[0], F_SETFL, O_ASYNC) + write(ends[1], "x", 1));
  }
  fputs("done\n", stderr);
}
