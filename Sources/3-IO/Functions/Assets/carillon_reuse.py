"""Forks a process that has imported a handler, once for each attempt.

Sandbox/CallChannel.swift describes the protocol.
"""

from __future__ import annotations

import _signal
import _thread
import gc
import os
import sys

CALLS, REPLIES, VARIABLES = 5, 6, 7


class Directories:
    """Restores the attempt's directories to the entries that they had after the import."""

    def __init__(self, paths: list[str]) -> None:
        self.entries: dict[str, set[str]] = {}
        self.mounts = read_mounts()
        for path in paths:
            prefix = os.fsencode(os.path.realpath(path)).replace(b" ", rb"\040") + b"/"
            for directory, folders, files in os.walk(path):
                self.entries[directory] = {*folders, *files}
                if prefix in self.mounts:
                    break  # The files of a mounted directory are not the attempt's.

    def restore(self) -> None:
        for directory, kept in self.entries.items():
            added = set(os.listdir(directory)) - kept
            if os.path.islink(directory) or (added and read_mounts() != self.mounts):
                raise OSError("the removal might reach files outside the directory")
            for name in added:
                remove(f"{directory}/{name}")


def read_mounts() -> bytes:
    with open("/proc/self/mountinfo", "rb") as file:
        return file.read()


def remove(path: str) -> None:
    try:
        os.unlink(path)
    except IsADirectoryError:
        import shutil

        shutil.rmtree(path)


def reply(number: int) -> None:
    os.write(REPLIES, number.to_bytes(8, "little"))


def update_environment() -> None:
    for entry in os.pread(VARIABLES, os.fstat(VARIABLES).st_size, 0).split(b"\0")[:-1]:
        name, is_set, value = entry.partition(b"=")
        if is_set:
            os.environb[name] = value
        else:
            os.environb.pop(name, None)


def wait_for_attempt(child: int) -> None:
    """Reports a success. After a failure, this process ends in the same way as the child."""
    _, status, usage = os.wait4(child, 0)
    if os.WIFSIGNALED(status):
        number = os.WTERMSIG(status)
        if number != _signal.SIGKILL:
            _signal.signal(number, _signal.SIG_DFL)
        _signal.pthread_sigmask(_signal.SIG_UNBLOCK, [number])
        os.kill(os.getpid(), number)
    if status:
        os._exit(os.WEXITSTATUS(status) or 1)
    reply(max(1, usage.ru_maxrss))


def fork_for_each_attempt(paths: list[str]) -> bool:
    """Returns only in the children, with whether the child runs the process's first attempt."""
    directories = Directories(paths)
    if _thread._count():
        text = "warning: with reuse, threads that start during the import do not exist in attempts"
        print(text, file=sys.stderr, flush=True)
    if weakref := sys.modules.get("weakref"):
        # Otherwise the first child would delete the module's temporary directories when it exits.
        for finalizer in list(weakref.finalize._registry):
            finalizer.atexit = False
    # A collection in a child would copy every page that has an object.
    gc.freeze()
    # SIGTERM goes to the whole process group, and the handlers are meant for the child.
    mask = _signal.pthread_sigmask(_signal.SIG_BLOCK, [_signal.SIGTERM])
    handlers = {
        _signal.SIGTERM: _signal.signal(_signal.SIGTERM, lambda *_: None),
        _signal.SIGCHLD: _signal.signal(_signal.SIGCHLD, _signal.SIG_DFL),
    }
    is_first = True
    while child := os.fork():
        wait_for_attempt(child)
        if not os.read(CALLS, 1):
            os._exit(0)
        directories.restore()
        if outputs := os.environ.get("CARILLON_OUTPUT"):
            os.truncate(outputs, 0)
        update_environment()
        is_first = False
    for number, handler in handlers.items():
        _signal.signal(number, handler or _signal.SIG_DFL)
    _signal.pthread_sigmask(_signal.SIG_SETMASK, mask)
    if not is_first:
        reply(0)
    for descriptor in (CALLS, REPLIES, VARIABLES):
        os.close(descriptor)
    return is_first
