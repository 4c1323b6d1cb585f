#define _GNU_SOURCE
#include "include/CLinux.h"

#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static void send_record(int channel, int32_t stage, int32_t value) {
  struct carillon_start_record record = {stage, value};
  if (write(channel, &record, sizeof record) != sizeof record) _exit(127);
}

static void fail_with_text(int channel, int32_t stage, const char *text) {
  send_record(channel, stage, errno);
  ssize_t ignored = write(channel, text, strlen(text));
  (void)ignored;
  _exit(127);
}

static void fail(int channel, int32_t stage) { fail_with_text(channel, stage, ""); }

int carillon_write_text(const char *path, const char *text) {
  int descriptor = open(path, O_WRONLY | O_CLOEXEC);
  if (descriptor < 0) return -1;
  ssize_t written = write(descriptor, text, strlen(text));
  int saved = errno;
  close(descriptor);
  errno = saved;
  return written < 0 ? -1 : 0;
}

// Makes this process die when its parent does.
static void die_with(pid_t parent) {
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
    fail(channel, CARILLON_STAGE_LANDLOCK);
  }
  if (confinement->step_count > 0 && carillon_enter_namespaces(confinement) != 0) {
    fail(channel, CARILLON_STAGE_NAMESPACE);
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
  if (carillon_drop_rights(confinement, rules) != 0) fail(channel, CARILLON_STAGE_RIGHTS);
}

// Sets up descriptors 0 to 9, and closes all others except the channel. Returns the channel's new
// number.
static int arrange_descriptors(const carillon_spawn_t *spawn, int channel) {
  // Moves all sources out of the way first, so that none is overwritten before it is copied.
  int sources[CARILLON_DESCRIPTORS];
  for (int i = 0; i < CARILLON_DESCRIPTORS; i++) {
    sources[i] = spawn->descriptors[i];
    if (sources[i] >= 0) sources[i] = fcntl(sources[i], F_DUPFD_CLOEXEC, 16);
    if (spawn->descriptors[i] >= 0 && sources[i] < 0) fail(channel, CARILLON_STAGE_DESCRIPTORS);
  }
  int kept = fcntl(channel, F_DUPFD_CLOEXEC, 16);
  if (kept < 0) fail(channel, CARILLON_STAGE_DESCRIPTORS);
  channel = kept;
  for (int i = 0; i < CARILLON_DESCRIPTORS; i++) {
    if (sources[i] < 0) {
      close(i);
    } else if (dup2(sources[i], i) < 0) {
      fail(channel, CARILLON_STAGE_DESCRIPTORS);
    }
  }
  if (dup3(channel, CARILLON_DESCRIPTORS, O_CLOEXEC) < 0) fail(channel, CARILLON_STAGE_DESCRIPTORS);
  channel = CARILLON_DESCRIPTORS;
  if (carillon_close_from(channel + 1) != 0) fail(channel, CARILLON_STAGE_DESCRIPTORS);
  return channel;
}

// Closes the mount descriptors that `confine` held, because a path through /proc/self/fd would reach
// the hidden files.
static void close_own_descriptors(const carillon_spawn_t *spawn, int channel) {
  for (int i = 0; i < CARILLON_DESCRIPTORS; i++) {
    if (spawn->descriptors[i] < 0) close(i);
  }
  if (carillon_close_from(channel + 1) != 0) fail(channel, CARILLON_STAGE_DESCRIPTORS);
}

static void enter_directory(const carillon_spawn_t *spawn, int channel) {
  errno = 0;
  if (!spawn->directory || (!spawn->directory_is_hidden && chdir(spawn->directory) == 0)) return;
  if (!spawn->directory_is_optional) fail(channel, CARILLON_STAGE_DIRECTORY);
  send_record(channel, CARILLON_STAGE_OPTIONAL_DIRECTORY, errno);
  if (chdir("/") != 0) fail(channel, CARILLON_STAGE_DIRECTORY);
}

