#define _GNU_SOURCE
#include "include/CSlowDisk.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

// The syncs of this process under "error at".
static _Atomic int64_t syncs;

int64_t carillon_slow_disk_setting(void) {
  const char *path = getenv("CARILLON_SLOW_DISK");
  if (path == NULL) return 0;
  int descriptor = open(path, O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return 0;
  char text[64];
  ssize_t count = read(descriptor, text, sizeof text - 1);
  close(descriptor);
  if (count <= 0) return 0;
  text[count] = 0;
  if (strncmp(text, "error once", 10) == 0) return -2;
  if (strncmp(text, "error at ", 9) == 0) return ++syncs == strtoll(text + 9, NULL, 10) ? -1 : 0;
  if (strncmp(text, "error", 5) == 0) return -1;
  if (strncmp(text, "delay ", 6) == 0) return strtoll(text + 6, NULL, 10);
  return 0;
}

// Records a delayed or failed sync: adds one byte to the file beside the setting.
static void record_fault(void) {
  const char *path = getenv("CARILLON_SLOW_DISK");
  char name[4096];
  if (path == NULL || snprintf(name, sizeof name, "%s.struck", path) >= (int)sizeof name) return;
  int descriptor = open(name, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0644);
  if (descriptor < 0) return;
  ssize_t written = write(descriptor, "x", 1);
  (void)written;
  close(descriptor);
}

// Whether this sync is the one that fails under "error once": the first caller renames the setting.
static int is_first(void) {
  const char *path = getenv("CARILLON_SLOW_DISK");
  char name[4096];
  if (path == NULL || snprintf(name, sizeof name, "%s.taken", path) >= (int)sizeof name) return 0;
  return rename(path, name) == 0;
}

// Delays this sync, or fails it. Returns 0 if it may be done; otherwise errno is set.
static int apply_setting(void) {
  int saved = errno;
  int64_t setting = carillon_slow_disk_setting();
  if (setting == -1 || (setting == -2 && is_first())) {
    record_fault();
    errno = EIO;
    return -1;
  }
  if (setting > 0) {
    record_fault();
    struct timespec span = {setting / 1000000, setting % 1000000 * 1000};
    while (nanosleep(&span, &span) != 0 && errno == EINTR) {
    }
  }
  errno = saved;
  return 0;
}

typedef int (*sync_call)(int);

static sync_call real(const char *name) {
  // ISO C has no cast from the object pointer of dlsym to a function pointer.
  sync_call call = NULL;
  *(void **)&call = dlsym(RTLD_NEXT, name);
  return call;
}

int fsync(int descriptor) {
  sync_call call = real("fsync");
  if (call == NULL || apply_setting() != 0) return -1;
  return call(descriptor);
}

int fdatasync(int descriptor) {
  sync_call call = real("fdatasync");
  if (call == NULL || apply_setting() != 0) return -1;
  return call(descriptor);
}
