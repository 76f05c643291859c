// A node for unique-ids that handles each request in its own thread. Its first argument selects
// something to do before each reply; see act(). It exits with status 9 if a check fails.
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define CHECK(condition) ((condition) ? (void)0 : (fprintf(stderr, "line %d: %m\n", __LINE__), _exit(9)))

static const char *mode = "", *directory;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static long counter;

static int is(const char *name) { return strcmp(mode, name) == 0; }

static long millis(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

// Reads the processor's timestamp counter. On arm64, Linux can trap that from version 6.12 on.
static long ticks(void) {
#ifdef __aarch64__
  long count = 0;
  int mode;
  if (prctl(PR_GET_TSC, &mode) == 0) __asm__ volatile("mrs %0, cntvct_el0" : "=r"(count));
  return count;
#else
  return __builtin_ia32_rdtsc();
#endif
}

static void *set_later(void *flag) {
  usleep(5000);
  *(atomic_int *)flag = 1;
  return NULL;
}

static void spin(void) {
  atomic_int flag = 0;
  pthread_t other;
  pthread_create(&other, NULL, set_later, &flag);
  while (!atomic_fetch_or(&flag, 0)) { // on some arm64 processors, a loop of ldxr and stxr
  }
  pthread_join(other, NULL);
}

// Counts in memory, as an interpreter does, so that all iterations of a round have identical registers.
static void count_in_memory(void) {
#ifdef __x86_64__
  long start = millis();
  for (int round = 0; round < 1000; round++) {
    int left = 200000;
    __asm__ volatile("1: decl %0; jnz 1b" : "+m"(left) : "r"(round) : "cc");
  }
  CHECK(millis() - start < 2);
#endif
}

static void await_timer(void) {
  long start = millis();
  unsigned long long count;
  int timer = timerfd_create(CLOCK_MONOTONIC, 0), epoll = epoll_create1(0);
  struct epoll_event event = {.events = EPOLLIN | EPOLLET};
  CHECK(timerfd_settime(timer, 0, &(struct itimerspec){{0, 100000000}, {0, 100000000}}, NULL) == 0);
  CHECK(poll(&(struct pollfd){timer, POLLIN}, 1, 0) == 0);
  CHECK(read(timer, &count, 8) == 8 && count >= 1 && millis() - start >= 100);
  CHECK(epoll_ctl(epoll, EPOLL_CTL_ADD, timer, &event) == 0 && epoll_wait(epoll, &event, 1, -1) == 1);
  CHECK(read(timer, &count, 8) == 8 && millis() - start >= 200);
  close(epoll);
  close(timer);
}

static void on_alarm(int signal) { (void)signal; }

static void await_alarm(void) {
  long start = millis();
  int ends[2];
  char byte;
  sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_alarm}, NULL);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 0}, {0, 50000}}, NULL);
  CHECK(sleep(100) > 0 && millis() - start >= 50);
  CHECK(pipe(ends) == 0 && alarm(1) == 0 && read(ends[0], &byte, 1) == -1 && errno == EINTR);
  CHECK(millis() - start >= 1050);
  timer_t timer;
  CHECK(timer_create(CLOCK_MONOTONIC, NULL, &timer) == 0);
  CHECK(timer_settime(timer, 0, &(struct itimerspec){{0, 0}, {1, 0}}, NULL) == 0 && pause() == -1);
  CHECK(millis() - start >= 2050 && millis() - start < 2500);
}

