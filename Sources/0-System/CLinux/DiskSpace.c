// Measures the disk usage of a directory that a handler may be changing concurrently.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <dirent.h>
#include <fcntl.h>
#include <search.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

// Each level needs a descriptor. A deeper tree counts as larger than any limit.
enum { MAX_DEPTH = 512 };

struct sum {
  dev_t device;
  void *counted_inodes;
  uint64_t bytes;
  bool is_too_deep;
};

static int compare(const void *left, const void *right) {
  return ((uintptr_t)left > (uintptr_t)right) - ((uintptr_t)left < (uintptr_t)right);
}

// Counts a file once, even if it has several names or moves during the walk. Returns whether the file
// is new.
static bool add(struct sum *sum, const struct stat *file) {
  const void *inode = (const void *)(uintptr_t)file->st_ino;
  if (tfind(inode, &sum->counted_inodes, compare)) return false;
  tsearch(inode, &sum->counted_inodes, compare);
  sum->bytes += (uint64_t)file->st_blocks * 512;
  return true;
}

static void add_tree(struct sum *sum, int parent, const char *name, int depth) {
  struct stat file;
  if (fstatat(parent, name, &file, AT_SYMLINK_NOFOLLOW) != 0) return;
  if (depth == 0) sum->device = file.st_dev;
  if (S_ISDIR(file.st_mode) && file.st_dev != sum->device) return;
  if (!add(sum, &file) || !S_ISDIR(file.st_mode)) return;
  if (depth == MAX_DEPTH) sum->is_too_deep = true;
  if (sum->is_too_deep) return;
  bool is_open = geteuid() == 0 || (file.st_mode & 0500) == 0500;
  DIR *list = fdopendir(is_open ? openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW)
                                : carillon_open_directory(parent, name));
  if (!list) return;
  for (struct dirent *entry; (entry = readdir(list));) {
    if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0) continue;
    add_tree(sum, dirfd(list), entry->d_name, depth + 1);
  }
  closedir(list);
}

static void add_removed_files(struct sum *sum, pid_t pid) {
  char path[32];
  snprintf(path, sizeof path, "/proc/%d/fd", pid);
  DIR *list = opendir(path);
  if (!list) return;
  for (struct dirent *entry; (entry = readdir(list));) {
    struct stat file;
    if (fstatat(dirfd(list), entry->d_name, &file, 0) != 0) continue;
    if (file.st_nlink == 0 && file.st_dev == sum->device) add(sum, &file);
  }
  closedir(list);
}

pid_t carillon_measure_space(
    const char *directory, const pid_t *pids, int32_t count, int32_t answer) {
  pid_t parent = getpid();
  pid_t child = fork();
  if (child != 0) return child;
  prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  prctl(PR_SET_NAME, "carillon-space");
  if (getppid() != parent || dup2(answer, 0) < 0 || carillon_close_from(1) != 0) _exit(127);
  struct sum sum = {0};
  add_tree(&sum, AT_FDCWD, directory, 0);
  for (int32_t i = 0; i < count; i++) add_removed_files(&sum, pids[i]);
  uint64_t bytes = sum.is_too_deep ? UINT64_MAX : sum.bytes;
  _exit(write(0, &bytes, sizeof bytes) == sizeof bytes ? 0 : 127);
}
