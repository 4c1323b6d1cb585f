"""Finds a secret value in the various encodings in which programs print it."""

from __future__ import annotations

import base64
import bisect
import contextlib
import json
import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote, quote_plus

from .patterns import PASSWORD_NAME

MIN_BYTES = 4
_KEPT_IN_URLS = ("", "/", "!*'()", "*", "$&+,;=", "!*'();/?:@&=+$,#")
_CONTROL_LETTERS = dict(zip("\a\b\t\n\v\f\r\x1b", "abtnvfrE"))
_WRAP = re.compile(r"[\r\n](?<=[\w+/-]{60}[\r\n])\s*")


def forms(value: bytes) -> set[str]:
    core = value.strip()
    if len(core) < MIN_BYTES:
        return set()
    found = {*_escaped(core), *_base64(core), base64.b64encode(value).decode()}
    found.update(line.strip() for line in core.decode(errors="replace").split("\n"))
    with contextlib.suppress(ValueError, RecursionError):
        parsed = json.loads(core)
        found |= {
            str(parsed),
            json.dumps(parsed),
            json.dumps(parsed, ensure_ascii=False, separators=(",", ":")),
        }
        for password in _passwords(parsed):
            found.update(_escaped(password.encode()))
    return {form for form in found if len(form.encode(errors="replace")) >= MIN_BYTES}


def find(all_forms: set[str], text: str) -> Iterator[tuple[int, int]]:
    if not all_forms:
        return
    yield from _places(all_forms, text)
    # Search again without the line breaks of wrapped base64.
    joints, removed = [], [0]
    for wrap in _WRAP.finditer(text):
        joints.append(wrap.start() - removed[-1])
        removed.append(removed[-1] + len(wrap[0]))
    if joints:
        for start, end in _places(all_forms, _WRAP.sub("", text)):
            yield (
                start + removed[bisect.bisect(joints, start)],
                end + removed[bisect.bisect_left(joints, end)],
            )


def beginnings(all_forms: set[str], text: str) -> Iterator[tuple[int, int]]:
    """Finds secrets that are cut off by the end of the text."""
    for form in all_forms:
        start = max(0, len(text) - len(form)) - 1
        while (start := text.find(form[0], start + 1)) >= 0:
            if form.startswith(text[start:]):
                yield start, len(text)
                break


def _places(all_forms: set[str], text: str) -> Iterator[tuple[int, int]]:
    for form in all_forms:
        start = -1
        while (start := text.find(form, start + 1)) >= 0:
            yield start, start + len(form)


def _escaped(value: bytes) -> Iterator[str]:
    text = value.decode(errors="replace")
    yield from (text, text.replace("'", "'\"'\"'"), *_quoted_by_shells(text))
    # `repr` escapes an apostrophe only beside a double quote.
    yield from (
        repr(text)[1:-1],
        repr(text + '"')[1:-2],
        repr(value)[2:-1],
        repr(value + b'"')[2:-2],
    )
    for url in {escape(value, kept) for kept in _KEPT_IN_URLS for escape in (quote, quote_plus)}:
        yield from (url, url.replace("~", "%7E"), re.sub("%..", lambda code: code[0].lower(), url))
    for is_ascii in False, True:
        string = json.dumps(text, ensure_ascii=is_ascii)[1:-1]
        yield from (string, string.replace("/", "\\/"))
        yield re.sub("[<>&]", lambda sign: f"\\u{ord(sign[0]):04x}", string)


def _quoted_by_shells(text: str) -> Iterator[str]:
    """Yields the text as escaped in shell traces, variable lists and `printf %q`, without outer quotes."""
    yield text.replace("'", "'\\''")
    yield re.sub("'+", lambda run: f"'\"{run[0]}\"'", text)[: -2 if text.endswith("'") else None]
    yield re.sub(r'["$\\`]', r"\\\g<0>", text)
    yield re.sub(r"""[ !"$&'()*,;<>?\[\\\]^`{|}]|^#|(?<![^:=])~""", r"\\\g<0>", text)
    # Bash uses $'…' for a value with characters that its locale cannot print.
    for unprintable in r"[\0-\x1f\x7f]", r"[^ -~]":
        yield re.sub(unprintable, _bash_escape, re.sub(r"['\\]", r"\\\g<0>", text))


def _bash_escape(found: re.Match[str]) -> str:
    letter = _CONTROL_LETTERS.get(found[0])
    return f"\\{letter}" if letter else "".join(f"\\{byte:03o}" for byte in found[0].encode())


def _base64(value: bytes) -> Iterator[str]:
    """Yields the value's base64 forms at each alignment, both inside and at the end of a longer text.

    Inside a text, the characters that depend on neighbouring bytes are omitted.
    """
    for offset in range(3):
        shifted, first = bytes(offset) + value, (offset * 8 + 5) // 6
        for alphabet in b"+/", b"-_":
            text = base64.b64encode(shifted, alphabet).decode()
            yield from (text[first : len(shifted) * 8 // 6], text[first:])
            yield base64.b64encode(shifted + b"\n", alphabet).decode()[first:]


def _passwords(value: Any, is_named: bool = False) -> Iterator[str]:
    if isinstance(value, str) and is_named and len(value) >= MIN_BYTES:
        yield value
    elif isinstance(value, list):
        for item in value:
            yield from _passwords(item, is_named)
    elif isinstance(value, dict):
        for key, item in value.items():
            yield from _passwords(item, bool(re.search(f"(?i)({PASSWORD_NAME})$", key)))
