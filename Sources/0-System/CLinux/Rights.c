// Drops a handler's privileges before its program starts, using Landlock, a user switch and
// capabilities.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// Constants from landlock(7) and the ABI versions that introduced them. Older headers lack them.
enum {
  WRITE_FILE = 1 << 1,
  CHANGE_DIRECTORY = 0x3FF << 4,  // from REMOVE_DIR to REFER
  RESOLVE_UNIX = 1 << 16,
  SCOPE_ABSTRACT_SOCKETS = 1,
};
enum { VERSION_REFER = 2, VERSION_SCOPES = 6, VERSION_RESOLVE_UNIX = 9 };

static long landlock_version(void) { return syscall(SYS_landlock_create_ruleset, NULL, 0, 1); }

static int make_rules(uint64_t files) {
  struct {
    uint64_t files, network, scopes;
  } handled = {files, 0, landlock_version() >= VERSION_SCOPES ? SCOPE_ABSTRACT_SOCKETS : 0};
  return (int)syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
}

// A read-only mount still lets a process write to named pipes and connect to sockets.
static uint64_t file_rights(void) {
  return WRITE_FILE | (landlock_version() >= VERSION_RESOLVE_UNIX ? RESOLVE_UNIX : 0);
}

int carillon_sandbox_rules(void) {
  // Version 1 would forbid moving any file to another directory.
  if (landlock_version() >= VERSION_REFER) return make_rules(file_rights() | CHANGE_DIRECTORY);
  errno = EOPNOTSUPP;
  return -1;
}

int carillon_allow_writes(int rules, int file) {
  struct stat status;
  if (fstat(file, &status) != 0) return -1;
  struct __attribute__((packed)) {
    uint64_t rights;
    int32_t file;
  } rule = {file_rights() | (S_ISDIR(status.st_mode) ? CHANGE_DIRECTORY : 0), file};
  return (int)syscall(SYS_landlock_add_rule, rules, 1, &rule, 0);
}

// A process cannot inspect processes outside its Landlock domain. A domain must restrict something, and
// any file rule would forbid mounts, so this domain restricts abstract sockets.
static int hide_processes(void) {
  if (landlock_version() < VERSION_SCOPES) {
    // This protects the node from the handler, but does not protect other handlers.
    prctl(PR_CAPBSET_DROP, CAP_SYS_PTRACE, 0, 0, 0);
    return 0;
  }
  int rules = make_rules(0);
  return rules < 0 ? -1 : (int)syscall(SYS_landlock_restrict_self, rules, 0);
}

// Raw system calls are used here and below, because the C library's wrappers are not safe after a fork.
int carillon_take_groups(const struct carillon_confinement *to) {
  return to->changes_user ? (int)syscall(SYS_setgroups, to->group_count, to->groups) : 0;
}

void carillon_access_files_as(uint32_t user, uint32_t group) {
  // These calls report no errors, and so leave errno as it is.
  syscall(SYS_setfsgid, group);
  syscall(SYS_setfsuid, user);
}

static int change_user(const struct carillon_confinement *to) {
  if (syscall(SYS_setresgid, to->group, to->group, to->group) != 0) return -1;
  return (int)syscall(SYS_setresuid, to->user, to->user, to->user);
}

int carillon_drop_rights(const struct carillon_confinement *confinement, int rules) {
  if (confinement->forbids_privileges && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return -1;
  if (!confinement->is_sandbox) {
    if (confinement->hides_processes && hide_processes() != 0) return -1;
    return confinement->changes_user ? change_user(confinement) : 0;
  }
  if (syscall(SYS_landlock_restrict_self, rules, 0) != 0) return -1;
  int capability = 0;
  while (prctl(PR_CAPBSET_DROP, capability, 0, 0, 0) == 0) capability++;
  if (errno != EINVAL) return -1;
  if (confinement->changes_user && change_user(confinement) != 0) return -1;
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  struct __user_cap_data_struct none[2] = {{0}};
  if (syscall(SYS_capset, &header, none) != 0) return -1;
  return carillon_filter_calls(landlock_version() < VERSION_RESOLVE_UNIX);
}
