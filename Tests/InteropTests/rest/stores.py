"""Reads the store of a node, whose files are compressed."""

import ctypes
import ctypes.util
from ctypes import byref, c_char_p, c_size_t, c_ubyte, c_void_p


def records(directory):
    """The keys and values of the RocksDB below a data directory, joined."""
    library = ctypes.CDLL(ctypes.util.find_library("rocksdb"))

    def call(name, *arguments, result=c_void_p):
        function = getattr(library, f"rocksdb_{name}")
        function.restype = result
        return result(function(*arguments))

    path = min(directory.glob("state/**/CURRENT"), key=lambda one: len(one.parts)).parent
    error, size, found = c_char_p(), c_size_t(), []
    store = call("open_for_read_only", call("options_create"), bytes(path), 0, byref(error))
    if error.value:
        raise OSError(error.value.decode())
    cursor = call("create_iterator", store, call("readoptions_create"))
    call("iter_seek_to_first", cursor)
    while call("iter_valid", cursor, result=c_ubyte):
        for part in ("iter_key", "iter_value"):
            found.append(ctypes.string_at(call(part, cursor, byref(size)), size.value))
        call("iter_next", cursor)
    call("iter_destroy", cursor)
    call("close", store)
    return b"".join(found)


def has_flushed(directory, content):
    """Whether a running node's store has this. A compaction can remove a file during the read."""
    try:
        return content in records(directory)
    except OSError:
        return False
