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

static size_t command_line_size;

// The C library passes the arguments of `main` to constructors.
__attribute__((constructor)) static void measure_command_line(int count, char **arguments) {
  for (int i = 0; i < count; i++) command_line_size += strlen(arguments[i]) + 1;
}

void carillon_set_title(const char *name, const char *title) {
  prctl(PR_SET_NAME, name);
  if (command_line_size <= strlen(title)) return;
  memset(program_invocation_name, 0, command_line_size);
  memcpy(program_invocation_name, title, strlen(title));
}
