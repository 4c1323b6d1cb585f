// The Linux calls that Sandbox, Storage and clusterd need but Swift cannot make: variadic functions
// (prctl), functions that the Glibc module lacks (sync_file_range), and all code that runs between fork
// and exec or in a signal handler, where Swift code is not allowed.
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

// Returns the calling process's own hard limit.
uint64_t carillon_hard_limit(int32_t resource);

// One resource limit: an RLIMIT_ number with its soft and hard values.
struct carillon_limit {
  int32_t resource;
  uint64_t soft;
  uint64_t hard;
};

// The action of a step in a new mount namespace. A slot holds a mount for use by later steps.
enum carillon_action {
  CARILLON_ISOLATE,       // no mounts propagate to the host, or from the host into a sandbox
  CARILLON_TAKE,          // copies the mounts at `path` and below it into the slot
  CARILLON_PUT,           // mounts the slot at `path`
  CARILLON_TAKE_PEER,     // before ISOLATE: keeps the peer group of the mount at `path`
  CARILLON_REJOIN,        // puts the mount at `path` back into that group
  CARILLON_MOUNT,         // mounts a new file system of `type` with options `data` into the slot
  CARILLON_UNMOUNT,       // detaches what is mounted at `path`
  CARILLON_COVER_FILE,    // prevents anyone from opening the file at `path`
  CARILLON_SEAL,          // makes the slot's own mount read-only
  CARILLON_SEAL_ALL,      // makes every mount read-only and disables its devices
  CARILLON_WRITE,         // creates a file with `data`, which only the handler's user can read
  CARILLON_LINK,          // creates a symbolic link to `data`
  CARILLON_ALLOW_WRITES,  // lets a sandbox write below the slot
};

enum { CARILLON_MAX_SLOTS = 512 };

struct carillon_step {
  enum carillon_action action;
  const char *path;
  const char *type;
  const char *data;  // `size` bytes, followed by a zero byte
  size_t size;
  int32_t slot;
  bool creates;        // creates `path` and its parents first
  bool is_read_only;   // for TAKE
  bool refuses_links;  // for TAKE and PUT
  bool may_be_absent;  // the step succeeds if `path` does not exist
  bool may_fail;
};

// The restrictions on a handler. All zeros means no restrictions.
struct carillon_confinement {
  const struct carillon_step *steps;  // if there are any, the handler gets a mount namespace
  int32_t step_count;
  bool is_sandbox;  // needs a keeper, which becomes the first process of a PID namespace
  bool has_network;
  // If not 0, the index in the new process's `descriptors` of a user namespace to join instead of
  // creating a new one. The program does not inherit that descriptor.
  int32_t user_namespace;
  bool hides_processes;  // for root: the handler cannot inspect other processes
  bool forbids_privileges;
  bool changes_user;
  uint32_t user;
  uint32_t group;
  const uint32_t *groups;
  int32_t group_count;
};

enum { CARILLON_DESCRIPTORS = 10 };

// The settings that let a keeper outlive its attempt. After the keeper has sent its report, SIGUSR2
// from its parent releases it: it stops watching the parent, sets `title` as its command line and
// closes the report pipe. It then reaps its children and discards their output, and exits when neither
// remains.
struct carillon_release {
  const char *title;       // NULL: the keeper cannot be released
  int32_t output;          // the non-blocking read ends of the process's output streams
  int32_t error;
  int32_t user_namespace;  // stays open as CARILLON_HELD_NAMESPACE; -1: none
};

enum { CARILLON_HELD_NAMESPACE = 3 };

// Two descriptors that make the kernel kill a process group when their last holder dies. Both are -1 if
// they could not be opened, and the switch then does nothing.
struct carillon_kill_switch {
  int32_t ends[2];
};

struct carillon_kill_switch carillon_open_kill_switch(void);

// Chooses the group. The signal is sent with the caller's present rights, and never reaches a later group
// that has the same number.
void carillon_arm_kill_switch(struct carillon_kill_switch kill_switch, pid_t group);

