// Usage: deny CALL[,CALL...] PROGRAM [ARGUMENT...]
// Runs a program for which some system calls fail with EPERM, as under a container's profile.
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define MATCH(call) if (!strcmp(name, #call)) return SYS_##call

static unsigned number_of(const char *name) {
  MATCH(landlock_create_ruleset);
  MATCH(memfd_create);
  MATCH(personality);
  MATCH(pidfd_getfd);
  MATCH(pidfd_open);
  MATCH(ptrace);
  MATCH(sched_setaffinity);
  MATCH(seccomp);
  return 9999;
}

int main(int count, char **arguments) {
  struct sock_filter code[64] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0)};
  unsigned short length = 1;
  for (char *name = strtok(arguments[1], ","); name && length < 60; name = strtok(NULL, ",")) {
    code[length++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, number_of(name), 0, 1);
    code[length++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM);
  }
  code[length++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  if (count > 2 && !prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
      && !prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){length, code})) {
    execvp(arguments[2], arguments + 2);
  }
  return 99;
}
