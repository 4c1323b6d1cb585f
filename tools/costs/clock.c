// Preloaded into a node, so that its time passes only when tools/cost says so. By the real clock, a node
// under callgrind would see a light load and silent peers, and do other work than at full speed.
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

// Nanoseconds since the boot, and the wall clock's time at the boot.
static const volatile int64_t *shared;

enum { max_files = 256, max_short_wait_ns = 400000, max_short_waits = 16 };
static volatile sig_atomic_t is_timer[max_files];
static __thread int is_loop, short_waits;
static __thread int64_t waited, waited_at;

// SIGURG says that the clock has moved. Each event loop then looks for tasks that are due.
static void fire_timers(int number) {
  (void)number;
  struct itimerspec at_once = {.it_value.tv_nsec = 1};
  for (int file = 0; file < max_files; file++)
    if (is_timer[file]) syscall(SYS_timerfd_settime, file, 0, &at_once, NULL);
}

// Event loops set relative times, unlike Dispatch. Short waits, with which a loop yields to its sockets,
// pass by themselves.
int timerfd_settime(int file, int flags, const struct itimerspec *wanted, struct itimerspec *old) {
  if (flags & TFD_TIMER_ABSTIME) return (int)syscall(SYS_timerfd_settime, file, flags, wanted, old);
  struct itimerspec rarely = {.it_value.tv_sec = 1};
  is_loop = 1;
  if (file >= 0 && file < max_files) is_timer[file] = 1;
  if (waited_at != shared[0]) {
    waited_at = shared[0];
    short_waits = 0;
  }
  int is_short = wanted->it_value.tv_sec == 0 && wanted->it_value.tv_nsec <= max_short_wait_ns &&
                 short_waits++ < max_short_waits;
  if (is_short) waited += wanted->it_value.tv_nsec;
  return (int)syscall(SYS_timerfd_settime, file, flags, is_short ? wanted : &rarely, old);
}

__attribute__((constructor)) static void map_clock(void) {
  const char *path = getenv("COST_CLOCK");
  int file = path ? open(path, O_RDONLY) : -1;
  shared = mmap(NULL, 2 * sizeof *shared, PROT_READ, MAP_SHARED, file, 0);
  if (shared == MAP_FAILED) {
    perror("COST_CLOCK names no readable file");
    exit(69);
  }
  close(file);
  signal(SIGURG, fire_timers);
}

// Other threads keep the real CLOCK_MONOTONIC: they give the kernel the ends of their waits by it.
int clock_gettime(clockid_t clock, struct timespec *time) {
  int64_t now;
  if (shared && clock == CLOCK_BOOTTIME) now = shared[0];
  else if (shared && clock == CLOCK_REALTIME) now = shared[0] + shared[1];
  else if (is_loop && clock == CLOCK_MONOTONIC) now = shared[0] + waited;
  else return (int)syscall(SYS_clock_gettime, clock, time);
  *time = (struct timespec){now / 1000000000, now % 1000000000};
  return 0;
}
