// Makes the kernel kill a process group when the holder of two descriptors dies, even by SIGKILL.
// The descriptors are connected sockets whose I/O signal is SIGKILL, so the first to close makes the
// other send that signal. A pipe would work too, but could be reopened and written to through /proc.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

struct carillon_kill_switch carillon_open_kill_switch(void) {
  struct carillon_kill_switch made;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, made.ends) != 0) {
    return (struct carillon_kill_switch){{-1, -1}};
  }
  for (int i = 0; i < 2; i++) {
    if (fcntl(made.ends[i], F_SETSIG, SIGKILL) == 0) fcntl(made.ends[i], F_SETFL, O_ASYNC);
  }
  return made;
}

void carillon_arm_kill_switch(struct carillon_kill_switch kill_switch, pid_t group) {
  for (int i = 0; i < 2; i++) fcntl(kill_switch.ends[i], F_SETOWN, -group);
}

void carillon_close_kill_switch(struct carillon_kill_switch kill_switch) {
  for (int i = 0; i < 2; i++) fcntl(kill_switch.ends[i], F_SETFL, 0);
  for (int i = 0; i < 2; i++) close(kill_switch.ends[i]);
}
