// Creates a handler's namespaces, and carries out the steps that `FileView` has planned.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/openat2.h>
#include <net/if.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// Flags of mount_setattr(2), open_tree(2) and move_mount(2), which older C libraries lack.
enum { READ_ONLY = 1, NO_SETUID = 2, NO_DEVICES = 4 };
enum { COPY_TREE = 1, FROM_DESCRIPTOR = 0x4, TO_DESCRIPTOR = 0x40, SET_GROUP = 0x100 };

static int map_id(const char *path, uint32_t id) {
  char text[32];
  char *end = carillon_append_number(text, id);
  *end++ = ' ';
  memcpy(carillon_append_number(end, id), " 1", 3);
  return carillon_write_text(path, text);
}

int carillon_map_user(uint32_t user, uint32_t group) {
  // The kernel requires this before a user may map the group.
  if (carillon_write_text("/proc/self/setgroups", "deny") != 0) return -1;
  return map_id("/proc/self/uid_map", user) != 0 ? -1 : map_id("/proc/self/gid_map", group);
}

// Closes a descriptor and returns `result` with its errno.
static int closing(int descriptor, long result) {
  int saved = errno;
  close(descriptor);
  errno = saved;
  return (int)result;
}

static int start_loopback(void) {
  int control = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  struct ifreq request = {.ifr_name = "lo", .ifr_flags = IFF_UP};
  return control < 0 ? -1 : closing(control, ioctl(control, SIOCSIFFLAGS, &request));
}

int carillon_enter_namespaces(const struct carillon_confinement *confinement) {
  if (confinement->is_sandbox) {
    if (unshare(CLONE_NEWNS | CLONE_NEWIPC) != 0) return -1;
    if (confinement->has_network) return 0;
    return unshare(CLONE_NEWNET) != 0 ? -1 : start_loopback();
  }
  uint32_t user = geteuid(), group = getegid();
  // In a user namespace, root would lose its privileges on the host.
  if (user == 0) return unshare(CLONE_NEWNS);
  if (confinement->user_namespace > 0) {
    return setns(confinement->user_namespace, CLONE_NEWUSER) != 0 ? -1 : unshare(CLONE_NEWNS);
  }
  return unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0 ? -1 : carillon_map_user(user, group);
}

int32_t carillon_make_user_namespace(void) {
  uint32_t user = geteuid(), group = getegid();
  pid_t child = fork();
  if (child < 0) return -1;
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
    if (unshare(CLONE_NEWUSER) == 0 && carillon_map_user(user, group) == 0) raise(SIGSTOP);
    _exit(1);
  }
  int status;
  if (waitpid(child, &status, WUNTRACED) != child || !WIFSTOPPED(status)) return -1;
  char path[32] = "/proc/";
  memcpy(carillon_append_number(path + strlen(path), (uint32_t)child), "/ns/user", sizeof "/ns/user");
  int namespace = open(path, O_RDONLY | O_CLOEXEC);
  kill(child, SIGKILL);
  waitpid(child, NULL, 0);
  return namespace;
}

static int restrict_mount(int at, const char *path, unsigned flags, uint64_t attributes) {
  struct {
    uint64_t set, clear, propagation, user_namespace;
  } change = {attributes, 0, 0, 0};
  return (int)syscall(SYS_mount_setattr, at, path, flags | AT_EMPTY_PATH, &change, sizeof change);
}

// Creates the parent directories. Errors are ignored, because most of them already exist and the step
// itself fails if one is missing.
static void make_parents(const char *path) {
  char text[PATH_MAX];
  size_t length = strlen(path), end = length;
  if (length == 0 || length >= sizeof text) return;
  memcpy(text, path, length + 1);
  // Goes up until a directory exists, and then down again.
  while (--end > 0) {
    if (path[end] != '/') continue;
    text[end] = 0;
    if (mkdir(text, 0111) == 0 || errno != ENOENT) break;
  }
  for (text[end] = path[end]; ++end < length; text[end] = path[end]) {
    if (path[end] == '/') mkdir(text, 0111);
  }
}

