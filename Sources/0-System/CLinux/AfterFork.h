// Functions that the C files of this target share. They run between fork and execve, where only
// async-signal-safe calls are allowed, and where the heap may not exist.
#ifndef CARILLON_AFTER_FORK_H
#define CARILLON_AFTER_FORK_H

#include "include/CLinux.h"

#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

// The descriptors that follow the program's own in a new process. All but the first belong to the keeper.
enum { CARILLON_PROGRESS = CARILLON_DESCRIPTORS, CARILLON_REPORT, CARILLON_KEEPER_DESCRIPTORS = 4 };

// Like fork, with further flags of clone(2), but runs no atfork handlers.
static inline pid_t carillon_clone(long flags) {
  return (pid_t)syscall(SYS_clone, flags | SIGCHLD, NULL, NULL, NULL, NULL);
}

// Discards the heap, the program's initialized variables, and all libraries except the C library.
// `buffer` stays mapped, and is overwritten.
void carillon_shrink(void *buffer, size_t size);

// Makes this process die when its parent does.
void carillon_die_with(pid_t parent);

// Writes a `carillon_start_record`. Exits if nobody is waiting for the process any more.
void carillon_send_record(int channel, int32_t stage, int32_t value);

// Reports errno and the stage that failed, and exits.
_Noreturn void carillon_fail(int channel, int32_t stage);

// Moves the descriptors of `spawn` and the progress pipe to their numbers, and closes all others. This
// must precede anything that may hang, because readers of the caller's pipes wait until every copy is
// closed.
void carillon_arrange_descriptors(const carillon_spawn_t *spawn);

// Confines this process, whose descriptors are already arranged, and runs the program.
_Noreturn void carillon_exec(const carillon_spawn_t *spawn, pid_t parent);

// Forks a keeper, and returns its pid or -1 with errno.
pid_t carillon_start_keeper(carillon_spawn_t *spawn);

// Runs the keeper in a new child of the supervisor.
_Noreturn void carillon_run_keeper(carillon_spawn_t *spawn, pid_t supervisor);

// Runs `spawn->plain_command` and exits as the shell would. Returns if the program cannot be started, so
// that the shell can deal with it. The second function must have been called before `carillon_shrink`.
void carillon_run_plain_command(const carillon_spawn_t *spawn);
void carillon_copy_signal_names(void);

// Replaces the name and the command line inherited from the supervisor, so that neither operators nor
// scripts mistake the process for one of the worker's. Returns false if the words do not fit into the space
// of the supervisor's arguments and environment. `words` ends with NULL.
bool carillon_set_title(const char *name, const char *const *words);

// Starts the keeper's handler, and returns its pid or -1 with errno. This may block until the handler
// has called execve or has exited.
pid_t carillon_start_handler(const carillon_spawn_t *spawn);

// Appends a number in decimal, because snprintf is not safe here. Returns the new end.
char *carillon_append_number(char *end, uint32_t number);

// Writes to an existing file in one call. Returns 0, or -1 with errno.
int carillon_write_text(const char *path, const char *text);

// Closes this descriptor and all higher ones. Returns 0, or -1 with errno.
int carillon_close_from(int first);

// Turns a released keeper into a drain (see `carillon_release`). Descriptor 0 must be the report pipe,
// and 1 and 2 the handler's output streams.
_Noreturn void carillon_drain(const char *title);

// The following functions return 0 or a descriptor. On failure they return -1 with errno, and the
// process must exit.

// Maps these IDs to themselves in the user namespace that the process has just entered.
int carillon_map_user(uint32_t user, uint32_t group);

// Enters the namespaces that the keeper has not already created.
int carillon_enter_namespaces(const struct carillon_confinement *confinement);

// Runs one mount step. `slots` holds a descriptor or -1 for each slot. `rules` comes from
// `carillon_sandbox_rules`.
int carillon_run_step(
    const struct carillon_confinement *confinement, const struct carillon_step *step, int *slots,
    int rules);

// The first function creates Landlock rules that forbid all writes. The second adds an exception for a
// file or directory.
int carillon_sandbox_rules(void);
int carillon_allow_writes(int rules, int file);

// Sets the supplementary groups of the handler's user, if the user changes.
int carillon_take_groups(const struct carillon_confinement *confinement);

// Applies the rules, switches the user, and drops the privileges that `confinement` specifies.
int carillon_drop_rights(const struct carillon_confinement *confinement, int rules);

// Blocks the system calls that could escape a sandbox's namespaces.
int carillon_filter_calls(bool refuses_unix_sockets);

#endif