// Closes the descriptors without killing the group.
void carillon_close_kill_switch(struct carillon_kill_switch kill_switch);

// Atomically replaces `expected` by `desired`. Returns false if the slot holds another value.
bool carillon_exchange(uint64_t *slot, uint64_t expected, uint64_t desired);

// The process to start. All pointers are only read during the call.
typedef struct carillon_spawn_t {
  const char *path;          // NULL: the process exits instead of running a program
  char *const *arguments;    // ends with NULL
  char *const *environment;  // ends with NULL
  // If set, `path` is a shell and these are the words of its command, which the process runs without the
  // shell. Only requests to a fork server may have them.
  char *const *plain_command;
  const char *directory;     // NULL: the caller's working directory
  bool directory_is_optional;  // if `directory` cannot be entered, report that and start in /
  // `directory` cannot be entered if it is within a hidden path and not within a shown path. Both lists
  // are optional, and end with NULL.
  char *const *hidden_paths;
  char *const *shown_paths;
  const int32_t *descriptors; // become 0 to 9; all others are closed; -1: closed
  char *const *groups;       // the `tasks` files of the cgroup v1 groups to enter, ends with NULL
  const char *unified_group;  // the directory of the cgroup v2 group to enter, or NULL
  const struct carillon_limit *limits;
  int32_t limit_count;
  int32_t dies_with_parent;  // SIGKILL when the calling thread ends
  int32_t adjusts_oom;       // sets oom_score_adj to 500, so it is killed before the supervisor
  int32_t progress;          // one end of a close-on-exec pipe or socket pair (see `carillon_spawn`)
  int32_t report;            // the write end of the keeper's report pipe (see below); -1: no keeper
  bool waits_for_all;        // the keeper reports once all processes have ended
  bool resets_umask;         // sets the umask to 022
  uint64_t *permit_slot;     // if set, the program runs only if it can take `permit` from this slot
  uint64_t permit;
  struct carillon_kill_switch kill_switch;  // set by the keeper
  struct carillon_release release;
  struct carillon_confinement confinement;
  // If set, the new process calls this function first to complete its own copy of this struct. The
  // function may block on any file system without delaying the caller, which must be single-threaded.
  // It returns NULL, or a message that says why the process cannot start.
  const char *(*plan)(struct carillon_spawn_t *spawn);
  void *plan_context;
} carillon_spawn_t;

// The subject of a `carillon_start_record`. FORK and all later values name the step that failed.
enum carillon_stage {
  CARILLON_STAGE_KEEPER,              // `value` is the pid of the keeper, unless that is in a sandbox
  CARILLON_STAGE_PID,                 // `value` is the pid of the process
  CARILLON_STAGE_OPTIONAL_DIRECTORY,  // like DIRECTORY, but the start continues
  CARILLON_STAGE_FORK,
  CARILLON_STAGE_PLAN,  // the message follows the record
  CARILLON_STAGE_GROUP,
  CARILLON_STAGE_DESCRIPTORS,
  CARILLON_STAGE_DIRECTORY,  // `value` is 0 if the directory is hidden
  CARILLON_STAGE_LIMIT,
  CARILLON_STAGE_PERMIT,
  CARILLON_STAGE_EXEC,
  CARILLON_STAGE_INTERPRETER,  // the program exists, but its interpreter does not
  CARILLON_STAGE_NAMESPACE,
  CARILLON_STAGE_LANDLOCK,
  CARILLON_STAGE_RIGHTS,
  CARILLON_STAGE_MOUNT,  // the path of the step follows the record
};

// A record that a new process writes about its start. Unless noted above, `value` is an errno.
struct carillon_start_record {
  int32_t stage;
  int32_t value;
};

// Starts a process in its own session with default signal handling, without waiting for it. Returns the
// pid of the caller's new child, or -1 with errno.
//
// The process writes records to `progress`. That pipe closes when execve succeeds, or after a failure
// record.
//
// If `report` is set, the child is a keeper, which starts the process. The keeper adopts all processes
// that the program leaves behind, and kills them if the caller dies.
pid_t carillon_spawn(carillon_spawn_t *spawn);

