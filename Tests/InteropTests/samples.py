"""Selects the cases that a long Python test runs, as `Sample` of TestKit does for Swift tests."""

import os
from collections.abc import Iterable, Mapping
from typing import TypeVar

# tools/test derives this number from the commit's hash. Without it, tests run all of their cases.
SAMPLE = int(os.environ["CARILLON_SAMPLE"]) if "CARILLON_SAMPLE" in os.environ else None

T = TypeVar("T")


def one_in(size: int, cases: Iterable[T], sample: int | None = SAMPLE) -> list[T]:
    """Returns at least one case. Any `size` consecutive samples together select every case."""
    cases = list(cases)
    if sample is None or not cases:
        return cases
    size = min(size, len(cases))
    return cases[sample % size :: size]


def share(turns: int, sizes: Mapping[str, int], sample: int | None = SAMPLE) -> set[str]:
    """Divides the names into `turns` groups of about equal size, and returns the sample's group."""
    if sample is None or not sizes:
        return set(sizes)
    groups: list[set[str]] = [set() for _ in range(min(turns, len(sizes)))]
    for name in sorted(sizes, key=lambda name: (-sizes[name], name)):
        min(groups, key=lambda group: sum(sizes[member] for member in group)).add(name)
    return groups[sample % len(groups)]
