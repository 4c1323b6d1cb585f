// Starts a process, with or without a keeper.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <unistd.h>

pid_t carillon_spawn(carillon_spawn_t *spawn) {
  if (spawn->report >= 0) return carillon_start_keeper(spawn);
  pid_t parent = getpid(), child = fork();
  if (child != 0) return child;
  carillon_arrange_descriptors(spawn);
  carillon_exec(spawn, parent);
}