enum { CARILLON_MAX_REQUEST = 128 << 10 };

// Whether a fork server can work, which depends on how the program was loaded.
bool carillon_can_shrink(void);

// Starts a fork server, and sets the socket for its requests. Returns its pid, or -1. `request` is a
// private mapping of CARILLON_MAX_REQUEST bytes. The caller must be single-threaded.
pid_t carillon_start_fork_server(int32_t *socket, carillon_spawn_t *request);

// Like `carillon_spawn` with a keeper and without a `plan`, but leaves the fork to the server. The first
// `size` bytes of the server's `request` mapping must contain the request and all that it points to, except
// shared memory. Returns false if the request was not sent.
//
// The keeper becomes a child of the caller, and its first record has its pid. If `progress` closes without
// that record, nothing was started. A keeper that cannot write the record exits.
bool carillon_request_keeper(int32_t socket, carillon_spawn_t *request, size_t size);

// Creates a user namespace that maps only the caller's user and group. Returns a close-on-exec
// descriptor for it, or -1. The caller must be single-threaded.
int32_t carillon_make_user_namespace(void);

// Makes the calling thread of a root process access files as this user and group. Pass 0 and 0 to
// return to root. This lets the thread reach the user's files on a file server that squashes root.
void carillon_access_files_as(uint32_t user, uint32_t group);

// How a process with a keeper ended.
struct carillon_end {
  pid_t pid;
  int32_t exit_code;  // -1 if the process was killed by a signal
  int32_t signal;     // 0 if the process exited normally
  int64_t cpu_microseconds;          // includes the children that the process waited for
  int64_t orphans_cpu_microseconds;  // for adopted processes that ended earlier
  int64_t peak_kibibytes;            // the peak of the largest of all these processes
};

// Reads the keeper's report from the read end of the pipe, which must be non-blocking. Returns 1 and
// sets *end if the process has ended, 0 if it has not, or -1 if the keeper exited without a report.
int32_t carillon_read_end(int32_t report, struct carillon_end *end);

// A process's memory that is not backed by files, in bytes. Other processes may map the same pages.
struct carillon_memory {
  uint64_t anonymous;  // resident or swapped out
  uint64_t shared;     // resident shared memory, once for each mapping
};

// Reads the kernel's counters without taking any of the process's locks. Returns zeros if the process
// has ended.
struct carillon_memory carillon_process_memory(pid_t pid);

// Starts a child that sums the memory of these processes that is not backed by files, counting each
// page once, and writes the sum to `answer` as a uint64_t. Returns the child's pid, or -1 with errno.
// The caller must be single-threaded.
pid_t carillon_measure_memory(const pid_t *pids, int32_t count, int32_t answer);

// Like `carillon_measure_memory`, but measures the disk usage of `directory`, including deleted files
// on the same file system that these processes hold open.
pid_t carillon_measure_space(
    const char *directory, const pid_t *pids, int32_t count, int32_t answer);

// Reaps one ended child without waiting. Returns its pid, or 0 if none has ended.
pid_t carillon_reap(void);

// Makes the calling process a supervisor, which adopts orphaned descendants and ignores signals from
// the terminal and the service manager. Returns 0 or an errno.
int32_t carillon_become_supervisor(void);

// Returns a close-on-exec, non-blocking descriptor that becomes readable when a child exits or this
// process receives a termination signal. Blocks those signals.
int32_t carillon_signal_descriptor(void);

// Reads all pending signals. Returns 1 if any was a termination signal, and otherwise 0.
int32_t carillon_read_signals(int32_t descriptor);

// Creates a close-on-exec, non-blocking timer on CLOCK_BOOTTIME, and sets it to an absolute time in
// nanoseconds (0 disarms it). Both return -1 and set errno on failure.
int32_t carillon_timer_descriptor(void);
int32_t carillon_timer_set(int32_t descriptor, uint64_t nanoseconds);

// Returns CLOCK_BOOTTIME in nanoseconds. This clock is monotonic and keeps running during suspend.
uint64_t carillon_boottime(void);

