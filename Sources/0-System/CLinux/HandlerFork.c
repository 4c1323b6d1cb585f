// Creates a keeper's handler. Where that is safe, the handler borrows the keeper's memory until execve, as
// with vfork, so that no address space is copied.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/sched.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// The keeper is suspended until execve, so it cannot react to the supervisor's death. Until then, the
// kernel kills this process when the report pipe loses its reader. A read from the pipe would do the same,
// but the supervisor reads it only after the keeper has closed the progress pipe.
static void die_with_supervisor(void) {
  fcntl(CARILLON_REPORT, F_SETOWN, getpid());
  struct pollfd broken = {CARILLON_REPORT, 0, 0};
  if (poll(&broken, 1, 0) > 0) _exit(127);
}

// Whether the handler needs its own copy of the keeper's memory. Other processes of its user or namespace
// must never have a way to that memory, and the parent of a plain command never calls execve.
static bool needs_own_memory(const carillon_spawn_t *spawn) {
  return spawn->confinement.changes_user || spawn->confinement.user_namespace > 0 || spawn->plain_command;
}

// This function needs its own stack frame, because its caller's frame may belong to the keeper.
// `begun` is a pipe on which to confirm that the process runs, or -1.
__attribute__((noinline)) static _Noreturn void run_handler(
    const carillon_spawn_t *spawn, pid_t keeper, int begun) {
  if (begun >= 0 && write(begun, "", 1) != 1) _exit(127);
  if (!needs_own_memory(spawn)) die_with_supervisor();
  carillon_exec(spawn, keeper);
}

// The C library has no wrapper for clone3, and a child on its parent's stack must not return from
// syscall(2). Returns the child's pid or a negative number.
__attribute__((noinline)) static pid_t clone_handler(
    const struct clone_args *arguments, const carillon_spawn_t *spawn, pid_t keeper, int begun) {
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
  if (result == 0) run_handler(spawn, keeper, begun);
  return (pid_t)result;
}

// Creates the handler inside its cgroup v2 group, because moving a process takes a lock that delays every
// fork on the host. Returns a negative number if the kernel or a seccomp filter does not allow that.
static pid_t start_in_group(carillon_spawn_t spawn, pid_t keeper) {
  int group = open(spawn.unified_group, O_PATH | O_CLOEXEC), begun[2];
  if (group < 0 || pipe2(begun, O_CLOEXEC) != 0) return -1;
  spawn.unified_group = NULL;
  struct clone_args arguments = {
      .flags = CLONE_INTO_CGROUP | (needs_own_memory(&spawn) ? 0 : CLONE_VM | CLONE_VFORK),
      .exit_signal = SIGCHLD, .cgroup = group};
  pid_t handler = clone_handler(&arguments, &spawn, keeper, begun[1]);
  close(group);
  close(begun[1]);
  ssize_t count;
  while ((count = read(begun[0], &(char){0}, 1)) < 0 && errno == EINTR) {
  }
  close(begun[0]);
  if (handler < 0 || count == 1) return handler;
  // Some kernels kill the new process if cgroup.kill was ever written in the keeper's own group.
  waitpid(handler, NULL, 0);
  return -1;
}

pid_t carillon_start_handler(const carillon_spawn_t *spawn) {
  pid_t keeper = getpid(), handler = -1;
  bool borrows = !needs_own_memory(spawn);
  // The keeper both sets and clears the flag for `die_with_supervisor`, because under an emulator vfork
  // may return early.
  if (borrows && fcntl(CARILLON_REPORT, F_SETSIG, SIGKILL) == 0) fcntl(CARILLON_REPORT, F_SETFL, O_ASYNC);
  // Planning must not count against the attempt's limits.
  if (spawn->unified_group && !spawn->plan) handler = start_in_group(*spawn, keeper);
  if (handler < 0 && (handler = borrows ? vfork() : carillon_clone(0)) == 0) run_handler(spawn, keeper, -1);
  if (borrows) fcntl(CARILLON_REPORT, F_SETFL, 0);
  return handler;
}
