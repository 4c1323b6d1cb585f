// Prepares a new process for its program, and runs the program.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

void carillon_send_record(int channel, int32_t stage, int32_t value) {
  struct carillon_start_record record = {stage, value};
  if (write(channel, &record, sizeof record) != sizeof record) _exit(127);
}

static _Noreturn void fail_with_text(int channel, int32_t stage, const char *text) {
  carillon_send_record(channel, stage, errno);
  ssize_t ignored = write(channel, text, strlen(text));
  (void)ignored;
  _exit(127);
}

void carillon_fail(int channel, int32_t stage) { fail_with_text(channel, stage, ""); }

void carillon_die_with(pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  // The parent may have died before the call above.
  if (getppid() != parent) _exit(127);
}

// Returns the pid by which the supervisor knows this process. In a sandbox, only the host's /proc
// reveals it.
static pid_t outer_pid(const carillon_spawn_t *spawn) {
  if (!spawn->confinement.is_sandbox) return getpid();
  char text[16];
  ssize_t count = readlink("/proc/self", text, sizeof text);
  pid_t pid = 0;
  for (ssize_t i = 0; i < count; i++) pid = pid * 10 + (text[i] - '0');
  return pid;
}

static void confine(const struct carillon_confinement *confinement, int channel) {
  int rules = -1;
  if (confinement->is_sandbox && (rules = carillon_sandbox_rules()) < 0) {
    carillon_fail(channel, CARILLON_STAGE_LANDLOCK);
  }
  if (confinement->step_count > 0 && carillon_enter_namespaces(confinement) != 0) {
    carillon_fail(channel, CARILLON_STAGE_NAMESPACE);
  }
  int slots[CARILLON_MAX_SLOTS];
  memset(slots, -1, sizeof slots);
  mode_t mask = umask(0);
  for (int i = 0; i < confinement->step_count; i++) {
    const struct carillon_step *step = confinement->steps + i;
    int result = carillon_run_step(confinement, step, slots, rules);
    if (result < 0 && errno == EACCES && confinement->changes_user) {
      carillon_access_files_as(confinement->user, confinement->group);
      result = carillon_run_step(confinement, step, slots, rules);
      carillon_access_files_as(0, 0);
    }
    if (result >= 0 || step->may_fail) continue;
    if (step->may_be_absent && errno == ENOENT) continue;
    fail_with_text(channel, CARILLON_STAGE_MOUNT, step->path);
  }
  umask(mask);
  if (carillon_drop_rights(confinement, rules) != 0) carillon_fail(channel, CARILLON_STAGE_RIGHTS);
}

void carillon_arrange_descriptors(const carillon_spawn_t *spawn) {
  enum { COUNT = CARILLON_REPORT + CARILLON_KEEPER_DESCRIPTORS };
  const int channel = spawn->progress;
  const struct carillon_release *release = &spawn->release;
  int sources[COUNT] = {
      [CARILLON_PROGRESS] = channel,
      [CARILLON_REPORT] = spawn->report,
      release->title ? release->output : -1,
      release->title ? release->error : -1,
      release->title ? release->user_namespace : -1,
  };
  memcpy(sources, spawn->descriptors, CARILLON_DESCRIPTORS * sizeof *sources);
  // Moves the sources out of the way first, so that none is overwritten before it is copied.
  for (int i = 0; i < COUNT; i++) {
    if (sources[i] < 0 || sources[i] >= COUNT) continue;
    sources[i] = fcntl(sources[i], F_DUPFD_CLOEXEC, COUNT);
    if (sources[i] < 0) carillon_fail(channel, CARILLON_STAGE_DESCRIPTORS);
  }
  for (int i = 0; i < COUNT; i++) {
    if (sources[i] < 0) {
      close(i);
    } else if (dup3(sources[i], i, i < CARILLON_DESCRIPTORS ? 0 : O_CLOEXEC) < 0) {
      carillon_fail(sources[CARILLON_PROGRESS], CARILLON_STAGE_DESCRIPTORS);
    }
  }
  if (carillon_close_from(COUNT) != 0) carillon_fail(CARILLON_PROGRESS, CARILLON_STAGE_DESCRIPTORS);
}

// Closes all descriptors except those of the program and the channel.
static void close_own_descriptors(const carillon_spawn_t *spawn, int channel) {
  for (int i = 0; i < CARILLON_DESCRIPTORS; i++) {
    if (spawn->descriptors[i] < 0) close(i);
  }
  if (carillon_close_from(channel + 1) != 0) carillon_fail(channel, CARILLON_STAGE_DESCRIPTORS);
}

static bool is_within(const char *path, char *const *directories) {
  for (; directories && *directories; directories++) {
    size_t length = strlen(*directories);
    if (strncmp(path, *directories, length) != 0) continue;
    if (length == 1 || path[length] == '/' || path[length] == 0) return true;
  }
  return false;
}

