// The Linux calls that Sandbox, Storage and clusterd need and Swift cannot make: variadic functions
// (prctl), functions that the Glibc module lacks (sync_file_range), and everything between fork and
// exec or in a signal handler, where no Swift code may run.
#ifndef CARILLON_CLINUX_H
#define CARILLON_CLINUX_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/resource.h>
#include <sys/types.h>

// The resources that an attempt's limits apply to.
enum carillon_resource {
  CARILLON_CPU = RLIMIT_CPU,
  CARILLON_FILE_SIZE = RLIMIT_FSIZE,
  CARILLON_CORE = RLIMIT_CORE,
  CARILLON_PROCESSES = RLIMIT_NPROC,
  CARILLON_OPEN_FILES = RLIMIT_NOFILE,
};

// The calling process's own hard limit.
uint64_t carillon_hard_limit(int32_t resource);

// One resource limit: an RLIMIT_ number and both its values.
struct carillon_limit {
  int32_t resource;
  uint64_t soft;
  uint64_t hard;
};

// What a step does in a new mount namespace. A slot holds a mount for later steps.
enum carillon_action {
  CARILLON_ISOLATE,       // no mount reaches the host; in a sandbox, none comes from it
  CARILLON_TAKE,          // copies the mounts at `path` and below it into the slot
  CARILLON_PUT,           // mounts the slot at `path`
  CARILLON_TAKE_PEER,     // before ISOLATE: keeps the peer group of the mount at `path`
  CARILLON_REJOIN,        // puts the mount at `path` back into that group
  CARILLON_MOUNT,         // mounts a new file system of `type` with the options `data`, into the slot
  CARILLON_UNMOUNT,       // detaches what is mounted at `path`
  CARILLON_COVER_FILE,    // nobody can open the file at `path`
  CARILLON_SEAL,          // makes the slot's own mount read-only
  CARILLON_SEAL_ALL,      // makes every mount read-only and closes its devices
  CARILLON_WRITE,         // creates a file with `data`, which only the handler's user can read
  CARILLON_LINK,          // creates a link to `data`
  CARILLON_ALLOW_WRITES,  // lets a sandbox write below the slot
};

enum { CARILLON_MAX_SLOTS = 512 };

struct carillon_step {
  enum carillon_action action;
  const char *path;
  const char *type;
  const char *data;  // `size` bytes and a zero
  size_t size;
  int32_t slot;
  bool creates;        // makes `path` and its parents first
  bool is_read_only;   // for TAKE
  bool refuses_links;  // for TAKE and PUT
  bool may_be_absent;  // it is no failure if there is nothing at `path`
  bool may_fail;
};

// What a handler is kept from. All zero: nothing.
struct carillon_confinement {
  const struct carillon_step *steps;  // with any, it gets a mount namespace
  int32_t step_count;
  bool is_sandbox;  // needs a keeper, which becomes the first process of a PID namespace
  bool has_network;
  // If not 0: the number, among the new process's `descriptors`, of a user namespace that it joins
  // instead of making its own. The program does not inherit that descriptor.
  int32_t user_namespace;
  bool hides_processes;  // for root: it cannot look into processes that are not its own
  bool forbids_privileges;
  bool changes_user;
  uint32_t user;
  uint32_t group;
  const uint32_t *groups;
  int32_t group_count;
};

enum { CARILLON_DESCRIPTORS = 10 };

// What a keeper needs to outlive its attempt. After its report, SIGUSR2 from its parent releases it:
// it stops watching the parent, takes `title` as its command line and closes the report's pipe. It then
// reaps its children and discards their output, and exits when neither is left.
struct carillon_release {
  const char *title;       // NULL: the keeper cannot be released
  int32_t output;          // the reading ends of the process's streams, which do not block
  int32_t error;
  int32_t user_namespace;  // stays open as CARILLON_HELD_NAMESPACE; -1: none
};

enum { CARILLON_HELD_NAMESPACE = 3 };

