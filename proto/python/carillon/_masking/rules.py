"""Applies the masking rules of a job or a cluster to a line.

This module does not use `re` for the rules, because `re` can backtrack without limit while holding the
GIL, so one rule could make a worker lose all its leases. Instead, an integer represents a set of
positions, and each part of a rule maps one set to the next.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from .syntax import Part, parse

_MAX_STEPS_PER_CHARACTER = 64
_MAX_STEPS = 200_000


def find(rules: Sequence[str], text: str) -> list[tuple[int, int]]:
    """Returns the matching ranges, or the whole line if a rule cannot be parsed or takes too long."""
    if not rules:
        return []
    line, covered = _Line(text), 0
    try:
        for rule in rules:
            covered |= line.covered(parse(rule), line.everywhere, line.everywhere)
    except (ValueError, RecursionError):
        return [(0, len(text))]
    return [run.span() for run in re.finditer("1+", f"{covered:b}"[::-1])]


class _Line:
    def __init__(self, text: str) -> None:
        self.everywhere = (2 << len(text)) - 1
        self._reversed = text[::-1]
        self._steps = min(_MAX_STEPS, _MAX_STEPS_PER_CHARACTER * (len(text) + 256))
        self._known: dict[Part, int] = {}

    def covered(self, part: Part, starts: int, ends: int) -> int:
        """Returns the characters covered by matches from one of `starts` to one of `ends`."""
        covered = 0
        if part.kind == "character":
            covered = starts & self._places(part) & ends >> 1
        elif part.kind == "star":
            covered = self.covered(
                part.parts[0], self._move(part, starts), self._move(part, ends, True)
            )
        elif part.kind == "choice":
            for one in part.parts:
                covered |= self.covered(one, starts, ends)
        elif part.kind == "sequence":
            reached = [starts]
            for one in part.parts:
                reached.append(self._move(one, reached[-1]))
            ends &= reached.pop()
            for one in reversed(part.parts) if ends else ():
                covered |= self.covered(one, reached.pop(), ends)
                ends = self._move(one, ends, True)
        return covered

    def _move(self, part: Part, positions: int, backwards: bool = False) -> int:
        if not positions:
            return 0
        self._steps -= 1
        if self._steps < 0:
            raise ValueError("the rules take too many steps")
        if part.kind == "character":
            places = self._places(part)
            return positions >> 1 & places if backwards else (positions & places) << 1
        if part.kind == "sequence":
            for one in reversed(part.parts) if backwards else part.parts:
                positions = self._move(one, positions, backwards)
        elif part.kind == "choice":
            starts, positions = positions, 0
            for one in part.parts:
                positions |= self._move(one, starts, backwards)
        elif part.kind == "star":
            new = positions
            while new := self._move(part.parts[0], new, backwards) & ~positions:
                positions |= new
        else:
            positions &= self._places(part)
        return positions

    def _places(self, part: Part) -> int:
        """Returns the positions at which a character or a lookaround matches."""
        if part not in self._known:
            if part.accepts:
                digits = {ord(one): "01"[part.accepts(one)] for one in set(self._reversed)}
                places = int(self._reversed.translate(digits), 2)
            else:
                places = self._move(part.parts[0], self.everywhere, "<" not in part.kind)
            self._known[part] = places ^ self.everywhere if "!" in part.kind else places
        return self._known[part]
