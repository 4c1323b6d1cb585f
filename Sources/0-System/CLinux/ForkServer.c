// The fork server, a small resident process that forks keepers for its supervisor
// (docs/internals/decisions/0056-small-keeper.md). It runs only this target's C code.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MAX_PASSED = CARILLON_DESCRIPTORS + 1 + CARILLON_KEEPER_DESCRIPTORS };

union passed {
  struct cmsghdr header;
  char bytes[CMSG_SPACE(MAX_PASSED * sizeof(int))];
};

// Lists the members of a request that name open descriptors, and returns their number.
static size_t list_descriptors(carillon_spawn_t *spawn, int32_t **list) {
  size_t count = 0;
  for (int i = 0; i < CARILLON_DESCRIPTORS; i++) {
    if (spawn->descriptors[i] >= 0) list[count++] = (int32_t *)spawn->descriptors + i;
  }
  list[count++] = &spawn->progress;
  list[count++] = &spawn->report;
  if (!spawn->release.title) return count;
  list[count++] = &spawn->release.output;
  list[count++] = &spawn->release.error;
  if (spawn->release.user_namespace >= 0) list[count++] = &spawn->release.user_namespace;
  return count;
}

bool carillon_request_keeper(int32_t socket, carillon_spawn_t *request, size_t size) {
  int32_t *members[MAX_PASSED];
  size_t count = list_descriptors(request, members);
  union passed passed = {
      .header = {.cmsg_len = CMSG_LEN(count * sizeof(int)), .cmsg_level = SOL_SOCKET, SCM_RIGHTS}};
  for (size_t i = 0; i < count; i++) ((int *)CMSG_DATA(&passed.header))[i] = *members[i];
  struct msghdr message = {
      .msg_iov = &(struct iovec){request, size}, .msg_iovlen = 1, .msg_control = &passed,
      .msg_controllen = CMSG_SPACE(count * sizeof(int))};
  return sendmsg(socket, &message, MSG_DONTWAIT | MSG_NOSIGNAL) == (ssize_t)size;
}

// Serves the requests on descriptor 0. A request that fails is dropped, which closes its `progress`.
static _Noreturn void serve(carillon_spawn_t *request, pid_t supervisor) {
  while (1) {
    // A keeper must not inherit the secrets of an earlier request.
    if (madvise(request, CARILLON_MAX_REQUEST, MADV_DONTNEED) != 0) _exit(127);
    union passed passed = {0};
    struct msghdr message = {
        .msg_iov = &(struct iovec){request, CARILLON_MAX_REQUEST}, .msg_iovlen = 1,
        .msg_control = &passed, .msg_controllen = sizeof passed};
    ssize_t size = recvmsg(0, &message, 0);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) _exit(0);
    int32_t *members[MAX_PASSED];
    size_t count = list_descriptors(request, members);
    if (passed.header.cmsg_len == CMSG_LEN(count * sizeof(int))) {
      for (size_t i = 0; i < count; i++) *members[i] = ((int *)CMSG_DATA(&passed.header))[i];
      // As a child of the supervisor, the keeper does not depend on this process.
      if (carillon_clone(CLONE_PARENT) == 0) carillon_run_keeper(request, supervisor);
    }
    if (carillon_close_from(1) != 0) _exit(127);
  }
}

pid_t carillon_start_fork_server(int32_t *socket, carillon_spawn_t *request) {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) return -1;
  pid_t supervisor = getpid(), server = fork();
  if (server != 0) {
    close(ends[1]);
    if (server < 0) close(ends[0]);
    *socket = ends[0];
    return server;
  }
  carillon_die_with(supervisor);
  prctl(PR_SET_NAME, "carillon-forks");
  if (dup2(ends[1], 0) < 0 || carillon_close_from(1) != 0) _exit(127);
  carillon_copy_signal_names();
  carillon_shrink(request, CARILLON_MAX_REQUEST);
  serve(request, supervisor);
}
