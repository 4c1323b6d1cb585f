// What the C files of this target share: functions for the time between fork and execve, when only
// calls are allowed that are safe in a signal handler.
#ifndef CARILLON_AFTER_FORK_H
#define CARILLON_AFTER_FORK_H

#include "include/CLinux.h"

// Writes into an existing file in one call. Returns 0, or -1 with errno.
int carillon_write_text(const char *path, const char *text);

// Closes this descriptor and all higher ones. Returns 0, or -1 with errno.
int carillon_close_from(int first);

// Gives the calling process, which must have one thread, a mount namespace of its own, in which it
// sees what `spawn` says. Returns 0, or -1 with errno; then the process can only end.
int carillon_hide(const carillon_spawn_t *spawn);

#endif
