// Makes keepers small. Most of the cost of a fork is in copying and destroying the mappings of dozens of
// shared libraries, and in the page faults on the parent's heap afterwards. A keeper runs only this
// target's C code, so MADV_DONTFORK leaves both out (docs/internals/decisions/0056-small-keeper.md).
#define _GNU_SOURCE
#include "AfterFork.h"

#include <link.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static bool is_enabled, omits_memory;
static uintptr_t heap_start;

__attribute__((constructor)) static void note_heap_start(void) { heap_start = (uintptr_t)sbrk(0); }

// The program's constants that contain pointers fill hundreds of pages, and a keeper uses none of them.
// Linkers put them before the dynamic section, and the addresses of the C library's functions after it.
static void advise_program(const struct dl_phdr_info *program, int advice) {
  uintptr_t page = getauxval(AT_PAGESZ), end = (uintptr_t)_DYNAMIC & -page;
  for (int i = 0; i < program->dlpi_phnum; i++) {
    const ElfW(Phdr) *segment = program->dlpi_phdr + i;
    uintptr_t start = (program->dlpi_addr + segment->p_vaddr + page - 1) & -page;
    if (segment->p_type == PT_GNU_RELRO && start < end && end - start <= segment->p_memsz) {
      madvise((void *)start, end - start, advice);
    }
  }
}

static int advise_library(struct dl_phdr_info *library, size_t size, void *advice) {
  (void)size;
  if (!*library->dlpi_name) advise_program(library, *(int *)advice);
  // The program itself and the vDSO have no path.
  const char *name = strrchr(library->dlpi_name, '/');
  if (!name || strcmp(name, "/libc.so.6") == 0 || strncmp(name, "/ld-", 4) == 0) return 0;
  uintptr_t start = UINTPTR_MAX, end = 0;
  for (int i = 0; i < library->dlpi_phnum; i++) {
    const ElfW(Phdr) *segment = library->dlpi_phdr + i;
    if (segment->p_type != PT_LOAD) continue;
    // Loadable segments are sorted by address.
    if (end == 0) start = segment->p_vaddr & -getauxval(AT_PAGESZ);
    end = segment->p_vaddr + segment->p_memsz;
  }
  if (start < end) madvise((void *)(library->dlpi_addr + start), end - start, *(int *)advice);
  return 0;
}

void carillon_prepare_fork(bool is_small) {
  is_small = is_small && is_enabled;
  if (!is_small && !omits_memory) return;
  int advice = is_small ? MADV_DONTFORK : MADV_DOFORK;
  if (is_small != omits_memory) dl_iterate_phdr(advise_library, &advice);
  omits_memory = is_small;
  // The heap may have grown since the last fork.
  uintptr_t page = getauxval(AT_PAGESZ);
  uintptr_t start = (heap_start + page - 1) & -page, end = (uintptr_t)sbrk(0);
  if (start < end) madvise((void *)start, end - start, advice);
}

static void prepare_whole_fork(void) { carillon_prepare_fork(false); }

// Binding a symbol at its first call would search the missing libraries.
static bool is_bound_at_start(void) {
  for (const ElfW(Dyn) *entry = _DYNAMIC; entry->d_tag != DT_NULL; entry++) {
    if (entry->d_tag == DT_FLAGS && (entry->d_un.d_val & DF_BIND_NOW)) return true;
  }
  return false;
}

// A preloaded library may replace any function of the C library. Before glibc 2.34, libpthread did too.
static bool may_call_other_libraries(void) {
  struct stat list;
  return !__GLIBC_PREREQ(2, 34) || getenv("LD_PRELOAD") || getenv("LD_AUDIT") ||
         (stat("/etc/ld.so.preload", &list) == 0 && list.st_size > 0);
}

bool carillon_use_small_forks(bool wanted) {
  // The atfork handler gives every ordinary fork the whole address space.
  is_enabled = wanted && is_bound_at_start() && !may_call_other_libraries() &&
               pthread_atfork(prepare_whole_fork, NULL, NULL) == 0;
  return is_enabled;
}

pid_t carillon_clone(long flags) {
  return (pid_t)syscall(SYS_clone, flags | SIGCHLD, NULL, NULL, NULL, NULL);
}