// Runs between fork and execve, so it makes only async-signal-safe calls, apart from `plan`.
static void exec_program(const carillon_spawn_t *request, int channel, pid_t parent) {
  carillon_spawn_t own = *request, *spawn = &own;
  struct sigaction defaults;
  memset(&defaults, 0, sizeof defaults);
  defaults.sa_handler = SIG_DFL;
  for (int number = 1; number < NSIG; number++) sigaction(number, &defaults, NULL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);

  setsid();
  send_record(channel, CARILLON_STAGE_PID, outer_pid(spawn));
  if (spawn->dies_with_parent) die_with(parent);
  // This must precede anything that may hang, because readers of the caller's pipes wait until every
  // copy is closed.
  channel = arrange_descriptors(spawn, channel);
  if (carillon_take_groups(&spawn->confinement) != 0) fail(channel, CARILLON_STAGE_RIGHTS);
  const char *problem = spawn->plan ? spawn->plan(spawn) : NULL;
  if (problem) fail_with_text(channel, CARILLON_STAGE_PLAN, problem);
  for (char *const *group = spawn->groups; group && *group; group++) {
    if (carillon_write_text(*group, "0") != 0) fail(channel, CARILLON_STAGE_GROUP);
  }
  if (spawn->adjusts_oom) carillon_write_text("/proc/self/oom_score_adj", "500");
  confine(&spawn->confinement, channel);
  if (spawn->confinement.user_namespace > 0) close(spawn->confinement.user_namespace);
  // Changing credentials clears the parent-death signal.
  if (spawn->dies_with_parent) die_with(parent);
  if (spawn->resets_umask) umask(022);
  close_own_descriptors(spawn, channel);

  // This must follow the mounts, because `..` from a directory that was entered earlier would reach
  // hidden files. It must also follow the user switch, because the user may have access to directories
  // that root lacks.
  enter_directory(spawn, channel);
  for (int i = 0; i < spawn->limit_count; i++) {
    struct rlimit limit = {spawn->limits[i].soft, spawn->limits[i].hard};
    if (setrlimit((__rlimit_resource_t)spawn->limits[i].resource, &limit) != 0) {
      fail(channel, CARILLON_STAGE_LIMIT);
    }
  }
  if (!spawn->path) _exit(0);
  execve(spawn->path, spawn->arguments, spawn->environment);
  bool lacks_interpreter = errno == ENOENT && access(spawn->path, F_OK) == 0;
  fail(channel, lacks_interpreter ? CARILLON_STAGE_INTERPRETER : CARILLON_STAGE_EXEC);
}

static pid_t supervisor_pid;

// Kills all descendants of the keeper once the supervisor has died. A process whose parent dies becomes
// the keeper's child, so the loop ends when no children are left.
static void kill_descendants(int signal) {
  (void)signal;
  if (getppid() == supervisor_pid) return;
  while (1) {
    char list[4096];
    int file = open("/proc/thread-self/children", O_RDONLY | O_CLOEXEC);
    ssize_t count = file < 0 ? 0 : read(file, list, sizeof list);
    // If the list is empty or unavailable, the keeper exits. The handler dies with it, and this
    // worker's next supervisor kills the rest.
    if (count <= 0) _exit(0);
    close(file);
    pid_t pid = 0;
    for (ssize_t i = 0; i < count; i++) {
      if (list[i] >= '0' && list[i] <= '9') {
        pid = pid * 10 + (list[i] - '0');
      } else {
        // No child was reaped since the list was read, so the pid cannot have been reused.
        if (pid > 0) kill(pid, SIGKILL);
        pid = 0;
      }
    }
    waitpid(-1, NULL, 0);
    while (waitpid(-1, NULL, WNOHANG) > 0) {
    }
  }
}

static int64_t cpu_microseconds(const struct rusage *usage) {
  return (int64_t)(usage->ru_utime.tv_sec + usage->ru_stime.tv_sec) * 1000000 +
         usage->ru_utime.tv_usec + usage->ru_stime.tv_usec;
}

static void watch_supervisor(pid_t supervisor) {
  supervisor_pid = supervisor;
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = kill_descendants;
  sigaction(SIGUSR1, &action, NULL);
  sigset_t parent_death;
  sigemptyset(&parent_death);
  sigaddset(&parent_death, SIGUSR1);
  sigprocmask(SIG_UNBLOCK, &parent_death, NULL);
  prctl(PR_SET_PDEATHSIG, SIGUSR1, 0, 0, 0);
  if (getppid() != supervisor) _exit(127);
}

// Forks a sandbox's keeper as the first process of a PID namespace. No process in the namespace can
// kill the keeper, and the kernel kills them all when the keeper exits.
static pid_t fork_sandbox(int channel) {
  uint32_t user = geteuid(), group = getegid();
  // The parent has no pid in the new namespace, so only a pidfd can show whether it is still alive.
  int parent = (int)syscall(SYS_pidfd_open, getpid(), 0);
  long flags = SIGCHLD | CLONE_NEWPID | (user == 0 ? 0 : CLONE_NEWUSER);
  pid_t child = (pid_t)syscall(SYS_clone, flags, NULL, NULL, NULL, NULL);
  if (child != 0) {
    int saved = errno;
    close(parent);
    errno = saved;
    return child;
  }
  if (user != 0 && carillon_map_user(user, group) != 0) fail(channel, CARILLON_STAGE_NAMESPACE);
  prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  struct pollfd ended = {parent, POLLIN, 0};
  if (poll(&ended, 1, 0) != 0) _exit(127);
  return 0;
}

