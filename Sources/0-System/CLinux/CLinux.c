#define _GNU_SOURCE
#include "include/CLinux.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

int32_t carillon_read_end(int32_t report, struct carillon_end *end) {
  ssize_t count;
  do {
    count = read(report, end, sizeof *end);
  } while (count < 0 && errno == EINTR);
  if (count == (ssize_t)sizeof *end) return 1;
  return count < 0 && errno == EAGAIN ? 0 : -1;
}

pid_t carillon_reap(void) {
  pid_t pid;
  do {
    pid = waitpid(-1, NULL, WNOHANG);
  } while (pid < 0 && errno == EINTR);
  return pid > 0 ? pid : 0;
}

int32_t carillon_become_supervisor(void) {
  if (prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) return errno;
  // Disable core dumps, because secrets pass through the supervisor's memory.
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  // The supervisor exits when its worker closes the pipe, not on a signal.
  signal(SIGINT, SIG_IGN);
  signal(SIGTERM, SIG_IGN);
  signal(SIGHUP, SIG_IGN);
  signal(SIGQUIT, SIG_IGN);
  signal(SIGPIPE, SIG_IGN);
  return 0;
}

int32_t carillon_signal_descriptor(void) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  // The descriptor reports blocked signals even if they are ignored.
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGHUP);
  sigaddset(&signals, SIGQUIT);
  if (sigprocmask(SIG_BLOCK, &signals, NULL) != 0) return -1;
  return signalfd(-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK);
}

int32_t carillon_read_signals(int32_t descriptor) {
  struct signalfd_siginfo signal;
  int32_t asked = 0;
  while (read(descriptor, &signal, sizeof signal) == sizeof signal) {
    if (signal.ssi_signo != SIGCHLD) asked = 1;
  }
  return asked;
}

int32_t carillon_timer_descriptor(void) {
  return timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC | TFD_NONBLOCK);
}

int32_t carillon_timer_set(int32_t descriptor, uint64_t nanoseconds) {
  struct itimerspec when;
  memset(&when, 0, sizeof when);
  when.it_value.tv_sec = (time_t)(nanoseconds / 1000000000u);
  when.it_value.tv_nsec = (long)(nanoseconds % 1000000000u);
  return timerfd_settime(descriptor, TFD_TIMER_ABSTIME, &when, NULL);
}

uint64_t carillon_boottime(void) {
  struct timespec now;
  clock_gettime(CLOCK_BOOTTIME, &now);
  return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

int32_t carillon_pipe(int32_t ends[2]) {
  int both[2];
  if (pipe2(both, O_CLOEXEC) != 0) return -1;
  ends[0] = both[0];
  ends[1] = both[1];
  return 0;
}

int32_t carillon_set_nonblocking(int32_t descriptor) {
  return ioctl(descriptor, FIONBIO, &(int){1});
}

bool carillon_exchange(uint64_t *slot, uint64_t expected, uint64_t desired) {
  return __atomic_compare_exchange_n(slot, &expected, desired, false, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST);
}

void carillon_forbid_dumps(void) { prctl(PR_SET_DUMPABLE, 0, 0, 0, 0); }

void carillon_name_thread(const char *name) { prctl(PR_SET_NAME, name); }

void carillon_ignore_broken_pipes(void) { signal(SIGPIPE, SIG_IGN); }

uint64_t carillon_hard_limit(int32_t resource) {
  struct rlimit limit;
  return getrlimit((__rlimit_resource_t)resource, &limit) == 0 ? limit.rlim_max : UINT64_MAX;
}

uint64_t carillon_raise_open_files(void) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return 1024;
  rlim_t before = limit.rlim_cur;
  limit.rlim_cur = limit.rlim_max;
  return setrlimit(RLIMIT_NOFILE, &limit) == 0 ? limit.rlim_cur : before;
}

int32_t carillon_unmount(const char *path) {
  return umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0 ? 0 : errno;
}

int32_t carillon_open_directory(int32_t parent, const char *name) {
  struct stat status;
  int found = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (found >= 0 && fstat(found, &status) == 0 && (status.st_mode & S_IRWXU) == S_IRWXU) return found;
  if (found < 0) found = openat(parent, name, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (found < 0) return -1;
  if (fstat(found, &status) == 0 && (status.st_mode & S_IRWXU) != S_IRWXU) {
    // `fchmod` rejects an O_PATH descriptor, and `chmod` on the name could follow a symbolic link.
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", found);
    chmod(path, S_IRWXU);
  }
  int opened = openat(found, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  int saved = errno;
  close(found);
  errno = saved;
  return opened;
}

int32_t carillon_memory_file(void) { return memfd_create("carillon-payload", MFD_CLOEXEC); }

void carillon_begin_sync(int32_t descriptor, int64_t offset, int64_t count) {
  (void)sync_file_range(descriptor, offset, count, SYNC_FILE_RANGE_WRITE);
}
