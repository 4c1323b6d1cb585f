"""share.py BACKING MOUNT_POINT: a FUSE file system that stands in for a network share.

It squashes root, as NFS does by default: only other users see anything below `home`. While the file
BACKING/down exists it accepts requests and answers none, and not even SIGKILL ends a process that waits.
"""

import errno
import os
import sys
import time

import fusepy


class Share(fusepy.Operations):
    def __call__(self, operation, path, *arguments):
        while os.path.exists(f"{sys.argv[1]}/down"):
            time.sleep(0.1)
        if path.startswith("/home/") and fusepy.fuse_get_context()[0] == 0:
            raise fusepy.FuseOSError(errno.EACCES)
        return super().__call__(operation, sys.argv[1] + path, *arguments)

    def getattr(self, path, handle=None):
        status = os.lstat(path)
        return {key: getattr(status, key) for key in ("st_mode", "st_nlink", "st_size", "st_uid")}

    def readdir(self, path, handle):
        return os.listdir(path)

    def read(self, path, size, offset, handle):
        with open(path, "rb") as file:
            return os.pread(file.fileno(), size, offset)

    def mkdir(self, path, mode):
        os.mkdir(path, mode)


fusepy.FUSE(
    Share(), sys.argv[2], foreground=True, allow_other=True, attr_timeout=0, entry_timeout=0
)
