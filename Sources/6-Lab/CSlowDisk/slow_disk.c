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

// The number of syncs that this process has made under "error at".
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

// Records a delayed or failed sync by adding one byte to the ".struck" file.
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

// Whether this sync is the one that fails under "error once". The first caller claims the failure by
// renaming the settings file.
static int is_first(void) {
  const char *path = getenv("CARILLON_SLOW_DISK");
  char name[4096];
  if (path == NULL || snprintf(name, sizeof name, "%s.taken", path) >= (int)sizeof name) return 0;
  return rename(path, name) == 0;
}

// Delays this sync or makes it fail. Returns 0 if the sync may proceed; otherwise sets errno.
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
    struct timespec delay = {setting / 1000000, setting % 1000000 * 1000};
    while (nanosleep(&delay, &delay) != 0 && errno == EINTR) {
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
