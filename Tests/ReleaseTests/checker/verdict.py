"""Runs the checks as unittest's cases, and compares values."""

import unittest
from collections.abc import Callable
from typing import Any, TypeVar

from nodes import eventually

T = TypeVar("T")
_prefix, _result = "", unittest.TestResult()


class Check(unittest.FunctionTestCase):
    def __init__(self, body: Callable[[], object], rule: str) -> None:
        super().__init__(body, description=rule)
        self.name = f"test_{_result.testsRun + 1}"

    def id(self) -> str:
        return f"{_prefix}.{self.name}"

    def __str__(self) -> str:
        return f"{self.name} ({self.id()})"


def begin(prefix: str, result: unittest.TestResult) -> None:
    global _prefix, _result
    _prefix, _result = prefix, result


def check(rule: str, applies: bool = True) -> Callable[[Callable[[], object]], None]:
    """Runs the decorated function at once. `applies` is false if the kit lacks the data for it."""

    def run(body: Callable[[], object]) -> None:
        if applies:
            Check(body, rule).run(_result)

    return run


def same(found: Any, wanted: Any, what: str = "") -> None:
    if found != wanted:
        raise AssertionError(f"{what + ': ' if what else ''}{wanted!r:.400} became {found!r:.400}")


def covers(found: Any, wanted: Any, what: str = "") -> None:
    """Like `same`, but a message may have more fields than are wanted. A user's own data may not."""
    is_own = what.endswith(("labels", "headers", "payload", "result", "config"))
    if isinstance(wanted, dict) and isinstance(found, dict) and not is_own:
        for name, value in wanted.items():
            covers(found.get(name), value, f"{what}.{name}".lstrip("."))
    elif isinstance(wanted, list) and isinstance(found, list) and what.endswith("counts"):
        same([one for one in found if one in wanted], wanted, what)
    else:
        same(found, wanted, what)


def until(condition: Callable[[], T | None], what: str) -> T:
    return eventually(what, condition, 120)
