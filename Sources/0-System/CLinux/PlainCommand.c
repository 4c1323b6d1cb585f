// Runs a plain command as dash does, but without the cost of starting dash. The handler's process takes the
// shell's place as the program's parent (docs/internals/decisions/0095-plain-commands.md).
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <limits.h>
#include <linux/capability.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

static char signal_names[NSIG][40];

void carillon_copy_signal_names(void) {
  for (int number = 1; number < NSIG; number++) {
    strncpy(signal_names[number], strsignal(number), sizeof *signal_names - 1);
  }
}

// Drops the capabilities that execve would take from a user other than root, such as those of a new user
// namespace.
static int drop_capabilities(void) {
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  struct __user_cap_data_struct sets[2];
  if (geteuid() == 0) return 0;
  if (syscall(SYS_capget, &header, sets) != 0) return -1;
  for (int i = 0; i < 2; i++) sets[i].effective = sets[i].permitted &= sets[i].inheritable;
  return (int)syscall(SYS_capset, &header, sets);
}

// Starts the program with no signal blocked. Returns its pid, or -1 if it could not be executed.
static pid_t start_program(const carillon_spawn_t *spawn) {
  char directory[4 + PATH_MAX];
  memcpy(directory, "PWD=", 4);
  if (syscall(SYS_getcwd, directory + 4, PATH_MAX) < 0 || directory[4] != '/') return -1;
  size_t count = 0;
  while (spawn->environment[count]) count++;
  char *environment[count + 2];
  memcpy(environment, spawn->environment, count * sizeof *environment);
  environment[count] = directory;
  environment[count + 1] = NULL;

  static volatile bool has_failed;
  pid_t program = vfork();
  if (program == 0) {
    sigprocmask(SIG_SETMASK, &(sigset_t){0}, NULL);
    execve(spawn->plain_command[0], spawn->plain_command, environment);
    has_failed = true;
    _exit(127);
  }
  if (!has_failed) return program;
  waitpid(program, NULL, 0);
  return -1;
}

static void report_signal(int status) {
  if (WTERMSIG(status) == SIGINT || WTERMSIG(status) == SIGPIPE) return;
  char line[sizeof *signal_names + 16];
  stpcpy(stpcpy(line, signal_names[WTERMSIG(status)]), WCOREDUMP(status) ? " (core dumped)\n" : "\n");
  ssize_t ignored = write(2, line, strlen(line));
  (void)ignored;
}

void carillon_run_plain_command(const carillon_spawn_t *spawn) {
  // This process shares the permits with the worker, so the job must not be able to trace it.
  if (prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0 || drop_capabilities() != 0) return;
  // Scripts that guard against a second copy of themselves count the shell's line in `ps`, or filter it out.
  if (!carillon_set_title("carillon-parent", (const char *const *)spawn->arguments)) return;
  // The shell reacts to SIGINT only after the program has ended.
  sigset_t interrupt = {0};
  sigaddset(&interrupt, SIGINT);
  sigprocmask(SIG_BLOCK, &interrupt, NULL);
  pid_t program = start_program(spawn);
  int status = 0;
  if (program > 0) {
    close(CARILLON_PROGRESS);
    while (waitpid(program, &status, 0) < 0 && errno == EINTR) {
    }
    if (WIFSIGNALED(status)) report_signal(status);
  }
  sigprocmask(SIG_UNBLOCK, &interrupt, NULL);
  if (program > 0) _exit(WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status));
}
