// The keeper, which is the process between the supervisor and one handler.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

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
    // If the list is empty or unavailable, the keeper exits. The handler's process group dies with it,
    // and this worker's next supervisor kills the rest.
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
  pid_t child = carillon_clone(CLONE_NEWPID | (user == 0 ? 0 : CLONE_NEWUSER));
  if (child != 0) {
    int saved = errno;
    close(parent);
    errno = saved;
    return child;
  }
  if (user != 0 && carillon_map_user(user, group) != 0) carillon_fail(channel, CARILLON_STAGE_NAMESPACE);
  prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  struct pollfd ended = {parent, POLLIN, 0};
  if (poll(&ended, 1, 0) != 0) _exit(127);
  return 0;
}

// Opens the switch that kills the handler's process group if the keeper dies. Its descriptors are copied
// above those that `arrange_keeper_descriptors` overwrites. A sandbox has a PID namespace instead.
static struct carillon_kill_switch open_kill_switch(const carillon_spawn_t *spawn) {
  if (spawn->confinement.is_sandbox) return (struct carillon_kill_switch){{-1, -1}};
  struct carillon_kill_switch made = carillon_open_kill_switch();
  for (int i = 0; i < 2; i++) {
    made.ends[i] = fcntl(made.ends[i], F_DUPFD_CLOEXEC, CARILLON_REPORT + CARILLON_KEEPER_DESCRIPTORS);
  }
  return made;
}

// Closes the inherited pipes that the keeper does not need, because readers wait until every copy is
// closed.
static void arrange_keeper_descriptors(carillon_spawn_t *spawn) {
  const struct carillon_release *release = &spawn->release;
  int count = !release->title ? 1 : CARILLON_HELD_NAMESPACE + (release->user_namespace >= 0);
  for (int i = 0; i < count; i++) {
    if (dup2(CARILLON_REPORT + i, i) < 0) _exit(127);
  }
  for (int i = 0; i < 2; i++) {
    int32_t *end = spawn->kill_switch.ends + i;
    if (*end >= 0 && (*end = dup2(*end, count++)) < 0) _exit(127);
  }
  if (carillon_close_from(count) != 0) _exit(127);
}

// Runs the keeper, which is the parent of one handler and of the processes that the handler leaves
// behind. The keeper lives until it is killed or released, so all its descendants belong to the
// attempt, even if they change their session, name or environment. Like `carillon_exec`, it makes only
// async-signal-safe calls.
void carillon_run_keeper(carillon_spawn_t *spawn, pid_t supervisor) {
  const int channel = spawn->progress;
  prctl(PR_SET_NAME, "carillon-keeper");
  if (!spawn->confinement.is_sandbox) {
    watch_supervisor(supervisor);
    carillon_send_record(channel, CARILLON_STAGE_KEEPER, getpid());
  }
  if (prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) carillon_fail(channel, CARILLON_STAGE_FORK);
  sigset_t release;
  sigemptyset(&release);
  sigaddset(&release, SIGUSR2);
  sigprocmask(SIG_BLOCK, &release, NULL);
  carillon_arrange_descriptors(spawn);
  spawn->kill_switch = open_kill_switch(spawn);
  pid_t handler = carillon_start_handler(spawn);
  if (handler < 0) carillon_fail(CARILLON_PROGRESS, CARILLON_STAGE_FORK);
  arrange_keeper_descriptors(spawn);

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
    if (sender.si_code != SI_USER || sender.si_pid != supervisor) continue;
    carillon_close_kill_switch(spawn->kill_switch);
    carillon_drain(spawn->release.title);
  }
}

pid_t carillon_start_keeper(carillon_spawn_t *spawn) {
  pid_t supervisor = getpid();
  pid_t keeper = spawn->confinement.is_sandbox ? fork_sandbox(spawn->progress) : carillon_clone(0);
  if (keeper == 0) carillon_run_keeper(spawn, supervisor);
  return keeper;
}
