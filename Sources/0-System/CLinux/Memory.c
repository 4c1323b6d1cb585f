#include <malloc.h>

#include "CLinux.h"

void carillon_trim_memory(void) { malloc_trim(0); }
