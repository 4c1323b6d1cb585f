"""Reads callgrind profiles. Chapter 3 of Valgrind's technical documentation describes the format."""

import re
from collections import Counter
from pathlib import Path

from wire import Failure

ALLOCATOR = re.compile(
    r"(__libc_|__wrap_)?(malloc|calloc|realloc|(posix_)?memalign|aligned_alloc)($|['@])"
)
# RocksDB draws the heights of its skip list from a generator that it seeds with the thread's address. An
# insertion therefore costs up to a fifth more or less after any change to the program or its stack size.
RANDOM_WORK = re.compile(r"rocksdb::InlineSkipList<.*>::Insert<")


def read(path: Path) -> tuple[int, int, bool]:
    """Returns a thread's instruction and allocation counts, and whether it runs an event loop."""
    names: dict[str, str] = {}
    current = {"fn": "", "cfn": ""}
    instructions = allocations = random_work = 0
    is_random = False
    for line in path.read_text(errors="replace").splitlines():
        key, _, value = line.partition("=")
        if key in current:
            number, _, name = value.partition(" ")
            current[key] = names.setdefault(number, name)
            is_random = bool(RANDOM_WORK.search(current["fn"]))
        elif key == "calls":
            if ALLOCATOR.match(current["cfn"]) and not ALLOCATOR.match(current["fn"]):
                allocations += int(value.split()[0])
        elif line.startswith("totals:"):
            instructions = int(line.split()[1]) - random_work
        elif is_random and (cost := re.fullmatch(r"[-+*\d]+ (\d+)", line)):
            random_work += int(cost[1])
    return instructions, allocations, any(re.match("epoll_p?wait", name) for name in names.values())


def collect(folder: Path, role: str, work: str) -> Counter[str]:
    """Totals the counts in a node's last dump, and renames the dump's files after the workload."""
    sums: Counter[str] = Counter()
    threads = sorted(((read(path), path) for path in folder.glob(f"{role}.out.*-*")), reverse=True)
    for rank, ((instructions, allocations, is_loop), path) in enumerate(threads):
        part = "loop" if is_loop and not sums["loop_instructions"] else "other"
        sums[f"{part}_instructions"] += instructions
        sums[f"{part}_allocations"] += allocations
        if instructions:
            path.rename(folder / f"{work}.{role}.{part}{rank if part == 'other' else ''}")
        else:
            path.unlink()
    if not sums["loop_allocations"]:
        raise Failure(f"the {role}'s profile of {work} shows no event loop that calls malloc")
    return sums
