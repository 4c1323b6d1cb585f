// A library that makes the disk of a program slow or lets it fail. Preloaded, it replaces fsync and
// fdatasync. Each call reads the file named by CARILLON_SLOW_DISK, which contains one setting:
//
//   delay MICROSECONDS  waits before each sync
//   error               each sync fails with EIO and syncs nothing
//   error once          the same, for the next sync only
//   error at N          the same, for the Nth sync of the process only
//   (empty)             no fault
//
// Each delayed or failed sync adds one byte to the file of that name with the suffix ".struck".
#ifndef CARILLON_CSLOWDISK_H
#define CARILLON_CSLOWDISK_H

#include <stdint.h>

// The setting for the next sync: microseconds to wait, -1 for errors, -2 for one error, 0 for no fault.
int64_t carillon_slow_disk_setting(void);

#endif
