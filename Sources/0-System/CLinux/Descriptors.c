#define _GNU_SOURCE
#include "AfterFork.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

int carillon_close_from(int first) {
  if (syscall(SYS_close_range, (unsigned)first, ~0U, 0U) == 0) return 0;
  // close_range needs Linux 5.9, and an older seccomp filter blocks it on any kernel. Closing one
  // descriptor first makes it possible to open the list even at the open file limit.
  close(first);
  int list = open("/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (list < 0) return -1;
  _Alignas(struct dirent64) char entries[4096];
  long count;
  while ((count = syscall(SYS_getdents64, list, entries, sizeof entries)) > 0) {
    for (long offset = 0; offset < count;) {
      const struct dirent64 *entry = (const struct dirent64 *)(entries + offset);
      offset += entry->d_reclen;
      if (entry->d_name[0] == '.') continue;
      int descriptor = 0;
      for (const char *digit = entry->d_name; *digit; digit++) {
        descriptor = descriptor * 10 + (*digit - '0');
      }
      if (descriptor >= first && descriptor != list) close(descriptor);
    }
  }
  close(list);
  return count < 0 ? -1 : 0;
}
