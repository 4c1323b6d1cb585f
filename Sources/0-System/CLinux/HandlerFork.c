// Creates a keeper's handler. Where that is safe, the handler borrows the keeper's memory until execve, as
// with vfork, so that no address space is copied.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <fcntl.h>
#include <linux/sched.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// Set by a handler that shares the keeper's memory.
static volatile bool has_begun;

// The keeper is suspended until execve, so it cannot react to the supervisor's death. Until then, the
// kernel kills this process when the report pipe loses its reader. A read from the pipe would do the same,
// but the supervisor reads it only after the keeper has closed the progress pipe.
static void die_with_supervisor(void) {
  fcntl(CARILLON_REPORT, F_SETOWN, getpid());
  struct pollfd broken = {CARILLON_REPORT, 0, 0};
  if (poll(&broken, 1, 0) > 0) _exit(127);
}

// This function needs its own stack frame, because its caller's frame belongs to the keeper.
__attribute__((noinline)) static _Noreturn void run_handler(const carillon_spawn_t *spawn, pid_t keeper) {
  has_begun = true;
  die_with_supervisor();
  carillon_exec(spawn, keeper);
}

// The C library has no wrapper for clone3, and a child on its parent's stack must not return from
// syscall(2). Returns the child's pid or a negative number.
__attribute__((noinline)) static pid_t clone_handler(
    const struct clone_args *arguments, const carillon_spawn_t *spawn, pid_t keeper) {
#if defined(__x86_64__)
  long result = SYS_clone3;
  __asm__ volatile("syscall"
                   : "+a"(result)
                   : "D"(arguments), "S"(sizeof *arguments)
                   : "rcx", "r11", "memory");
#elif defined(__aarch64__)
  register long result __asm__("x0") = (long)arguments;
  register long size __asm__("x1") = sizeof *arguments;
  register long number __asm__("x8") = SYS_clone3;
  __asm__ volatile("svc 0" : "+r"(result) : "r"(size), "r"(number) : "memory");
#else
  long result = -1;
#endif
  if (result == 0) run_handler(spawn, keeper);
  return (pid_t)result;
}

// Creates the handler inside its cgroup v2 group, because moving a process takes a lock that delays every
// fork on the host. Returns a negative number if the kernel or a seccomp filter does not allow that.
static pid_t start_in_group(carillon_spawn_t spawn, pid_t keeper) {
  int group = open(spawn.unified_group, O_PATH | O_CLOEXEC);
  if (group < 0) return -1;
  spawn.unified_group = NULL;
  struct clone_args arguments = {
      .flags = CLONE_VM | CLONE_VFORK | CLONE_INTO_CGROUP, .exit_signal = SIGCHLD, .cgroup = group};
  pid_t handler = clone_handler(&arguments, &spawn, keeper);
  close(group);
  if (handler < 0 || has_begun) return handler;
  // Some kernels kill the new process if cgroup.kill was ever written in the keeper's own group.
  waitpid(handler, NULL, 0);
  return -1;
}

pid_t carillon_start_handler(const carillon_spawn_t *spawn) {
  pid_t keeper = getpid(), handler = -1;
  // Other processes of that user or namespace must never have a way to the keeper's memory.
  if (spawn->confinement.changes_user || spawn->confinement.user_namespace > 0) {
    if ((handler = carillon_clone(0)) == 0) carillon_exec(spawn, keeper);
    return handler;
  }
  // The keeper both sets and clears the flag for `die_with_supervisor`, because under an emulator vfork
  // may return early.
  if (fcntl(CARILLON_REPORT, F_SETSIG, SIGKILL) == 0) fcntl(CARILLON_REPORT, F_SETFL, O_ASYNC);
  // Planning must not count against the attempt's limits.
  if (spawn->unified_group && !spawn->plan) handler = start_in_group(*spawn, keeper);
  if (handler < 0 && (handler = vfork()) == 0) run_handler(spawn, keeper);
  fcntl(CARILLON_REPORT, F_SETFL, 0);
  return handler;
}
