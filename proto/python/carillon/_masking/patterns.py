"""The default masking patterns. Each examines a bounded range around a keyword, so matching is linear."""

from __future__ import annotations

import re
from collections.abc import Iterator

PASSWORD_NAME = "pass(?:word|wd|phrase)|_pass|[_;]pwd|(?:api|access|secret|private|account)[_-]?key|secret|token"
_BEGINNING = re.compile(
    rf"""(?P<name>{PASSWORD_NAME})(?P<quote>["'\\]{{0,2}})(?P<gap>[ \t]{{0,32}})(?P<sign>[=:])>?"""
    r"|(?P<header>authorization[\W_]{0,8}(?:bearer|basic|token) )|(?P<bearer>bearer )|--password ",
    re.IGNORECASE | re.ASCII,
)
_WORDS = ("pass", "pwd", "key", "secret", "token", "bearer", "basic")
_OPENING = re.compile(r"""[ \t]{0,32}(["']|\\"|)""")
_QUOTED = {'"': r'(?:\\.?|[^"])*', "'": r"(?:\\.?|[^'])*", '\\"': r'(?:\\\\\\.?|\\[^"]|[^"\\])*'}
_WORD = re.compile(r"""[^\s"'\\,;&)\]}]{8,21}""")
_URL = re.compile(r'://[^\s/":]{0,4096}:([^\s/"]{0,4096})@')
_KEY = re.compile(r"-----BEGIN[^-]{0,32}PRIVATE KEY(?: BLOCK)?-----", re.IGNORECASE)
_KEY_DATA = re.compile(r"[\w+/-]{40}")

# Words that are a whole message, as in MySQL's "(using password: NO)".
_ANSWERS = """
yes no true false null nil none ok empty unset undefined missing required invalid incorrect wrong
expired revoked denied rejected failed unauthorized forbidden unchanged changed updated
"""
# Words that begin an error message. If no other word follows, such a word could be a password.
_OPENERS = """
a an the is was has must may can cannot can't could couldn't does not too at for to in of and or
access argument authentication authorization bad command connection context device error exit
failure fatal field file illegal inappropriate input insufficient internal interrupted key malformed
network operation option parameter password passwords permission please read request resource
server signature sorry timed timeout token unable unexpected unknown unsupported user value warning
"""
_MESSAGE_WORD = re.compile(
    r"""[ \t]{0,32}(?P<bracket>\(?)(?P<word>[A-Za-z_][A-Za-z_']{0,23})(?P<marks>[.,:;)\]}"]{0,4})"""
    r"(?:(?P<more> \S)|\s|$)"
)


def find(line: str) -> Iterator[tuple[int, int]]:
    yield from (url.span(1) for url in _URL.finditer(line))
    position, lowered = 0, line.lower()
    if not any(word in lowered for word in _WORDS):
        return
    while found := _BEGINNING.search(line, position):
        if found["name"]:
            value = _assigned(line, found)
        elif _is_message(line, found.end()):
            value = None
        else:
            ends = "'," if found["header"] or found["bearer"] else ""
            value = _value(line, found.end(), ends, bool(found["bearer"]))
        if value:
            yield value
        position = value[1] if value else found.end()


def _assigned(line: str, found: re.Match[str]) -> tuple[int, int] | None:
    before = re.sub(r"[\w-]*$", "", line[max(0, found.start() - 64) : found.start()])[-1:]
    after = line[found.end("sign") : found.end("sign") + 34]
    name, is_colon, is_quoted = found["name"].lower(), found["sign"] == ":", bool(found["quote"])
    is_path = is_colon and (before == "/" or after.startswith(":"))
    is_empty = not is_colon and not found["gap"] and after[:1].isspace()
    if is_path or is_empty or (is_quoted and after.lstrip().startswith(("{", "["))):
        return None
    if is_colon and _is_message(
        line, found.end(), line[max(0, found.start() - 64) : found.end("name")]
    ):
        return None
    ends = ",}" if is_quoted else "&" if before in ("?", "&") else ""
    return _value(
        line,
        found.end(),
        ends,
        name == "token" or (name == "secret" and is_colon and not is_quoted),
    )


def _is_message(line: str, position: int, before: str = "") -> bool:
    """Whether the name at the end of `before` is followed by an error message instead of a value."""
    found = _MESSAGE_WORD.match(line, position)
    # passwd, chpasswd and htpasswd are programs, which put their name before each message.
    is_program = bool(re.search(r"(?<![\w-])[a-z0-9]*passwd$", before))
    if not found or (found["bracket"] and not is_program):
        return False
    word = found["word"].lower()
    # A prompt has no line end, so the next message follows it: "Password: su: Authentication failure".
    is_prompt = bool(re.search(r"(?:(?i:enter password)|(?<![\w-])Password)$", before))
    return word in _ANSWERS.split() or (
        bool(found["more"])
        and (
            word in _OPENERS.split()
            or (is_program and "_" not in word)
            or (is_prompt and found["marks"].startswith(":"))
        )
    )


def _value(line: str, position: int, ends: str, may_be_prose: bool) -> tuple[int, int] | None:
    opening = _OPENING.match(line, position)
    assert opening  # It matches the empty text.
    if may_be_prose:
        word = _WORD.match(line, opening.end())
        if not word or (word[0].isdigit() and len(word[0]) <= 20):
            return None
    value = re.compile(_QUOTED.get(opening[1], rf'(?:\\.?|[^ \t"{ends}])*')).match(
        line, opening.end()
    )
    return value.span() if value else None


class PrivateKeys:
    """Finds PEM private keys across lines.

    A key without an END line is assumed to end after eight lines without key data, so that the
    rest of the log is not masked.
    """

    _lines_left = 0

    def find(self, line: str) -> Iterator[tuple[int, int]]:
        start = 0
        while True:
            if not self._lines_left:
                begin = _KEY.search(line, start)
                if not begin:
                    return
                start, self._lines_left = begin.end(), 8
            end = line.find("-----END", start)
            if end < 0:
                self._lines_left = 7 if _KEY_DATA.search(line, start) else self._lines_left - 1
                yield start, len(line)
                return
            yield start, end
            start, self._lines_left = end, 0
