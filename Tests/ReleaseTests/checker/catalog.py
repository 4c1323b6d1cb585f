"""The kits, and the archives that a kit can have."""

from dataclasses import dataclass
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[1]
# These three hold the same cluster, and share the part `cluster` and the file expected.json.
CLUSTER_ARCHIVES = "killed", "stopped", "backup"
# The first port of each archive's nodes, which their data records. A scenario has ten ports.
PORTS = dict.fromkeys([*CLUSTER_ARCHIVES, "access", "features", "runs"], 7861) | {
    "incidents": 7850,
    "people": 7840,
    "flows": 7830,
    "hosts": 7820,
    "bucket": 7810,
    "teams": 7800,
    "editions": 7790,
    "watching": 7780,
}


@dataclass(frozen=True)
class Kit:
    folder: Path

    @property
    def version(self) -> str:
        lines = (self.folder / "release").read_text().splitlines()
        return dict(line.split() for line in lines)["version"]

    @property
    def numbers(self) -> list[int]:
        return [int(number) for number in self.version.split("-")[0].split(".")]

    def is_before(self, version: str) -> bool:
        return self.numbers < [int(number) for number in version.split(".")]

    @property
    def archives(self) -> list[str]:
        return sorted(path.name.split(".")[0] for path in self.folder.glob("data/*.xz"))


def all_kits() -> list[Kit]:
    """Returns the repository's kits, the oldest first."""
    kits = [Kit(path.parent) for path in FOLDER.glob("*/release")]
    return sorted(kits, key=lambda kit: kit.numbers)
