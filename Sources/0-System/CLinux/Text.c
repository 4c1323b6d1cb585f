// Formats and writes short texts without stdio, which is not safe after a fork.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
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
