#include <sys/stat.h>
#include <sys/xattr.h>

#include "CLinux.h"

static int32_t copy(int32_t result, const struct stat *from, carillon_file_t *to) {
  if (result == 0) {
    *to = (carillon_file_t){.size = from->st_size,
                            .blocks = from->st_blocks,
                            .mode = from->st_mode,
                            .device = from->st_dev,
                            .inode = from->st_ino};
  }
  return result;
}

int32_t carillon_file(const char *path, bool follows, carillon_file_t *file) {
  struct stat found;
  return copy(follows ? stat(path, &found) : lstat(path, &found), &found, file);
}

int32_t carillon_opened_file(int32_t descriptor, carillon_file_t *file) {
  struct stat found;
  return copy(fstat(descriptor, &found), &found, file);
}

bool carillon_has_attribute(const char *path, const char *name) {
  return getxattr(path, name, 0, 0) >= 0;
}
