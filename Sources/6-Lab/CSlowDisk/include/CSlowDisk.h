// A library that makes a program's disk slow, hang or fail. When preloaded, it replaces fsync,
// fdatasync, pread and mkdir. The file named by CARILLON_SLOW_DISK contains one setting:
//
//     delay MICROSECONDS  wait before each sync
//     delay MIN MAX       wait for a random number of microseconds before each sync
//     error               each sync fails with EIO and syncs nothing
//     error once          only the next sync fails
//     error at N          only the Nth sync of the process fails
//     hang state-reads    pread hangs in the state store
//     hang state-writes   syncs and mkdir hang in the state store
//     hang all            all of these calls hang in the whole data directory
//     (empty)             no fault
//
// A call hangs until the setting changes, and only if CARILLON_SLOW_DISK_DATA names the data directory.
// Each affected call adds one byte to a file with the settings file's name and the suffix ".struck".
#ifndef CARILLON_CSLOWDISK_H
#define CARILLON_CSLOWDISK_H

#include <stdint.h>

// Returns the setting for the next sync: the microseconds to wait, -1 for errors, -2 for one error, or
// 0 for no fault.
int64_t carillon_slow_disk_setting(void);

#endif
