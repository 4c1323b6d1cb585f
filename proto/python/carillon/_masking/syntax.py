"""Parses an ECMAScript regular expression. The cluster has already checked its syntax and size."""

from __future__ import annotations

import functools
import re
import unicodedata
from collections.abc import Callable
from dataclasses import dataclass

from . import emoji

Test = Callable[[str], bool]

_ESCAPE = r"\\(?:[pPu]\{[^}]*\}|u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|u\w{4}|x\w\w|c[a-zA-Z]|.)"
_TOKEN = re.compile(
    rf"{_ESCAPE}|\[(?:\\.|[^\]\\])*\]|\((?:\?(?::|<?[=!]|<[^>]+>))?|(?:[*+?]|\{{\d+,?\d*\}})\??|.",
    re.DOTALL,
)
_MEMBER = re.compile(rf"({_ESCAPE}|.)(?:-({_ESCAPE}|.))?", re.DOTALL)
_COUNTS = {"*": "{0,}", "+": "{1,}", "?": "{0,1}"}
_SHORTHANDS = {
    ".": r"[^\n\r\u2028\u2029]",
    "^": "(?<![^])",
    "$": "(?![^])",
    r"\b": r"(?<=\w)(?!\w)|(?<!\w)(?=\w)",
    r"\B": r"(?!\b)",
}
_CLASSES = {
    "d": "[0-9]",
    "w": "[0-9A-Za-z_]",
    "s": r"[\t-\r\p{Z}\ufeff]",
    "ASCII": r"[\0-\x7f]",
    "Any": "[^]",
}
_CATEGORIES = {
    "Letter": "L",
    "Lowercase_Letter": "Ll",
    "Uppercase_Letter": "Lu",
    "Mark": "M",
    "Number": "N",
    "Decimal_Number": "Nd",
    "digit": "Nd",
    "Punctuation": "P",
    "Symbol": "S",
    "Separator": "Z",
    "Control": "Cc",
}
_CONTROLS = dict(zip("bfnrtv0", "\b\f\n\r\t\v\0"))


@dataclass(frozen=True, eq=False)
class Part:
    #: `character`, `sequence`, `choice`, `star`, or the opening of a lookaround, such as `(?<=`.
    kind: str
    parts: tuple[Part, ...] = ()
    accepts: Test | None = None


@functools.lru_cache(maxsize=256)
def parse(rule: str) -> Part:
    """Parses a rule. Raises `ValueError` for unsupported syntax."""
    return _group(_TOKEN.findall(rule + ")")[::-1])


def _group(tokens: list[str]) -> Part:
    choices: list[list[Part]] = [[]]
    while tokens:
        token, parts = tokens.pop(), choices[-1]
        if token == ")":
            return Part("choice", tuple(Part("sequence", tuple(one)) for one in choices))
        if token == "|":
            choices.append([])
        elif token.startswith("("):
            inner = _group(tokens)
            parts.append(Part(token, (inner,)) if token[-1] in "=!" else inner)
        elif count := re.match(r"\{(\d+)(,?)(\d*)", _COUNTS.get(token[0], token)):
            if not parts:
                raise ValueError("nothing to repeat")
            part, least = parts.pop(), int(count[1])
            parts += [part] * least
            if count[3]:
                parts += [Part("choice", (part, Part("sequence")))] * (int(count[3]) - least)
            elif count[2]:
                parts.append(Part("star", (part,)))
        elif token in _SHORTHANDS:
            parts.append(parse(_SHORTHANDS[token]))
        else:
            parts.append(Part("character", accepts=functools.lru_cache(256)(_test(token))))
    raise ValueError("a group is not closed")


def _test(token: str) -> Test:
    if token.startswith("[") and token != "[":
        is_negated = token[1] == "^"
        tests = [_range(*ends) for ends in _MEMBER.findall(token[1 + is_negated : -1])]
        return lambda one: any(test(one) for test in tests) != is_negated
    if not _is_class(token):
        return _character(token).__eq__
    name, is_negated = token[3:-1].rpartition("=")[2] or token[1].lower(), token[1].isupper()
    if name in _CLASSES:
        test = _test(_CLASSES[name])
        return lambda one: test(one) != is_negated
    if name in emoji.PROPERTIES:
        ranges = [one.split("-") for one in emoji.PROPERTIES[name].split()]
        codes = {code for ends in ranges for code in range(int(ends[0], 16), int(ends[-1], 16) + 1)}
        return lambda one: (ord(one) in codes) != is_negated
    category = _CATEGORIES.get(name, name)
    if not re.fullmatch("[CLMNPSZ][a-z]?", category):
        raise ValueError(f"unknown property {name}")
    return lambda one: unicodedata.category(one).startswith(category) != is_negated


def _range(first: str, last: str) -> Test:
    if not last:
        return _test(first)
    if _is_class(first) or _is_class(last):
        return _test(rf"[\-{first}{last}]")
    low, high = _character(first), _character(last)
    return lambda one: low <= one <= high


def _is_class(token: str) -> bool:
    return len(token) > 1 and token[1] in "dDwWsSpP"


def _character(token: str) -> str:
    if len(token) <= 2:
        return _CONTROLS.get(token[1:], token[-1])
    if token[1] == "c":
        return chr(ord(token[2]) % 32)
    if token.count("\\") == 2:
        return bytes.fromhex(token.replace("\\u", "")).decode("utf-16-be")
    return chr(int(token[2:].strip("{}"), 16))