// The process to start. All pointers are only read during the call.
typedef struct carillon_spawn_t {
  const char *path;          // NULL: it exits where it would start the program
  char *const *arguments;    // ends with NULL
  char *const *environment;  // ends with NULL
  const char *directory;     // NULL: the caller's
  bool directory_is_optional;  // if it cannot be entered, the process reports that and starts in /
  bool directory_is_hidden;    // it counts as one that cannot be entered
  const int32_t *descriptors; // become 0 to 9; all others are closed; -1: closed
  char *const *groups;       // cgroup.procs files to enter, ends with NULL
  const struct carillon_limit *limits;
  int32_t limit_count;
  int32_t dies_with_parent;  // SIGKILL when the calling thread ends
  int32_t adjusts_oom;       // oom_score_adj of 500: the kernel kills it before the supervisor
  int32_t report;            // the writing end of a pipe for a keeper (see below); -1: no keeper
  bool waits_for_all;        // the keeper reports once all processes have ended
  bool resets_umask;         // to 022
  struct carillon_release release;
  struct carillon_confinement confinement;
  // If set, the new process calls this first, to complete its own copy of this struct. The function
  // may wait for any file system without delaying the caller, which must have only one thread.
  // It returns NULL, or a message that says why the process cannot start.
  const char *(*plan)(struct carillon_spawn_t *spawn);
  void *plan_context;
} carillon_spawn_t;

// The subject of a `carillon_start_record`. From FORK on, it is the step that failed.
enum carillon_stage {
  CARILLON_STAGE_PID,                 // `value` is the pid of the process
  CARILLON_STAGE_OPTIONAL_DIRECTORY,  // like DIRECTORY, but the start goes on
  CARILLON_STAGE_FORK,
  CARILLON_STAGE_PLAN,  // the message follows the record
  CARILLON_STAGE_GROUP,
  CARILLON_STAGE_DESCRIPTORS,
  CARILLON_STAGE_DIRECTORY,  // `value` is 0 if the directory is hidden
  CARILLON_STAGE_LIMIT,
  CARILLON_STAGE_EXEC,
  CARILLON_STAGE_INTERPRETER,  // the program exists, but its interpreter does not
  CARILLON_STAGE_NAMESPACE,
  CARILLON_STAGE_LANDLOCK,
  CARILLON_STAGE_RIGHTS,
  CARILLON_STAGE_MOUNT,  // the path of the step follows the record
};

// What a new process reports about its start. Unless noted above, `value` is an errno.
struct carillon_start_record {
  int32_t stage;
  int32_t value;
};

// Starts a process in its own session with default signal handling, and does not wait for it.
// Returns the pid of the caller's new child, or -1 with errno.
//
// The process writes records to `progress`, the writing end of a close-on-exec pipe. So that pipe
// ends when execve has succeeded, or after the record of a failure.
//
// With a report, the child is a keeper, which starts the process. The keeper adopts all processes
// that the program leaves, and kills them if the caller dies.
pid_t carillon_spawn(const carillon_spawn_t *spawn, int32_t progress);

// Makes a user namespace that maps only the caller's user and group. Returns a close-on-exec
// descriptor for it, or -1. Only for a process with one thread.
int32_t carillon_make_user_namespace(void);

// Makes the calling thread of a root process access files as this user and group, or as root again
// with 0 and 0. A file server that squashes root lets such a thread reach the user's files.
void carillon_access_files_as(uint32_t user, uint32_t group);

// How a process with a keeper ended.
struct carillon_end {
  pid_t pid;
  int32_t exit_code;  // -1 if a signal ended it
  int32_t signal;     // 0 if it exited
  int64_t cpu_microseconds;          // its own, and of the children that it waited for
  int64_t orphans_cpu_microseconds;  // of those that the keeper adopted, and that ended earlier
  int64_t peak_kibibytes;            // of the largest of all these processes
};

// Reads the keeper's report from the other end of the pipe, which must not block. Returns 1 and
// sets *end, 0 if the process has not ended, or -1 if the keeper ended without a report.
int32_t carillon_read_end(int32_t report, struct carillon_end *end);

// The memory of a process that no file backs, in bytes. Other processes may map the same pages.
struct carillon_memory {
  uint64_t anonymous;  // resident or swapped out
  uint64_t shared;     // resident shared memory, once for each mapping
};

