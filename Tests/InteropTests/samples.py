"""Shortens long Python tests, as `Sample` of TestKit does for Swift tests."""

import os
from collections.abc import Iterable
from typing import TypeVar

# tools/test sets this number unless it runs with --full. A test may use its value only as a seed.
SAMPLE = int(os.environ["CARILLON_SAMPLE"]) if "CARILLON_SAMPLE" in os.environ else None

T = TypeVar("T")


def one_in(size: int, cases: Iterable[T]) -> list[T]:
    """Returns the same one in `size` cases in every short run, or all cases in a full run."""
    return list(cases)[:: 1 if SAMPLE is None else size]