// Closes the inherited pipes that the keeper does not need, because readers wait until every copy is
// closed.
static void arrange_keeper_descriptors(const carillon_spawn_t *spawn) {
  const struct carillon_release *release = &spawn->release;
  int kept[] = {spawn->report, release->output, release->error, release->user_namespace};
  int count = !release->title ? 1 : CARILLON_HELD_NAMESPACE + (release->user_namespace >= 0);
  for (int i = 0; i < count; i++) {
    if (dup2(kept[i], i) < 0) _exit(127);
  }
  if (carillon_close_from(count) != 0) _exit(127);
}

// Runs the keeper, which is the parent of one handler and of the processes that the handler leaves
// behind. The keeper lives until it is killed or released, so all its descendants belong to the
// attempt, even if they change their session, name or environment. Like `exec_program`, it makes only
// async-signal-safe calls.
static void run_keeper(const carillon_spawn_t *spawn, int channel, pid_t supervisor) {
  if (!spawn->confinement.is_sandbox) watch_supervisor(supervisor);
  prctl(PR_SET_NAME, "carillon-keeper");
  if (prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) fail(channel, CARILLON_STAGE_FORK);
  pid_t own = getpid();
  pid_t handler = fork();
  if (handler == 0) exec_program(spawn, channel, own);
  if (handler < 0) fail(channel, CARILLON_STAGE_FORK);
  arrange_keeper_descriptors(spawn);
  sigset_t release;
  sigemptyset(&release);
  sigaddset(&release, SIGUSR2);
  sigprocmask(SIG_BLOCK, &release, NULL);

  while (1) {
    siginfo_t ended;
    struct rusage usage;
    memset(&ended, 0, sizeof ended);
    // Does not reap the handler, so that its pid is not reused while the keeper lives.
    if (syscall(SYS_waitid, P_ALL, 0, &ended, WEXITED | WNOWAIT, &usage) != 0) {
      if (errno == EINTR) continue;
      _exit(127);
    }
    if (ended.si_pid != handler) {
      waitpid(ended.si_pid, NULL, 0);
      continue;
    }
    struct carillon_end end;
    memset(&end, 0, sizeof end);
    end.pid = handler;
    end.exit_code = ended.si_code == CLD_EXITED ? ended.si_status : -1;
    end.signal = ended.si_code == CLD_EXITED ? 0 : ended.si_status;
    while (spawn->waits_for_all && (waitpid(-1, NULL, __WALL) > 0 || errno == EINTR)) {
    }
    struct rusage orphans;
    memset(&orphans, 0, sizeof orphans);
    getrusage(RUSAGE_CHILDREN, &orphans);
    end.cpu_microseconds = cpu_microseconds(&usage);
    end.orphans_cpu_microseconds = cpu_microseconds(&orphans);
    // In this mode the handler has been reaped too, so do not count its time twice.
    if (spawn->waits_for_all) end.orphans_cpu_microseconds -= end.cpu_microseconds;
    end.peak_kibibytes = usage.ru_maxrss > orphans.ru_maxrss ? usage.ru_maxrss : orphans.ru_maxrss;
    ssize_t ignored = write(0, &end, sizeof end);
    (void)ignored;
    break;
  }
  // The keeper stops reaping, so that the supervisor can still read each remaining process's usage.
  while (1) {
    siginfo_t sender;
    if (sigwaitinfo(&release, &sender) != SIGUSR2 || !spawn->release.title) continue;
    // The kernel guarantees the sender's pid only for SI_USER.
    if (sender.si_code == SI_USER && sender.si_pid == supervisor) carillon_drain(spawn->release.title);
  }
}

pid_t carillon_spawn(const carillon_spawn_t *spawn, int32_t progress) {
  pid_t parent = getpid();
  pid_t child = spawn->confinement.is_sandbox ? fork_sandbox(progress) : fork();
  if (child != 0) return child;
  if (spawn->report >= 0) run_keeper(spawn, progress, parent);
  exec_program(spawn, progress, parent);
  _exit(127);
}

int32_t carillon_read_end(int32_t report, struct carillon_end *end) {
  ssize_t count;
  do {
    count = read(report, end, sizeof *end);
  } while (count < 0 && errno == EINTR);
  if (count == (ssize_t)sizeof *end) return 1;
  return count < 0 && errno == EAGAIN ? 0 : -1;
}

pid_t carillon_reap(void) {
  pid_t pid;
  do {
    pid = waitpid(-1, NULL, WNOHANG);
  } while (pid < 0 && errno == EINTR);
  return pid > 0 ? pid : 0;
}