// Reads the kernel's counters, which takes no lock of the process. Zero if it has ended.
struct carillon_memory carillon_process_memory(pid_t pid);

// Starts a child that adds up such memory of these processes, with each page counted once, and
// writes the sum to `answer` as a uint64_t. Returns the child's pid, or -1 with errno. Only for a
// process with one thread.
pid_t carillon_measure_memory(const pid_t *pids, int32_t count, int32_t answer);

// The same for the disk space below `directory`, with the removed files of its disk that these
// processes hold open.
pid_t carillon_measure_space(
    const char *directory, const pid_t *pids, int32_t count, int32_t answer);

// Reaps one ended child without waiting. Returns its pid, or 0 if none has ended.
pid_t carillon_reap(void);

// Makes the calling process a supervisor: it adopts orphaned descendants, and
// ignores signals of the terminal and the service manager. Returns 0 or an errno.
int32_t carillon_become_supervisor(void);

// Returns a close-on-exec, non-blocking descriptor that becomes readable when a child ends or when
// this process receives a signal that asks it to end. Blocks those signals.
int32_t carillon_signal_descriptor(void);

// Reads all pending signals. Returns 1 if one of them asked this process to end, else 0.
int32_t carillon_read_signals(int32_t descriptor);

// Creates a close-on-exec, non-blocking timer on CLOCK_BOOTTIME, and sets it to an absolute time in
// nanoseconds (0 disarms it). Both return -1 and set errno on failure.
int32_t carillon_timer_descriptor(void);
int32_t carillon_timer_set(int32_t descriptor, uint64_t nanoseconds);

// CLOCK_BOOTTIME in nanoseconds. It is monotonic and counts suspend.
uint64_t carillon_boottime(void);

// A pipe, close-on-exec at both ends. 0, or -1 with errno.
int32_t carillon_pipe(int32_t ends[2]);
int32_t carillon_set_nonblocking(int32_t descriptor);

// Raises the limit of open files to the hard limit, and returns the limit in force.
uint64_t carillon_raise_open_files(void);

// Detaches the file system that is mounted there, even if it is in use. Returns 0 or an errno.
int32_t carillon_unmount(const char *path);

// Opens a directory by its name in another one, to list and empty it, and first gives its owner all
// rights to it. Follows no link with that name. Returns -1 and sets errno on failure.
int32_t carillon_open_directory(int32_t parent, const char *name);

// Creates a close-on-exec file in memory, without a name. Returns -1 and sets errno on failure.
int32_t carillon_memory_file(void);

// What is known of a file. Modules that see CoreFoundation cannot use `struct stat`: Swift takes its
// members for that module's.
typedef struct carillon_file_t {
  int64_t size;
  int64_t blocks;  // of 512 bytes
  uint32_t mode;
  uint64_t device;
  uint64_t inode;
} carillon_file_t;

// Like stat, or like lstat if `follows` is false: returns 0, or -1 with errno.
int32_t carillon_file(const char *path, bool follows, carillon_file_t *file);
int32_t carillon_opened_file(int32_t descriptor, carillon_file_t *file);

// Whether the file has this extended attribute.
bool carillon_has_attribute(const char *path, const char *name);

// Gives memory that the process has freed back to the kernel.
void carillon_trim_memory(void);

// Names the calling thread; the kernel keeps 15 bytes.
void carillon_name_thread(const char *name);

// Explains aborts: if a thread whose name begins with prefix (at most 15 bytes) aborts, the process
// writes sentence (at most 511 bytes) to standard error and exits with status. Other aborts are
// unchanged. Copies both texts. Call it once, before such threads exist.
void carillon_explain_aborts(const char *prefix, const char *sentence, int32_t status);

// Starts to write that range to the disk without waiting. A later sync still reports every error,
// because only calls that wait clear it.
void carillon_begin_sync(int32_t descriptor, int64_t offset, int64_t count);

// Forbids core dumps of this process, and other processes of its user to read its memory and its
// open files. Programs that it starts are not affected.
void carillon_forbid_dumps(void);

// Makes a write to a pipe without a reader an error (EPIPE) instead of a signal.
void carillon_ignore_broken_pipes(void);

#endif
