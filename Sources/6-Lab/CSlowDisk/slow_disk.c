#define _GNU_SOURCE
// The fortified headers would define pread themselves.
#undef _FORTIFY_SOURCE
#include "include/CSlowDisk.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// The number of syncs that this process has made under "error at".
static _Atomic int64_t syncs;

enum { SETTING_SIZE = 64 };

// Reads the settings file. Returns 0 if it is missing or empty.
static int read_setting(char text[SETTING_SIZE]) {
  const char *path = getenv("CARILLON_SLOW_DISK");
  if (path == NULL) return 0;
  int descriptor = open(path, O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return 0;
  ssize_t count = read(descriptor, text, SETTING_SIZE - 1);
  close(descriptor);
  if (count <= 0) return 0;
  text[count] = 0;
  return 1;
}

int64_t carillon_slow_disk_setting(void) {
  char text[SETTING_SIZE];
  if (!read_setting(text)) return 0;
  if (strncmp(text, "error once", 10) == 0) return -2;
  if (strncmp(text, "error at ", 9) == 0) return ++syncs == strtoll(text + 9, NULL, 10) ? -1 : 0;
  if (strncmp(text, "error", 5) == 0) return -1;
  if (strncmp(text, "delay ", 6) != 0) return 0;
  char *rest = NULL;
  int64_t min = strtoll(text + 6, &rest, 10), max = strtoll(rest, NULL, 10);
  uint64_t random = 0;
  if (max <= min || getrandom(&random, sizeof random, 0) < 0) return min;
  return min + (int64_t)(random % (uint64_t)(max - min));
}

// Records a delayed, hung or failed call by adding one byte to the ".struck" file.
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

// Whether the setting makes a call on `name` hang. A name that is NULL or relative is judged by the
// path of `descriptor`. `state_setting` is the setting that affects this call in the state store.
static int hangs(const char *state_setting, int descriptor, const char *name) {
  const char *data = getenv("CARILLON_SLOW_DISK_DATA");
  char text[SETTING_SIZE];
  if (data == NULL || !read_setting(text)) return 0;
  int is_all = strcmp(text, "hang all") == 0;
  if (!is_all && strcmp(text, state_setting) != 0) return 0;
  char path[4096] = "", resolved[4096];
  if (name == NULL || name[0] != '/') {
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    if (readlink(link, path, sizeof path - 1) < 0) return 0;
    name = path;
  }
  if (strncmp(name, data, strlen(data)) != 0) data = realpath(data, resolved);
  if (data == NULL || strncmp(name, data, strlen(data)) != 0) return 0;
  return is_all || strncmp(name + strlen(data), "/state", 6) == 0;
}

static void wait_while_hung(const char *state_setting, int descriptor, const char *name) {
  int saved = errno;
  if (hangs(state_setting, descriptor, name)) {
    record_fault();
    while (hangs(state_setting, descriptor, name)) usleep(50000);
  }
  errno = saved;
}

static const char READS[] = "hang state-reads", WRITES[] = "hang state-writes";

// These four functions avoid dlsym, which is not safe between fork and execve.
ssize_t pread64(int descriptor, void *buffer, size_t count, off64_t offset) {
  wait_while_hung(READS, descriptor, NULL);
  return syscall(SYS_pread64, descriptor, buffer, count, offset);
}

ssize_t pread(int descriptor, void *buffer, size_t count, off_t offset) {
  return pread64(descriptor, buffer, count, offset);
}

int mkdirat(int descriptor, const char *name, mode_t mode) {
  wait_while_hung(WRITES, descriptor, name);
  return (int)syscall(SYS_mkdirat, descriptor, name, mode);
}

int mkdir(const char *name, mode_t mode) { return mkdirat(AT_FDCWD, name, mode); }

typedef int (*sync_call)(int);

static sync_call real(const char *name) {
  // ISO C has no cast from the object pointer of dlsym to a function pointer.
  sync_call call = NULL;
  *(void **)&call = dlsym(RTLD_NEXT, name);
  return call;
}

int fsync(int descriptor) {
  wait_while_hung(WRITES, descriptor, NULL);
  sync_call call = real("fsync");
  if (call == NULL || apply_setting() != 0) return -1;
  return call(descriptor);
}

int fdatasync(int descriptor) {
  wait_while_hung(WRITES, descriptor, NULL);
  sync_call call = real("fdatasync");
  if (call == NULL || apply_setting() != 0) return -1;
  return call(descriptor);
}