int32_t carillon_become_supervisor(void) {
  if (prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) return errno;
  // Disable core dumps, because secrets pass through the supervisor's memory.
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  // The supervisor exits when its worker closes the pipe, not on a signal.
  signal(SIGINT, SIG_IGN);
  signal(SIGTERM, SIG_IGN);
  signal(SIGHUP, SIG_IGN);
  signal(SIGQUIT, SIG_IGN);
  signal(SIGPIPE, SIG_IGN);
  return 0;
}

int32_t carillon_signal_descriptor(void) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  // The descriptor reports blocked signals even if they are ignored.
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGHUP);
  sigaddset(&signals, SIGQUIT);
  if (sigprocmask(SIG_BLOCK, &signals, NULL) != 0) return -1;
  return signalfd(-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK);
}

int32_t carillon_read_signals(int32_t descriptor) {
  struct signalfd_siginfo signal;
  int32_t asked = 0;
  while (read(descriptor, &signal, sizeof signal) == sizeof signal) {
    if (signal.ssi_signo != SIGCHLD) asked = 1;
  }
  return asked;
}

int32_t carillon_timer_descriptor(void) {
  return timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC | TFD_NONBLOCK);
}

int32_t carillon_timer_set(int32_t descriptor, uint64_t nanoseconds) {
  struct itimerspec when;
  memset(&when, 0, sizeof when);
  when.it_value.tv_sec = (time_t)(nanoseconds / 1000000000u);
  when.it_value.tv_nsec = (long)(nanoseconds % 1000000000u);
  return timerfd_settime(descriptor, TFD_TIMER_ABSTIME, &when, NULL);
}

uint64_t carillon_boottime(void) {
  struct timespec now;
  clock_gettime(CLOCK_BOOTTIME, &now);
  return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

int32_t carillon_pipe(int32_t ends[2]) {
  int both[2];
  if (pipe2(both, O_CLOEXEC) != 0) return -1;
  ends[0] = both[0];
  ends[1] = both[1];
  return 0;
}

int32_t carillon_set_nonblocking(int32_t descriptor) {
  int flags = fcntl(descriptor, F_GETFL);
  return flags < 0 ? -1 : fcntl(descriptor, F_SETFL, flags | O_NONBLOCK);
}

void carillon_forbid_dumps(void) { prctl(PR_SET_DUMPABLE, 0, 0, 0, 0); }

void carillon_name_thread(const char *name) { prctl(PR_SET_NAME, name); }

void carillon_ignore_broken_pipes(void) { signal(SIGPIPE, SIG_IGN); }

uint64_t carillon_hard_limit(int32_t resource) {
  struct rlimit limit;
  return getrlimit((__rlimit_resource_t)resource, &limit) == 0 ? limit.rlim_max : UINT64_MAX;
}

uint64_t carillon_raise_open_files(void) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return 1024;
  rlim_t before = limit.rlim_cur;
  limit.rlim_cur = limit.rlim_max;
  return setrlimit(RLIMIT_NOFILE, &limit) == 0 ? limit.rlim_cur : before;
}

int32_t carillon_unmount(const char *path) {
  return umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0 ? 0 : errno;
}

int32_t carillon_open_directory(int32_t parent, const char *name) {
  int found = openat(parent, name, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (found < 0) return -1;
  struct stat status;
  if (fstat(found, &status) == 0 && (status.st_mode & S_IRWXU) != S_IRWXU) {
    // `fchmod` rejects an O_PATH descriptor, and `chmod` on the name could follow a symbolic link.
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", found);
    chmod(path, S_IRWXU);
  }
  int opened = openat(found, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  int saved = errno;
  close(found);
  errno = saved;
  return opened;
}

int32_t carillon_memory_file(void) { return memfd_create("carillon-payload", MFD_CLOEXEC); }

static char abort_prefix[16];
static char abort_sentence[512];
static int32_t abort_status;

static void on_abort(int signal) {
  (void)signal;
  char name[16] = {0};
  if (prctl(PR_GET_NAME, name) != 0) return;
  if (strncmp(name, abort_prefix, strlen(abort_prefix)) != 0) return;
  ssize_t ignored = write(2, abort_sentence, strlen(abort_sentence));
  (void)ignored;
  _exit(abort_status);
}

void carillon_explain_aborts(const char *prefix, const char *sentence, int32_t status) {
  strncpy(abort_prefix, prefix, sizeof abort_prefix - 1);
  strncpy(abort_sentence, sentence, sizeof abort_sentence - 1);
  abort_status = status;
  signal(SIGABRT, on_abort);
}

void carillon_begin_sync(int32_t descriptor, int64_t offset, int64_t count) {
  (void)sync_file_range(descriptor, offset, count, SYNC_FILE_RANGE_WRITE);
}
