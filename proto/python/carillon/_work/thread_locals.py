"""Finds out whether a thread has used any `threading.local`.

Python has no interface for this, so the counters read CPython's own bookkeeping, and change nothing. A
counter is trusted only if it passes a test on this interpreter. Otherwise, every thread counts as used.
"""

from __future__ import annotations

import contextlib
import functools
import gc
import sys
import threading
from collections.abc import Callable

Counter = Callable[[], int]


def watch() -> Callable[[], bool]:
    """Returns a function that tells whether the calling thread has gained thread-local state since."""
    make = _working_counter()
    if make is None:
        return lambda: True
    # Some libraries keep their state in attributes of the thread instead.
    count, attributes = make(), vars(threading.current_thread())
    before = count(), len(attributes)
    return lambda: (count(), len(attributes)) != before


@functools.cache
def _working_counter() -> Callable[[], Counter] | None:
    for make in _state_entries, _key_references:
        with contextlib.suppress(Exception):
            count = make()
            before, local = count(), threading.local()
            during = count()
            del local
            if count() == before < during:
                return make
    return None


def _state_entries() -> Counter:
    """In older versions of CPython, each local has an entry in the dictionary of the thread's state."""
    import ctypes  # Some builds of Python do not have it.

    # The reference is borrowed, so `py_object` must not be the result type.
    address = ctypes.PYFUNCTYPE(ctypes.c_void_p)(("PyThreadState_GetDict", ctypes.pythonapi))()
    state = ctypes.cast(address, ctypes.py_object).value
    return lambda: len(state) - ("Py_Repr" in state)  # `repr` leaves an empty list there.


def _key_references() -> Counter:
    """In newer versions, each local has a dictionary in which one object is the thread's key."""
    local = threading.local()
    tables = [one for one in gc.get_referents(local) if isinstance(one, dict)]
    [key] = [key for table in tables for key, value in table.items() if value is local.__dict__]
    return lambda: sys.getrefcount(key)