// Creates a pipe with both ends close-on-exec. Returns 0, or -1 with errno.
int32_t carillon_pipe(int32_t ends[2]);
int32_t carillon_set_nonblocking(int32_t descriptor);

// Raises the open file limit to the hard limit, and returns the limit in effect.
uint64_t carillon_raise_open_files(void);

// Detaches the file system mounted at `path`, even if it is in use. Returns 0 or an errno.
int32_t carillon_unmount(const char *path);

// Opens the directory `name` in `parent` so that it can be listed and emptied, after giving its owner
// full permissions. Does not follow a symbolic link at `name`. Returns -1 and sets errno on failure.
int32_t carillon_open_directory(int32_t parent, const char *name);

// Creates an anonymous, close-on-exec file in memory. Returns -1 and sets errno on failure.
int32_t carillon_memory_file(void);

// A file's metadata. Modules that can see CoreFoundation cannot use `struct stat`, because Swift
// attributes its members to that module.
typedef struct carillon_file_t {
  int64_t size;
  int64_t blocks;  // in units of 512 bytes
  uint32_t mode;
  uint64_t device;
  uint64_t inode;
} carillon_file_t;

// Like stat, or like lstat if `follows` is false: returns 0, or -1 with errno.
int32_t carillon_file(const char *path, bool follows, carillon_file_t *file);
int32_t carillon_opened_file(int32_t descriptor, carillon_file_t *file);

// Whether the file has this extended attribute.
bool carillon_has_attribute(const char *path, const char *name);

// Returns memory that the process has freed to the kernel.
void carillon_trim_memory(void);

// Names the calling thread; the kernel keeps 15 bytes.
void carillon_name_thread(const char *name);

// Makes a crash write the stacks of all threads to standard error before its signal ends the process.
// Swift's own backtracer, which exists only where a toolchain is installed, keeps its signals.
void carillon_report_crashes(void);

// Gives the calling thread a spare stack, on which its own overflow can be reported. It is never freed.
void carillon_report_stack_overflow(void);

// Installs a handler that explains aborts. If a thread whose name begins with `prefix` (at most 15
// bytes) aborts, the process writes `sentence` (at most 511 bytes) to standard error and exits with
// `status`. Other aborts are crashes. Both strings are copied. Call this once, before such threads
// exist.
void carillon_explain_aborts(const char *prefix, const char *sentence, int32_t status);

// Starts writing the range to disk without waiting. A later sync still reports every error, because
// only calls that wait clear the error state.
void carillon_begin_sync(int32_t descriptor, int64_t offset, int64_t count);

// Disables core dumps of this process, and prevents other processes of the same user from reading its
// memory and open files. Programs that it starts are not affected.
void carillon_forbid_dumps(void);

// Makes a write to a pipe without a reader an error (EPIPE) instead of a signal.
void carillon_ignore_broken_pipes(void);

// A piece of a watched command's output.
struct carillon_watch_piece {
  int64_t time; // microseconds since the epoch
  int32_t descriptor, count;
  uint8_t bytes[112];
};

enum { CARILLON_WATCH_HEAD = 2048, CARILLON_WATCH_TAIL = 14336 };

// The memory in which the wrapper of `clusterctl watch` records a run. After the first HEAD pieces of
// output, it keeps only the last TAIL.
struct carillon_watch {
  int64_t start, duration; // microseconds; the duration is negative until the command has ended
  int32_t exit_code, signal;
  int32_t write_error; // the errno with which output could not be passed on
  bool is_merged;      // standard output and standard error are one file, so they share a pipe
  int64_t pieces, bytes;
};

// Runs `command`, passes on its output and signals, and exits as it does. Only a detached child process
// returns from this call, to report the run. Its standard input ends when the wrapper has finished
// recording or has died, and the wrapper waits up to two seconds for it to be closed. It has SIGTERM
// blocked. The caller must have no threads.
const struct carillon_watch *carillon_watch_command(char *const *command);

// Returns a piece of output by its number.
struct carillon_watch_piece *carillon_watch_piece_at(const struct carillon_watch *run, int64_t number);

#endif
