// A drain is the former keeper of an attempt whose background processes keep running. It remains their
// parent and reads their pipes, so that they depend on neither the supervisor nor the worker.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

void carillon_drain(const char *title) {
  signal(SIGUSR1, SIG_IGN);
  prctl(PR_SET_PDEATHSIG, 0, 0, 0, 0);
  carillon_set_title("carillon-drain", (const char *[]){title, NULL});
  sigset_t children;
  sigemptyset(&children);
  sigaddset(&children, SIGCHLD);
  sigprocmask(SIG_BLOCK, &children, NULL);
  struct pollfd set[] = {
      {1, POLLIN, 0}, {2, POLLIN, 0}, {signalfd(-1, &children, SFD_NONBLOCK), POLLIN, 0}};
  // Closing this tells the supervisor that it can exit without harming the kept processes.
  close(0);

  static char discarded[65536];
  while (1) {
    pid_t reaped;
    while ((reaped = waitpid(-1, NULL, WNOHANG | __WALL)) > 0) {
    }
    // An unrelated process may hold one of the pipes, so wait for both the children and the pipes.
    if (reaped < 0 && errno == ECHILD && set[0].fd < 0 && set[1].fd < 0) _exit(0);
    if (poll(set, 3, set[2].fd < 0 ? 1000 : -1) <= 0) continue;
    for (int i = 0; i < 3; i++) {
      if (set[i].revents == 0) continue;
      ssize_t count = read(set[i].fd, discarded, sizeof discarded);
      if (count > 0 || (count < 0 && (errno == EAGAIN || errno == EINTR))) continue;
      close(set[i].fd);
      set[i].fd = -1;
    }
  }
}
