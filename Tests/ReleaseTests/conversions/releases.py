"""The releases whose data these tests open, and their programs, which are not in the repository."""

import os
from functools import cache
from pathlib import Path
from typing import NamedTuple

from checker.catalog import all_kits
from previous import unpacked

VARIABLE = "CARILLON_OLD_RELEASES"
ADVICE = f"set {VARIABLE} to a directory that has COMMIT/bin for each kit in Tests/ReleaseTests"


class Release(NamedTuple):
    name: str
    machine_version: int

    def programs(self) -> Path:
        return find_programs(self.name)


@cache
def find_programs(name: str) -> Path:
    if not os.environ.get(VARIABLE):
        raise FileNotFoundError(f"the programs of {name} are missing: {ADVICE}")
    [commit] = [kit.folder.name for kit in all_kits() if kit.version == name]
    return unpacked(Path(os.environ[VARIABLE]).resolve() / commit / "bin", ADVICE)


CONVERTED = [
    Release("0.1.0", 2),
    Release("0.2.0", 8),
    Release("0.3.0", 9),
    Release("0.4.0", 10),
    Release("0.5.0", 11),
]
# The last release that has the rules of all earlier ones, and therefore replays their logs exactly.
REFERENCE = Release("0.6.0", 12)
RELEASES = [*CONVERTED, REFERENCE]
