#define _GNU_SOURCE
#include "AfterFork.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

// For each name, sums the values of lines such as "Pss:  12 kB" in a file in /proc/PID, in bytes. A
// name without a line gets -1. Returns whether the file could be opened.
static bool read_fields(
    pid_t pid, const char *name, int count, const char *const *names, int64_t *values) {
  for (int i = 0; i < count; i++) values[i] = -1;
  char line[256];
  snprintf(line, sizeof line, "/proc/%d/%s", pid, name);
  FILE *file = fopen(line, "re");
  if (!file) return false;
  bool is_start = true;
  while (fgets(line, sizeof line, file)) {
    for (int i = 0; is_start && i < count; i++) {
      size_t length = strlen(names[i]);
      if (strncmp(line, names[i], length) != 0) continue;
      values[i] = (values[i] < 0 ? 0 : values[i]) + strtoll(line + length, NULL, 10) * 1024;
    }
    is_start = strchr(line, '\n') != NULL;
  }
  fclose(file);
  return true;
}

static uint64_t or_zero(int64_t value) { return value < 0 ? 0 : (uint64_t)value; }

struct carillon_memory carillon_process_memory(pid_t pid) {
  static const char *const names[] = {"RssAnon:", "VmSwap:", "RssShmem:"};
  int64_t values[3];
  read_fields(pid, "status", 3, names, values);
  return (struct carillon_memory){.anonymous = or_zero(values[0]) + or_zero(values[1]),
                                  .shared = or_zero(values[2])};
}

// Returns the process's proportional share of the pages that it maps, or UINT64_MAX if the kernel does
// not report it.
static uint64_t proportional_size(pid_t pid) {
  static const char *const names[] = {"Pss:", "Pss_File:", "SwapPss:"};
  int64_t values[3];
  // Pss_File was added in Linux 5.3. On older kernels, the share includes mapped files.
  if (!read_fields(pid, "smaps_rollup", 3, names, values) || values[0] < 0) return UINT64_MAX;
  return or_zero(values[0] - (int64_t)or_zero(values[1])) + or_zero(values[2]);
}

pid_t carillon_measure_memory(const pid_t *pids, int32_t count, int32_t answer) {
  pid_t parent = getpid();
  pid_t child = fork();
  if (child != 0) return child;
  prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  prctl(PR_SET_NAME, "carillon-memory");
  if (getppid() != parent || dup2(answer, 0) < 0 || carillon_close_from(1) != 0) _exit(127);
  uint64_t *shares = calloc((size_t)count + 1, sizeof *shares);
  if (!shares) _exit(127);
  for (int32_t i = 0; i < count; i++) shares[i] = proportional_size(pids[i]);
  // A process that exited or called execve during the scan has left its pages to the processes that
  // were read after it. To avoid counting those twice, cap each share at the process's current size.
  uint64_t sum = 0;
  for (int32_t i = 0; i < count; i++) {
    struct carillon_memory memory = carillon_process_memory(pids[i]);
    uint64_t whole = memory.anonymous + memory.shared;
    sum += shares[i] < whole ? shares[i] : whole;
  }
  _exit(write(0, &sum, sizeof sum) == sizeof sum ? 0 : 127);
}