// Whether the mounts will hide the working directory. The supervisor cannot resolve that path, because it
// may be on a file system that hangs. realpath is not used, because it may allocate memory.
static bool is_directory_hidden(const carillon_spawn_t *spawn) {
  if (!spawn->directory || !spawn->hidden_paths) return false;
  int directory = open(spawn->directory, O_PATH | O_CLOEXEC);
  if (directory < 0 && spawn->confinement.changes_user) {
    carillon_access_files_as(spawn->confinement.user, spawn->confinement.group);
    directory = open(spawn->directory, O_PATH | O_CLOEXEC);
    carillon_access_files_as(0, getegid());
  }
  if (directory < 0) return false;
  char link[32] = "/proc/self/fd/", path[PATH_MAX];
  carillon_append_number(link + strlen(link), (uint32_t)directory);
  ssize_t length = readlink(link, path, sizeof path - 1);
  close(directory);
  if (length < 0) return false;
  path[length] = 0;
  return is_within(path, spawn->hidden_paths) && !is_within(path, spawn->shown_paths);
}

static void enter_groups(const carillon_spawn_t *spawn, int channel) {
  for (char *const *group = spawn->groups; group && *group; group++) {
    if (carillon_write_text(*group, "0") != 0) carillon_fail(channel, CARILLON_STAGE_GROUP);
  }
  if (!spawn->unified_group) return;
  int group = open(spawn->unified_group, O_PATH | O_CLOEXEC);
  int members = group < 0 ? -1 : openat(group, "cgroup.procs", O_WRONLY | O_CLOEXEC);
  if (members < 0 || write(members, "0", 1) < 0) carillon_fail(channel, CARILLON_STAGE_GROUP);
  close(members);
  close(group);
}

static void enter_directory(const carillon_spawn_t *spawn, bool is_hidden, int channel) {
  errno = 0;
  if (!spawn->directory || (!is_hidden && chdir(spawn->directory) == 0)) return;
  if (!spawn->directory_is_optional) carillon_fail(channel, CARILLON_STAGE_DIRECTORY);
  carillon_send_record(channel, CARILLON_STAGE_OPTIONAL_DIRECTORY, errno);
  if (chdir("/") != 0) carillon_fail(channel, CARILLON_STAGE_DIRECTORY);
}

// Runs between fork and execve, so it makes only async-signal-safe calls, apart from `plan`.
void carillon_exec(const carillon_spawn_t *request, pid_t parent) {
  const int channel = CARILLON_PROGRESS;
  carillon_spawn_t own = *request, *spawn = &own;
  struct sigaction defaults;
  memset(&defaults, 0, sizeof defaults);
  defaults.sa_handler = SIG_DFL;
  for (int number = 1; number < NSIG; number++) sigaction(number, &defaults, NULL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);

  setsid();
  // This precedes the user switch, so that a root worker's signal also reaches setuid programs.
  if (spawn->report >= 0) carillon_arm_kill_switch(spawn->kill_switch, getpid());
  carillon_send_record(channel, CARILLON_STAGE_PID, outer_pid(spawn));
  if (spawn->dies_with_parent) carillon_die_with(parent);
  // A process that hangs must not hold its keeper's pipes open.
  close_own_descriptors(spawn, channel);
  if (carillon_take_groups(&spawn->confinement) != 0) carillon_fail(channel, CARILLON_STAGE_RIGHTS);
  const char *problem = spawn->plan ? spawn->plan(spawn) : NULL;
  if (problem) fail_with_text(channel, CARILLON_STAGE_PLAN, problem);
  bool is_hidden = is_directory_hidden(spawn);
  enter_groups(spawn, channel);
  if (spawn->adjusts_oom) carillon_write_text("/proc/self/oom_score_adj", "500");
  confine(&spawn->confinement, channel);
  if (spawn->confinement.user_namespace > 0) close(spawn->confinement.user_namespace);
  // Changing credentials clears the parent-death signal.
  if (spawn->dies_with_parent) carillon_die_with(parent);
  if (spawn->resets_umask) umask(022);
  // A path through /proc/self/fd to a mount that `confine` held would reach the hidden files.
  close_own_descriptors(spawn, channel);

  // This must follow the mounts, because `..` from a directory that was entered earlier would reach
  // hidden files. It must also follow the user switch, because the user may have access to directories
  // that root lacks.
  enter_directory(spawn, is_hidden, channel);
  for (int i = 0; i < spawn->limit_count; i++) {
    struct rlimit limit = {spawn->limits[i].soft, spawn->limits[i].hard};
    if (setrlimit((__rlimit_resource_t)spawn->limits[i].resource, &limit) != 0) {
      carillon_fail(channel, CARILLON_STAGE_LIMIT);
    }
  }
  if (!spawn->path) _exit(0);
  if (spawn->permit_slot && !carillon_exchange(spawn->permit_slot, spawn->permit, 0)) {
    carillon_fail(channel, CARILLON_STAGE_PERMIT);
  }
  if (spawn->plain_command) carillon_run_plain_command(spawn);
  execve(spawn->path, spawn->arguments, spawn->environment);
  bool lacks_interpreter = errno == ENOENT && access(spawn->path, F_OK) == 0;
  carillon_fail(channel, lacks_interpreter ? CARILLON_STAGE_INTERPRETER : CARILLON_STAGE_EXEC);
}
