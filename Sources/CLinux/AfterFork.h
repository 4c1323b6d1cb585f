// What the C files of this target share: functions for the time between fork and execve, when only
// calls are allowed that are safe in a signal handler.
#ifndef CARILLON_AFTER_FORK_H
#define CARILLON_AFTER_FORK_H

#include "include/CLinux.h"

// Writes into an existing file in one call. Returns 0, or -1 with errno.
int carillon_write_text(const char *path, const char *text);

// Closes this descriptor and all higher ones. Returns 0, or -1 with errno.
int carillon_close_from(int first);

// Turns a released keeper into a drain (see `carillon_release`). Its descriptor 0 is the report's pipe,
// and 1 and 2 are the streams.
_Noreturn void carillon_drain(const char *title);

// The following return 0 or a descriptor, or -1 with errno; then the process can only end.

// Maps these ids to themselves in the user namespace that the process has just entered.
int carillon_map_user(uint32_t user, uint32_t group);

// Enters the namespaces that the keeper has not made.
int carillon_enter_namespaces(const struct carillon_confinement *confinement);

// `slots` has a descriptor or -1 for each slot. `rules` are from `carillon_sandbox_rules`.
int carillon_run_step(
    const struct carillon_confinement *confinement, const struct carillon_step *step, int *slots,
    int rules);

// Landlock rules that allow no write, and an exception to them for a file or directory.
int carillon_sandbox_rules(void);
int carillon_allow_writes(int rules, int file);

// Takes the supplementary groups of the handler's user, if the user changes.
int carillon_take_groups(const struct carillon_confinement *confinement);

// Applies the rules, changes the user, and gives up what `confinement` says.
int carillon_drop_rights(const struct carillon_confinement *confinement, int rules);

// Refuses the system calls that lead out of a sandbox's namespaces.
int carillon_filter_calls(bool refuses_unix_sockets);

#endif
