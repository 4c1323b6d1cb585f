// A library that makes a program's disk slow or makes it fail. When preloaded, it replaces fsync and
// fdatasync. Each call reads the file named by CARILLON_SLOW_DISK, which contains one setting:
//
//     delay MICROSECONDS  wait before each sync
//     error               each sync fails with EIO and syncs nothing
//     error once          only the next sync fails
//     error at N          only the Nth sync of the process fails
//     (empty)             no fault
//
// Each delayed or failed sync adds one byte to the file of that name with the suffix ".struck".
#ifndef CARILLON_CSLOWDISK_H
#define CARILLON_CSLOWDISK_H

#include <stdint.h>

// Returns the setting for the next sync: the microseconds to wait, -1 for errors, -2 for one error, or
// 0 for no fault.
int64_t carillon_slow_disk_setting(void);

#endif