// A child posts a shared semaphore and then writes to a pipe, while select counts down its timeout.
static void wait_for_child(void) {
  sem_t *posted = mmap(NULL, sizeof(sem_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  int ends[2], status;
  CHECK(sem_init(posted, 1, 0) == 0 && pipe(ends) == 0);
  pid_t child = fork();
  if (child == 0) {
    CHECK(setsid() > 0 && usleep(10000) == 0 && sem_post(posted) == 0);
    CHECK(usleep(300000) == 0 && write(ends[1], "x", 1) == 1 && pause() == 0);
  }
  fd_set ready;
  struct timeval timeout = {1, 0};
  FD_ZERO(&ready);
  FD_SET(ends[0], &ready);
  CHECK(sem_wait(posted) == 0 && select(ends[0] + 1, &ready, NULL, NULL, &timeout) == 1);
  CHECK(timeout.tv_sec == 0 && timeout.tv_usec > 600000 && timeout.tv_usec <= 701000);
  CHECK(killpg(child, SIGTERM) == 0 && waitpid(child, &status, 0) == child && WTERMSIG(status) == SIGTERM);
}

// Fills a non-blocking STDERR, and waits until it has room again.
static void log_without_blocking(void) {
  fcntl(2, F_SETFL, O_NONBLOCK);
  while (write(2, "a line of the log\n", 18) > 0) {
  }
  CHECK(poll(&(struct pollfd){2, POLLOUT}, 1, 60000) == 1);
}

// More than a pipe holds goes to a child process, whose exit status reports how much it has read.
static void pipe_to_child(void) {
  static char bytes[300000];
  int ends[2], status;
  CHECK(pipe(ends) == 0);
  pid_t child = fork();
  if (child == 0) {
    long total = 0;
    close(ends[1]);
    for (long count; (count = read(ends[0], bytes, sizeof bytes)) > 0;) total += count;
    _exit(total / 10000);
  }
  CHECK(write(ends[1], bytes, sizeof bytes) == sizeof bytes && close(ends[1]) == 0);
  CHECK(waitpid(child, &status, 0) == child && WEXITSTATUS(status) == 30);
}

static int holds(const char *path, const char *expected) {
  char content[99] = "";
  int fd = open(path, O_RDONLY);
  return fd >= 0 && read(fd, content, sizeof content - 1) >= 0 && close(fd) == 0 && !strcmp(content, expected);
}

static int append(const char *path, const char *content) {
  int fd = open(path, O_WRONLY | O_APPEND | O_CREAT, 0644);
  return fd >= 0 && write(fd, content, strlen(content)) > 0 && close(fd) == 0;
}

static int lists(const char *path, const char *expected) {
  char names[999] = "";
  DIR *entries = opendir(path);
  for (struct dirent *entry; (entry = readdir(entries));) {
    if (entry->d_name[0] != '.') strcat(strcat(names, entry->d_name), " ");
  }
  return closedir(entries) == 0 && !strcmp(names, expected);
}

// The directory holds the files a, b and sub/c with their names as content, and a link to a.
static void change_files(void) {
  char path[999];
  CHECK(lists(".", "") && append("own", "1") && holds("own", "1") && holds("../maelstrom-node/own", "1"));
  CHECK(chdir(directory) == 0 && lists(".", "a b link sub "));
  CHECK(append("link", "+") && holds("a", "a+") && chmod("b", 0600) == 0);
  CHECK(unlink("b") == 0 && access("b", F_OK) == -1 && open("a", O_CREAT | O_EXCL, 0) == -1);
  CHECK(rmdir("sub") == -1 && errno == ENOTEMPTY && rename("sub", "moved") == 0 && holds("moved/c", "c"));
  CHECK(mkdir("sub", 0755) == 0 && lists("sub", "") && lists(".", "a link moved sub "));
  sprintf(path, "%s/b", directory);
  CHECK(symlink(path, "new") == 0 && append("new", "!") && holds("b", "!") && truncate("a", 0) == 0);
  CHECK(chdir("moved") == 0 && getcwd(path, sizeof path) && !strncmp(path, directory, strlen(directory)));
  int fd = openat(open("..", O_RDONLY), "a", O_RDONLY);
  sprintf(path, "/proc/self/fd/%d", fd);
  CHECK(append(path, "x") && holds("../link", "x") && append("/dev/stderr", "done\n"));
}

// Counts in a file, so that IDs stay unique after a restart only if the file is synced.
static long next_on_disk(int syncs) {
  pthread_mutex_lock(&lock);
  int fd = open("counter", O_WRONLY | O_APPEND | O_CREAT, 0644);
  long id = write(fd, "x", 1) == 1 && (!syncs || fsync(fd) == 0) ? lseek(fd, 0, SEEK_CUR) : -1;
  close(fd);
  pthread_mutex_unlock(&lock);
  return id;
}

static long act(void) {
  long id = 0;
  if (is("synced") || is("unsynced")) return next_on_disk(is("synced"));
  if (is("random")) return getrandom(&id, 6, 0) == 6 ? id ^ time(NULL) ^ ticks() : -1;
  if (is("spin")) spin();
  if (is("timerfd")) await_timer();
  if (is("nonblocking")) log_without_blocking();
  if (is("chatty")) for (int i = 0; i < 3000; i++) fprintf(stderr, "%50d\n", i);
  if (is("real")) {
    struct stat file;
    CHECK(append("stamp", "x") && stat("stamp", &file) == 0);
    return file.st_mtim.tv_nsec * 1000 + counter++;
  }
  pthread_mutex_lock(&lock);
  id = counter;
  if (is("split")) {
    pthread_mutex_unlock(&lock);
    pthread_mutex_lock(&lock);
  }
  counter = id + 1;
  pthread_mutex_unlock(&lock);
  return id;
}

static void field(const char *line, const char *key, char *value) {
  sscanf(strstr(line, key) + strlen(key), "%*[\": ]%31[^\",}]", value);
}

static void *handle(void *line) {
  char src[32], dest[32], id[32], body[99] = "\"type\":\"init_ok\"";
  field(line, "\"src", src);
  field(line, "\"dest", dest);
  field(line, "\"msg_id", id);
  if (!strstr(line, "\"init\"")) {
    long number = act();
    sprintf(body, number < 0 ? "\"type\":\"error\",\"code\":11" : "\"type\":\"generate_ok\",\"id\":\"%s-%ld\"", dest, number);
  }
  printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{%s,\"in_reply_to\":%s}}\n", dest, src, body, id);
  fflush(stdout);
  free(line);
  return NULL;
}

int main(int count, char **arguments) {
  mode = count > 1 ? arguments[1] : "";
  directory = count > 2 ? arguments[2] : "";
  if (is("countdown")) count_in_memory();
  if (is("alarm")) await_alarm();
  if (is("fork")) pipe_to_child();
  if (is("child")) wait_for_child();
  while (is("endless")) fprintf(stderr, "%999d\n", 0);
  if (is("files")) change_files();
  if (is("abort")) abort();
  if (is("kill")) CHECK(kill(atoi(directory), SIGKILL) == -1 && errno == ESRCH);
  if (is("listen")) {
    struct sockaddr_in address = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
    CHECK(bind(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&address, sizeof address) == 0);
  }
  for (char line[999]; fgets(line, sizeof line, stdin);) {
    pthread_t thread;
    pthread_create(&thread, NULL, handle, strdup(line));
    pthread_detach(thread);
  }
}
