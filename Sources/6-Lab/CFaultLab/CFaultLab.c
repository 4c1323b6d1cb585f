#define _GNU_SOURCE
#include "include/CFaultLab.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/types.h>
#include <net/if.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// From linux/ext4.h, which not every system has. XFS and ext4 use the same numbers.
#define SHUTDOWN_IOCTL _IOR('X', 125, __u32)
#define SHUTDOWN_NO_LOG_FLUSH 2

static void stop_signals(sigset_t *set) {
  sigemptyset(set);
  sigaddset(set, SIGINT);
  sigaddset(set, SIGTERM);
  sigaddset(set, SIGHUP);
}

// Brings up the loopback interface, which is down in a new network namespace.
static int loopback_up(void) {
  int descriptor = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (descriptor < 0) return -1;
  struct ifreq request;
  memset(&request, 0, sizeof request);
  strcpy(request.ifr_name, "lo");
  request.ifr_flags = IFF_UP | IFF_RUNNING;
  int result = ioctl(descriptor, SIOCSIFFLAGS, &request);
  close(descriptor);
  return result;
}

// Stands in for the namespaces' first process on the outside: forwards signals to that process, and
// exits with its status. Never returns.
static void act_for(pid_t child) {
  sigset_t set;
  stop_signals(&set);
  sigaddset(&set, SIGCHLD);
  for (;;) {
    int number = 0;
    if (sigwait(&set, &number) != 0) continue;
    if (number != SIGCHLD) {
      kill(child, number);
      continue;
    }
    int status = 0;
    if (waitpid(child, &status, WNOHANG) != child) continue;
    _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
  }
}

// Mounts what the new namespaces need. Returns 0 or an errno.
static int32_t set_up_namespaces(void) {
  if (mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0) return errno;
  if (mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, NULL) != 0) return errno;
  // `ip netns` stores names here. A private mount keeps them out of the machine's directory.
  mkdir("/run/netns", 0755);
  if (mount("netns", "/run/netns", "tmpfs", 0, "mode=755") != 0) return errno;
  // libfaketime shares memory through this directory.
  mount("shm", "/dev/shm", "tmpfs", 0, "mode=1777");
  if (loopback_up() != 0) return errno;
  return 0;
}

int32_t carillon_lab_enter(void) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return errno;
  sigset_t set, before;
  stop_signals(&set);
  sigaddset(&set, SIGCHLD);
  sigprocmask(SIG_BLOCK, &set, &before);
  // A child calls unshare, because it cannot be undone if a later step fails.
  pid_t parent = getpid();
  pid_t outer = fork();
  if (outer < 0) {
    int32_t error = errno;
    sigprocmask(SIG_SETMASK, &before, NULL);
    return error;
  }
  if (outer == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
    if (getppid() != parent) _exit(127);
    int32_t error = 0;
    if (unshare(CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC) != 0) error = errno;
    pid_t first = error == 0 ? fork() : -1;
    if (error == 0 && first < 0) error = errno;
    if (error == 0 && first == 0) {
      prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
      // getppid returns 0 here for every process outside, so it cannot show that the parent has
      // died. The write to the pipe below fails in that case.
      error = set_up_namespaces();
      ssize_t written = write(ends[1], &error, sizeof error);
      if (written != (ssize_t)sizeof error || error != 0) _exit(127);
      close(ends[0]);
      close(ends[1]);
      sigprocmask(SIG_SETMASK, &before, NULL);
      return 0;
    }
    if (error != 0) {
      ssize_t ignored = write(ends[1], &error, sizeof error);
      (void)ignored;
      _exit(127);
    }
    close(ends[0]);
    close(ends[1]);
    act_for(first);
  }
  close(ends[1]);
  int32_t error = EPERM;
  ssize_t count;
  do {
    count = read(ends[0], &error, sizeof error);
  } while (count < 0 && errno == EINTR);
  close(ends[0]);
  if (count == (ssize_t)sizeof error && error == 0) act_for(outer);
  int status;
  kill(outer, SIGKILL);
  waitpid(outer, &status, 0);
  sigprocmask(SIG_SETMASK, &before, NULL);
  return error != 0 ? error : EPERM;
}

static void close_from(int first) {
  if (syscall(SYS_close_range, (unsigned)first, ~0U, 0U) == 0) return;
  // close_range is not available before Linux 5.9.
  for (int descriptor = getdtablesize() - 1; descriptor >= first; descriptor--) close(descriptor);
}

