// Removes everything from a fork's address space that this target's code does not need. The cost of a
// fork grows with the mappings and pages that it copies.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

// The end of the program's initialized variables.
extern char edata[];

struct range {
  uintptr_t start, end;
};

enum { MAX_NEEDED = 16 };

struct layout {
  struct range needed[MAX_NEEDED];
  int count;
  // The program's constants that contain pointers. Linkers put them before the dynamic section, and the
  // addresses of the C library's functions after it.
  struct range constants;
  uintptr_t addresses_end;
};

static void need(struct layout *layout, uintptr_t start, size_t size) {
  if (layout->count < MAX_NEEDED) layout->needed[layout->count++] = (struct range){start, start + size};
}

static int inspect_library(struct dl_phdr_info *library, size_t size, void *context) {
  (void)size;
  struct layout *layout = context;
  // The program itself and the vDSO have no path.
  const char *name = strrchr(library->dlpi_name, '/');
  if (name && strcmp(name, "/libc.so.6") != 0 && strncmp(name, "/ld-", 4) != 0) return 0;
  uintptr_t start = 0, end = 0;
  for (int i = 0; i < library->dlpi_phnum; i++) {
    const ElfW(Phdr) *segment = library->dlpi_phdr + i;
    uintptr_t address = library->dlpi_addr + segment->p_vaddr;
    if (segment->p_type == PT_GNU_RELRO && (uintptr_t)_DYNAMIC - address < segment->p_memsz) {
      layout->constants = (struct range){address, (uintptr_t)_DYNAMIC};
      layout->addresses_end = address + segment->p_memsz;
    }
    if (segment->p_type != PT_LOAD) continue;
    // Loadable segments are sorted by address.
    if (end == 0) start = address;
    end = address + segment->p_memsz;
  }
  need(layout, start, end - start);
  return 0;
}

// Returns the whole pages within a range.
static struct range pages(struct range range) {
  uintptr_t page = getauxval(AT_PAGESZ), start = (range.start + page - 1) & -page, end = range.end & -page;
  return (struct range){start, start < end ? end : start};
}

static void unmap(struct range range) { munmap((void *)range.start, range.end - range.start); }

// Unmaps the mapping on one line of /proc/self/maps, unless it is needed.
static void unmap_unneeded(char *line, const struct layout *layout) {
  struct range mapping;
  mapping.start = strtoull(line, &line, 16);
  mapping.end = strtoull(line + 1, &line, 16);
  // The permits are shared memory, and the kernel's own mappings, such as the stack, have names in brackets.
  if (line[4] == 's' || strstr(line, " [stack") || strstr(line, " [v")) return;
  for (int i = 0; i < layout->count; i++) {
    if (mapping.start < layout->needed[i].end && layout->needed[i].start < mapping.end) return;
  }
  unmap(mapping);
}

void carillon_shrink(void *buffer, size_t size) {
  struct layout layout = {0};
  need(&layout, (uintptr_t)buffer, size);
  need(&layout, (uintptr_t)&errno, sizeof errno);
  need(&layout, (uintptr_t)pthread_self(), getauxval(AT_PAGESZ));
  dl_iterate_phdr(inspect_library, &layout);
  char *text = buffer;
  size_t length = 0;
  int maps = open("/proc/self/maps", O_RDONLY);
  for (ssize_t count; (count = read(maps, text + length, size - 1 - length)) > 0;) length += (size_t)count;
  close(maps);
  text[length] = 0;
  for (char *end; (end = strchr(text, '\n')); text = end + 1) {
    *end = 0;
    unmap_unneeded(text, &layout);
  }
  unmap(pages(layout.constants));
  // Other constants, such as strings, may share a mapping with the variables. Their pages come back from
  // the program's file when they are read.
  struct range data = pages((struct range){layout.addresses_end, (uintptr_t)edata});
  if (layout.addresses_end) madvise((void *)data.start, data.end - data.start, MADV_DONTNEED);
}

// Binding a symbol at its first call would search the missing libraries.
static bool is_bound_at_start(void) {
  for (const ElfW(Dyn) *entry = _DYNAMIC; entry->d_tag != DT_NULL; entry++) {
    if (entry->d_tag == DT_FLAGS && (entry->d_un.d_val & DF_BIND_NOW)) return true;
  }
  return false;
}

bool carillon_can_shrink(void) {
  // A preloaded library may replace any function of the C library. Before glibc 2.34, libpthread did too.
  struct stat list;
  return __GLIBC_PREREQ(2, 34) && is_bound_at_start() && !getenv("LD_PRELOAD") && !getenv("LD_AUDIT") &&
         (stat("/etc/ld.so.preload", &list) != 0 || list.st_size == 0);
}
