"""Replaces the hidden parts of a text with markers, so that a line of JSON stays valid."""

from __future__ import annotations

import re
from collections.abc import Iterable

LINE = re.compile(r"[^\r\n]+")
_OPENING = re.compile(r'[{\[ \t]+(?=")')
_TOKEN = re.compile(
    r'"(?P<string>(?:[^"\\]+|\\.?)*)"?|[{}\[\]:, \t]+'
    r'|(?P<scalar>[-+.0-9Etruefalsn]{1,32})(?![^{}\[\]:," \t])'
)
_ESCAPE = re.compile(r"\\(?:u.{0,4}|.?)")
_STAR = ord("*")


def hide(text: str, ranges: Iterable[tuple[int, int]]) -> str:
    # The character that replaces each character of the text, or 0.
    marks = bytearray(len(text))
    for start, end in ranges:
        marks[start:end] = b"*" * (end - start)
    if _STAR not in marks:
        return text
    return LINE.sub(lambda line: _hide_in_line(line[0], marks[line.start() : line.end()]), text)


def _hide_in_line(line: str, marks: bytearray) -> str:
    opening = _OPENING.match(line)
    if opening and marks.find(_STAR) > opening.end():
        position = opening.end()
        while token := _TOKEN.match(line, position):
            start, position = token.span()
            if _STAR in marks[start:position]:
                marks[start:position] = _marks_of_token(token, marks[start:position])
    parts, position = [], 0
    for run in re.finditer(rb'\*+|"', marks):
        parts += [line[position : run.start()], run[0][:3].decode()]
        position = run.end()
    return "".join(parts) + line[position:]


def _marks_of_token(token: re.Match[str], marks: bytearray) -> bytes:
    """Keeps punctuation, and hides a number or an escape sequence as a whole."""
    if token["string"]:
        for escape in _ESCAPE.finditer(token[0]):
            if _STAR in marks[escape.start() : escape.end()]:
                marks[escape.start() : escape.end()] = b"*" * len(escape[0])
        return (b"\0" + marks[1 : 1 + len(token["string"])]).ljust(len(marks), b"\0")
    if token["scalar"] and len(marks) > 1 and token[0] not in ("true", "false", "null"):
        return b'"' + b"*" * (len(marks) - 2) + b'"'
    return bytes(len(marks))
