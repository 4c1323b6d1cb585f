// The Linux calls that FaultLab needs and Swift cannot make: namespaces and fork, variadic ioctl.
#ifndef CARILLON_CFAULTLAB_H
#define CARILLON_CFAULTLAB_H

#include <stdint.h>
#include <sys/types.h>

// Creates PID, mount and network namespaces, and returns 0 in their first process. Must be called
// before any thread is started.
//
// On success, the calling process does not return. It forwards SIGINT, SIGTERM and SIGHUP to the new
// process and exits with its status. If the calling process dies first, the new process is killed. The
// kernel then ends all other processes in the namespaces, and removes their mounts, interfaces and
// rules.
//
// If the kernel does not allow the namespaces, returns an errno in the calling process and changes
// nothing.
int32_t carillon_lab_enter(void);

// The process to start. All pointers are only read during the call.
typedef struct carillon_lab_spawn_t {
  const char *path;
  char *const *arguments;    // ends with NULL
  char *const *environment;  // ends with NULL
  int32_t output;            // becomes descriptors 1 and 2; -1: /dev/null
  int32_t network;           // a network namespace to enter, or -1
} carillon_lab_spawn_t;

// Starts a process in its own session. Returns its pid once execve has succeeded, or -1 with errno.
pid_t carillon_lab_spawn(const carillon_lab_spawn_t *spawn);

// Starts a process that repeatedly stops `thread` with ptrace for `stopped` microseconds, and then lets
// it run for `running` microseconds. The process writes one byte to `record` for each stop. Killing it
// releases the thread. Returns its pid, or -1 with errno.
pid_t carillon_lab_limp(pid_t thread, uint32_t stopped, uint32_t running, int32_t record);

// Simulates a power cut of the ext4 file system that holds `path`: nothing more reaches the disk,
// not even the end of the journal, and every later write and sync fails. Returns 0, or -1 with
// errno.
int32_t carillon_lab_power_cut(const char *path);

// Calls waitpid without blocking. Returns the pid and sets *status if the child has exited; otherwise
// returns 0 or -1.
pid_t carillon_lab_reap(pid_t pid, int32_t *status);

// The first function catches SIGINT, SIGTERM and SIGHUP. The second waits for the next of these signals
// and returns its number, or -1. They use a handler instead of blocking the signals, because Swift's
// main thread waits with all signals unblocked.
int32_t carillon_lab_catch_signals(void);
int32_t carillon_lab_wait_signal(void);

#endif