// Runs between fork and execve, so it may only make async-signal-safe calls.
static void exec_program(const carillon_lab_spawn_t *spawn, int channel) {
  struct sigaction defaults;
  memset(&defaults, 0, sizeof defaults);
  defaults.sa_handler = SIG_DFL;
  for (int number = 1; number < NSIG; number++) sigaction(number, &defaults, NULL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);
  setsid();
  if (spawn->network >= 0 && setns(spawn->network, CLONE_NEWNET) != 0) goto failed;
  int input = open("/dev/null", O_RDWR | O_CLOEXEC);
  if (input < 0) goto failed;
  int output = spawn->output >= 0 ? spawn->output : input;
  // Moves the sources above descriptor 3 first, so that none is overwritten before it is copied.
  input = fcntl(input, F_DUPFD_CLOEXEC, 16);
  output = fcntl(output, F_DUPFD_CLOEXEC, 16);
  channel = fcntl(channel, F_DUPFD_CLOEXEC, 16);
  if (input < 0 || output < 0 || channel < 0) goto failed;
  if (dup2(input, 0) < 0 || dup2(output, 1) < 0 || dup2(output, 2) < 0) goto failed;
  if (dup3(channel, 3, O_CLOEXEC) < 0) goto failed;
  channel = 3;
  close_from(4);
  execve(spawn->path, spawn->arguments, spawn->environment);
failed:;
  int32_t error = errno;
  ssize_t ignored = write(channel, &error, sizeof error);
  (void)ignored;
  _exit(127);
}

pid_t carillon_lab_spawn(const carillon_lab_spawn_t *spawn) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return -1;
  pid_t pid = fork();
  if (pid == 0) {
    close(ends[0]);
    exec_program(spawn, ends[1]);
  }
  int saved = errno;
  close(ends[1]);
  if (pid < 0) {
    close(ends[0]);
    errno = saved;
    return -1;
  }
  int32_t error = 0;
  ssize_t count;
  do {
    count = read(ends[0], &error, sizeof error);
  } while (count < 0 && errno == EINTR);
  close(ends[0]);
  if (count == 0) return pid;
  int status;
  waitpid(pid, &status, 0);
  errno = error != 0 ? error : EIO;
  return -1;
}

pid_t carillon_lab_limp(pid_t thread, uint32_t stopped, uint32_t running, int32_t record) {
  pid_t pid = fork();
  if (pid != 0) return pid;
  // Inherited descriptors would keep the clients' connections open.
  if (dup2(record, 0) < 0) _exit(1);
  close_from(1);
  for (;;) {
    int status = 0;
    if (ptrace(PTRACE_SEIZE, thread, NULL, NULL) != 0) _exit(1);
    if (ptrace(PTRACE_INTERRUPT, thread, NULL, NULL) != 0) _exit(1);
    if (waitpid(thread, &status, __WALL) != thread || write(0, "x", 1) != 1) _exit(1);
    usleep(stopped);
    // If a signal stopped the thread before the interrupt did, the signal must still be delivered.
    intptr_t pending = status >> 16 == 0 ? WSTOPSIG(status) : 0;
    if (ptrace(PTRACE_DETACH, thread, NULL, (void *)pending) != 0) _exit(1);
    usleep(running);
  }
}

int32_t carillon_lab_power_cut(const char *path) {
  int descriptor = open(path, O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return -1;
  __u32 how = SHUTDOWN_NO_LOG_FLUSH;
  int result = ioctl(descriptor, SHUTDOWN_IOCTL, &how);
  int saved = errno;
  close(descriptor);
  errno = saved;
  return result;
}

pid_t carillon_lab_reap(pid_t pid, int32_t *status) {
  int raw = 0;
  pid_t ended = waitpid(pid, &raw, WNOHANG);
  *status = raw;
  return ended;
}

static int signal_pipe[2] = {-1, -1};

static void forward_signal(int number) {
  int saved = errno;
  unsigned char byte = (unsigned char)number;
  ssize_t ignored = write(signal_pipe[1], &byte, 1);
  (void)ignored;
  errno = saved;
}

int32_t carillon_lab_catch_signals(void) {
  if (pipe2(signal_pipe, O_CLOEXEC) != 0) return -1;
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = forward_signal;
  action.sa_flags = SA_RESTART;
  sigset_t set;
  stop_signals(&set);
  for (int number = 1; number < NSIG; number++) {
    if (sigismember(&set, number) == 1) sigaction(number, &action, NULL);
  }
  return 0;
}

int32_t carillon_lab_wait_signal(void) {
  unsigned char byte = 0;
  ssize_t count;
  do {
    count = read(signal_pipe[0], &byte, 1);
  } while (count < 0 && errno == EINTR);
  return count == 1 ? byte : -1;
}
