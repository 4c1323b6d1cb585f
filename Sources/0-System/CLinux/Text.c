// Formats and writes short texts without stdio, which is not safe after a fork.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

char *carillon_append_number(char *end, uint32_t number) {
  if (number >= 10) end = carillon_append_number(end, number / 10);
  *end = (char)('0' + number % 10);
  return end + 1;
}

int carillon_write_text(const char *path, const char *text) {
  int descriptor = open(path, O_WRONLY | O_CLOEXEC);
  if (descriptor < 0) return -1;
  ssize_t written = write(descriptor, text, strlen(text));
  int saved = errno;
  close(descriptor);
  errno = saved;
  return written < 0 ? -1 : 0;
}

static size_t title_capacity;

// The C library passes the arguments of `main` to constructors. The variables follow them in memory.
__attribute__((constructor)) static void measure_title(int count, char **arguments, char **variables) {
  for (int i = 0; i < count; i++) title_capacity += strlen(arguments[i]) + 1;
  for (; *variables && *variables == program_invocation_name + title_capacity; variables++) {
    title_capacity += strlen(*variables) + 1;
  }
}

bool carillon_set_title(const char *name, const char *const *words) {
  prctl(PR_SET_NAME, name);
  size_t size = 0;
  for (int i = 0; words[i]; i++) size += strlen(words[i]) + 1;
  if (size > title_capacity) return false;
  char *end = memset(program_invocation_name, 0, title_capacity);
  // The kernel follows a title into the variables only if it has no zero byte.
  for (int i = 0; words[i]; i++) end = stpcpy(i > 0 ? stpcpy(end, " ") : end, words[i]);
  return true;
}
