// A fake clock that is preloaded into a node, and that only tools/cost advances. With the real clock, a
// node slowed down by callgrind would see a light load and unresponsive peers, so it would not do the same
// work as at full speed.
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

// Two values in nanoseconds, shared with tools/cost: the time since boot, and the wall-clock time at boot.
static const volatile int64_t *shared;

enum { max_files = 256, max_short_wait_ns = 400000, max_short_waits = 16 };
static volatile sig_atomic_t is_timer[max_files];
static __thread int is_loop, short_waits;
static __thread int64_t waited, waited_at;

// Handles SIGURG, which signals that the clock has advanced. Wakes each event loop to run its due tasks.
static void fire_timers(int number) {
  (void)number;
  struct itimerspec at_once = {.it_value.tv_nsec = 1};
  for (int file = 0; file < max_files; file++)
    if (is_timer[file]) syscall(SYS_timerfd_settime, file, 0, &at_once, NULL);
}

// Intercepts the timers of event loops, which use relative times, unlike Dispatch. A loop uses short waits
// to yield to its sockets, so those expire without waiting for tools/cost to advance the clock.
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
    perror("cannot read the file in COST_CLOCK");
    exit(69);
  }
  close(file);
  signal(SIGURG, fire_timers);
}

// Threads other than event loops keep the real CLOCK_MONOTONIC, because they use it to compute the
// deadlines that they pass to the kernel.
int clock_gettime(clockid_t clock, struct timespec *time) {
  int64_t now;
  if (shared && clock == CLOCK_BOOTTIME) now = shared[0];
  else if (shared && clock == CLOCK_REALTIME) now = shared[0] + shared[1];
  else if (is_loop && clock == CLOCK_MONOTONIC) now = shared[0] + waited;
  else return (int)syscall(SYS_clock_gettime, clock, time);
  *time = (struct timespec){now / 1000000000, now % 1000000000};
  return 0;
}

// Valgrind 3.19 writes to the mask, and crashes because the shared libdispatch keeps it in read-only memory.
int sigsuspend(const sigset_t *mask) {
  sigset_t copy = *mask;
  return (int)syscall(SYS_rt_sigsuspend, &copy, _NSIG / 8);
}