static int open_path(const struct carillon_step *step) {
  if (!step->refuses_links) return open(step->path, O_PATH | O_CLOEXEC);
  struct open_how how = {.flags = O_PATH | O_CLOEXEC, .resolve = RESOLVE_NO_SYMLINKS};
  return (int)syscall(SYS_openat2, AT_FDCWD, step->path, &how, sizeof how);
}

static int take(const struct carillon_step *step, unsigned flags) {
  int location = open_path(step);
  if (location < 0) return -1;
  flags |= COPY_TREE | O_CLOEXEC | AT_EMPTY_PATH;
  int tree = closing(location, syscall(SYS_open_tree, location, "", flags));
  if (tree < 0 || !step->is_read_only) return tree;
  return restrict_mount(tree, "", AT_RECURSIVE, READ_ONLY) != 0 ? closing(tree, -1) : tree;
}

static int put(const struct carillon_step *step, int tree, unsigned flags) {
  if (step->creates) {
    // Only the type is needed, which the kernel knows without asking a file server.
    struct statx status;
    if (statx(tree, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, STATX_TYPE, &status) != 0) return -1;
    if (S_ISDIR(status.stx_mode)) mkdir(step->path, 0111);
    if (!S_ISDIR(status.stx_mode)) mknod(step->path, S_IFREG, 0);
  }
  int location = open_path(step);
  if (location < 0) return -1;
  flags |= FROM_DESCRIPTOR | TO_DESCRIPTOR;
  return closing(location, syscall(SYS_move_mount, tree, "", location, "", flags));
}

static int write_file(
    const struct carillon_confinement *confinement, const struct carillon_step *step) {
  int file = open(step->path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0400);
  if (file < 0) return -1;
  // A short write sets no errno.
  errno = ENOSPC;
  if (write(file, step->data, step->size) != (ssize_t)step->size) return closing(file, -1);
  return closing(
      file, confinement->changes_user ? fchown(file, confinement->user, confinement->group) : 0);
}

int carillon_run_step(
    const struct carillon_confinement *confinement, const struct carillon_step *step, int *slots,
    int rules) {
  int *slot = slots + step->slot;
  if (step->creates) make_parents(step->path);
  switch (step->action) {
    case CARILLON_ISOLATE:
      // Automounted directories need the host's later mounts, but those would be writable in a sandbox.
      // A sandbox's plan has therefore already triggered the automounts that the job names.
      return mount(NULL, "/", NULL, MS_REC | (confinement->is_sandbox ? MS_PRIVATE : MS_SLAVE), NULL);
    case CARILLON_TAKE: return *slot = take(step, AT_RECURSIVE);
    case CARILLON_PUT: return *slot < 0 ? 0 : put(step, *slot, 0);
    case CARILLON_TAKE_PEER: return *slot = take(step, 0);
    case CARILLON_REJOIN:
      // Before Linux 5.15 the flag is invalid. The mount then stays a slave.
      if (syscall(SYS_move_mount, -1, "", -1, "", SET_GROUP) != 0 && errno == EINVAL) return 0;
      if (*slot < 0 || mount(NULL, step->path, NULL, MS_PRIVATE, NULL) != 0) return -1;
      return put(step, *slot, SET_GROUP);
    case CARILLON_MOUNT:
      if (step->creates) mkdir(step->path, 0111);
      if (mount("carillon", step->path, step->type, MS_NOSUID | MS_NOEXEC, step->data) != 0) return -1;
      return *slot = open_path(step);
    case CARILLON_UNMOUNT: return umount2(step->path, MNT_DETACH);
    case CARILLON_COVER_FILE:
      if (mount("/dev/null", step->path, NULL, MS_BIND, NULL) != 0) return -1;
      return restrict_mount(AT_FDCWD, step->path, 0, READ_ONLY | NO_DEVICES);
    case CARILLON_SEAL: return *slot < 0 ? 0 : restrict_mount(*slot, "", 0, READ_ONLY);
    case CARILLON_SEAL_ALL:
      return restrict_mount(AT_FDCWD, "/", AT_RECURSIVE, READ_ONLY | NO_SETUID | NO_DEVICES);
    case CARILLON_WRITE: return write_file(confinement, step);
    case CARILLON_LINK: return symlink(step->data, step->path);
    case CARILLON_ALLOW_WRITES: return carillon_allow_writes(rules, *slot);
  }
  errno = EINVAL;
  return -1;
}
