// The wrapper of `clusterctl watch`. It touches neither the disk nor the network, and leaves both to a
// child process, so that nothing that fails or hangs there can affect the command.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static volatile pid_t child;

static int64_t now(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return (int64_t)time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

struct carillon_watch_piece *carillon_watch_piece_at(const struct carillon_watch *run, int64_t number) {
  int64_t later = number - CARILLON_WATCH_HEAD;
  if (later > 0) number = CARILLON_WATCH_HEAD + later % CARILLON_WATCH_TAIL;
  return (struct carillon_watch_piece *)(run + 1) + number;
}

// A terminal signals the whole process group, so only the signals of other processes are forwarded.
static void forward(int number, siginfo_t *sender, void *context) {
  int saved = errno;
  if (child > 0 && sender->si_code <= 0) kill(child, number);
  errno = saved;
}

static _Noreturn void execute(char *const *command) {
  execvp(command[0], command);
  int error = errno;
  dprintf(2, "clusterctl: cannot run %s: %s\n", command[0], strerror(error));
  _exit(error == ENOENT ? 127 : 126);
}

// Passes on and records one read from a pipe, and returns its size. Closes the pipe at its end, or if
// nobody reads the output, so that the command gets SIGPIPE as it would without the wrapper.
static ssize_t relay(struct pollfd *source, int descriptor, struct carillon_watch *run) {
  static uint8_t bytes[65536];
  ssize_t count = read(source->fd, bytes, sizeof bytes);
  int error = 0;
  for (ssize_t done = 0, step; done < count && !error; done += step > 0 ? step : 0) {
    if ((step = write(descriptor, bytes + done, count - done)) >= 0) continue;
    if (errno == EAGAIN) poll(&(struct pollfd){descriptor, POLLOUT, 0}, 1, -1);
    else error = errno;
  }
  if (run && error && error != EPIPE) run->write_error = error;
  for (int64_t done = 0, time = now(CLOCK_REALTIME); run && done < count; run->pieces++) {
    struct carillon_watch_piece *piece = carillon_watch_piece_at(run, run->pieces);
    int32_t size = sizeof piece->bytes;
    if (count - done < size) size = count - done;
    *piece = (struct carillon_watch_piece){time, descriptor, size, {0}};
    memcpy(piece->bytes, bytes + done, size);
    done += size, run->bytes += size;
  }
  if (count <= 0 || error == EPIPE) close(source->fd), source->fd = -1;
  return count;
}

const struct carillon_watch *carillon_watch_command(char *const *command) {
  size_t pieces = (CARILLON_WATCH_HEAD + CARILLON_WATCH_TAIL) * sizeof(struct carillon_watch_piece);
  struct carillon_watch *run =
      mmap(NULL, sizeof *run + pieces, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  struct stat files[3];
  int out[2], err[2], link[2];
  if (run == MAP_FAILED || fstat(0, files) || fstat(1, files + 1) || fstat(2, files + 2) ||
      pipe2(out, O_CLOEXEC) || pipe2(err, O_CLOEXEC) ||
      socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, link))
    execute(command);
  // Cron gives both streams one pipe. With two, their lines could change order.
  run->is_merged = files[1].st_dev == files[2].st_dev && files[1].st_ino == files[2].st_ino;
  run->start = now(CLOCK_REALTIME), run->duration = -1;
  int64_t began = now(CLOCK_BOOTTIME);

  sigset_t mask, original;
  struct sigaction action = {.sa_sigaction = forward, .sa_flags = SA_SIGINFO | SA_RESTART}, on_child;
  sigfillset(&mask);
  sigprocmask(SIG_SETMASK, &mask, &original);
  sigaction(SIGCHLD, &action, &on_child);
  if ((child = fork()) <= 0) {
    if (child == 0) dup2(out[1], 1), dup2(run->is_merged ? out[1] : err[1], 2);
    sigaction(SIGCHLD, &on_child, NULL);
    sigprocmask(SIG_SETMASK, &original, NULL);
    execute(command);
  }
  if (fork() == 0) {
    // Cron sends its mail only when every copy of its pipe is closed.
    int null = open("/dev/null", O_WRONLY);
    if (setsid() < 0 || dup2(link[1], 0) < 0 || dup2(null, 1) < 0 || dup2(null, 2) < 0) _exit(1);
    carillon_close_from(3);
    sigaction(SIGCHLD, &on_child, NULL);
    sigaddset(&original, SIGTERM);
    sigprocmask(SIG_SETMASK, &original, NULL);
    return run;
  }
  close(0), close(out[1]), close(err[1]), close(link[1]);
  int forwarded[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2, SIGALRM, SIGCONT, SIGWINCH};
  for (size_t i = 0; i < sizeof forwarded / sizeof *forwarded; i++)
    sigaction(forwarded[i], &action, NULL);
  signal(SIGPIPE, SIG_IGN), signal(SIGXFSZ, SIG_IGN);
  // SIGCHLD arrives only during ppoll, so that the command cannot end unnoticed.
  sigemptyset(&mask), sigaddset(&mask, SIGCHLD);
  sigprocmask(SIG_SETMASK, &mask, NULL);
  sigemptyset(&mask);

  struct pollfd pipes[] = {{out[0], POLLIN, 0}, {err[0], POLLIN, 0}};
  int status = 0;
  while (waitpid(child, &status, WNOHANG) == 0)
    if (ppoll(pipes, 2, NULL, &mask) > 0)
      for (int i = 0; i < 2; i++)
        if (pipes[i].revents) relay(pipes + i, i + 1, run);
  child = 0;
  int64_t duration = now(CLOCK_BOOTTIME) - began;
  for (int i = 0, left; i < 2; i++)
    if (ioctl(pipes[i].fd, FIONREAD, &left) == 0)
      while (left > 0 && pipes[i].fd >= 0) left -= relay(pipes + i, i + 1, run);
  run->signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  run->exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : 0;
  run->duration = duration;
  shutdown(link[0], SHUT_WR);

  // A background process may still hold a pipe. Another process passes on its output from now on.
  poll(pipes, 2, 0);
  for (int i = 0; i < 2; i++)
    if (pipes[i].revents == POLLHUP) pipes[i].fd = -1;
  if ((pipes[0].fd >= 0 || pipes[1].fd >= 0) && fork() == 0) {
    while (pipes[0].fd >= 0 || pipes[1].fd >= 0)
      if (poll(pipes, 2, -1) > 0)
        for (int i = 0; i < 2; i++)
          if (pipes[i].revents) relay(pipes + i, i + 1, NULL);
    _exit(0);
  }
  poll(&(struct pollfd){link[0], POLLIN, 0}, 1, 2000);
  if (WIFEXITED(status)) _exit(WEXITSTATUS(status));
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  signal(WTERMSIG(status), SIG_DFL);
  raise(WTERMSIG(status));
  _exit(128 + WTERMSIG(status));
}
