/* A node for g-set, on its own. It stores each element in a file. With the argument "hasty" it does not
   wait until the disk has it: then a kill takes it along. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX = 100000, NAME = 16 };
static char self[NAME], has[MAX];

static const char *find(const char *json, const char *key) {
  char quoted[32];
  snprintf(quoted, sizeof quoted, "\"%s\":", key);
  const char *at = strstr(json, quoted);
  return at ? at + strlen(quoted) : "";
}

static void copy_text(const char *from, char *to) {
  int size = 0;
  for (from++; *from && *from != '"' && size < NAME - 1; from++) to[size++] = *from;
  to[size] = 0;
}

int main(int argc, char **argv) {
  static char line[1 << 16], values[8 * MAX];
  int element;
  FILE *file = fopen("/elements", "r+");
  if (!file) file = fopen("/elements", "w+");
  if (!file) return 1;
  long end = 0; /* of the last complete element: what follows it was torn by a kill */
  char last;
  while (fscanf(file, "%d%c", &element, &last) == 2 && last == ';') {
    has[element] = 1;
    end = ftell(file);
  }
  if (ftruncate(fileno(file), end)) return 1;
  fseek(file, end, SEEK_SET);
  while (fgets(line, sizeof line, stdin)) {
    char verb[NAME], client[NAME];
    copy_text(find(line, "type"), verb);
    copy_text(find(line, "src"), client);
    int size = 0;
    values[0] = 0;
    if (!strcmp(verb, "init")) copy_text(find(line, "node_id"), self);
    if (!strcmp(verb, "add")) {
      element = atoi(find(line, "element"));
      has[element] = 1;
      if (fprintf(file, "%d;", element) < 0 || fflush(file)) return 2;
      if (argc < 2 && fsync(fileno(file))) return 3;
    }
    if (!strcmp(verb, "read")) {
      size = sprintf(values, ",\"value\":[");
      for (int i = 0; i < MAX; i++) if (has[i]) size += sprintf(values + size, "%d,", i);
      if (values[size - 1] == ',') size--;
      strcpy(values + size, "]");
    }
    printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d%s}}\n",
           self, client, verb, atoi(find(line, "msg_id")), values);
    fflush(stdout);
  }
  return 0;
}
