"""Finds passwords in command lines, such as `mysqldump -pPASSWORD`."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple


class _Option(NamedTuple):
    programs: str
    names: str
    #: `attached`, `any`, `first` (later options belong to another command), or the character after
    #: which the password follows in the value.
    form: str


_OPTIONS = (
    _Option(
        "mysql mysqldump mysqladmin mysqlcheck mysqlimport mysqlshow mysqlpump mysqlbinlog mysqlsh "
        "mariadb mariadb-dump mariadb-admin mariadb-check mariadb-backup mariabackup xtrabackup "
        "7z 7za 7zr rar unrar",
        "-p",
        "attached",
    ),
    _Option("sshpass", "-p", "first"),
    _Option("mongo mongosh mongodump mongorestore mongoexport mongoimport login", "-p", "any"),
    _Option("curl", "-u -U --user --proxy-user", ":"),
    _Option("lftp", "-u", ","),
    _Option("smbclient rpcclient smbget", "-U --user", "%"),
    _Option("redis-cli valkey-cli", "-a --pass", "any"),
    _Option("ldapsearch ldapadd ldapmodify ldapdelete ldappasswd ldapwhoami", "-w", "any"),
    _Option("zip unzip ipmitool sqlcmd mosquitto_pub mosquitto_sub", "-P", "any"),
    _Option("wget", "--http-password --ftp-password --proxy-password", "any"),
    _Option("gpg gpg2", "--passphrase", "any"),
    _Option("openssl", "-pass -passin -passout", ":"),
    _Option("openssl", "-k", "any"),
)
_BY_PROGRAM = {
    program: {one for one in _OPTIONS if program in one.programs.split()}
    for option in _OPTIONS
    for program in option.programs.split()
}
_ANY_OPTION = re.compile(r"""[ \t"']-""")
_WORD = re.compile(r"""[^ \t"']+""")
_PROGRAM = re.compile(r"(?:^|[(\[=`]|bin/)([\w-]{1,16})$")
_LETTERS = re.compile(r"""-[A-Za-z0-9]{1,7}(?=[ \t"'])""")
_GAP = re.compile(r"[, \t]{0,32}")
# A variable reference only says where the password comes from, so it is not masked.
_VARIABLE = re.compile(r"\$(?:[{(].*|[A-Z_][A-Z0-9_]*)")


def find(line: str) -> Iterator[tuple[int, int]]:
    if not _ANY_OPTION.search(line):
        return
    active: set[_Option] = set()
    position = 0
    while word := _WORD.search(line, position):
        position = word.end()
        if word[0] in ("|", "||", "&&", ";"):
            active.clear()
        elif not word[0].startswith("-"):
            if program := _PROGRAM.search(word[0][-32:]):
                active.update(_BY_PROGRAM.get(program[1], ()))
        else:
            for option in list(active):
                if option.form == "first" and not word[0].startswith("-v"):
                    active.remove(option)
                if found := _password(option, line, word.start()):
                    position = max(position, found[1])
                    if not _VARIABLE.fullmatch(line, *found):
                        yield found


def _password(option: _Option, line: str, dash: int) -> tuple[int, int] | None:
    start = _end_of_name(option, line, dash)
    if start is None:
        return None
    quote = line[dash - 1].strip()
    if _is_end(line, start, quote):
        gap = _GAP.match(line, start + bool(quote))
        if option.form == "attached" or not gap or line.startswith("-", gap.end()):
            return None
        start, quote = gap.end(), ""
    if not quote and line.startswith(("'", '"'), start):
        start, quote = start + 1, line[start]
    if len(option.form) == 1:
        separator = line.find(option.form, start, start + 251)
        if separator < 0 or any(_is_end(line, one, quote) for one in range(start, separator)):
            return None
        start = separator + 1
        if not quote and line.startswith(("'", '"'), start):
            start, quote = start + 1, line[start]
    end = start
    while not _is_end(line, end, quote):
        end += 2 if line[end] == "\\" and end + 1 < len(line) else 1
    return (start, end) if start < end else None


def _end_of_name(option: _Option, line: str, dash: int) -> int | None:
    names = option.names.split()
    for name in names:
        end = dash + len(name)
        if not line.startswith(name, dash):
            continue
        if len(name) == 2:
            return end
        if not re.match(r"[\w-]", line[end : end + 1]):
            return end + line.startswith("=", end)
    # The last of several letters, as in `curl -fsSu USER:PASSWORD`.
    letters = _LETTERS.match(line, dash)
    return (
        letters.end()
        if letters and len(option.form) == 1 and f"-{letters[0][-1]}" in names
        else None
    )


def _is_end(line: str, index: int, quote: str) -> bool:
    """A quote ends a word only before a delimiter, because some shells trace without quoting."""
    if index >= len(line) or (not quote and line[index] in " \t"):
        return True
    return line[index] in (quote or "'\"") and line[index + 1 : index + 2] in " \t,;)]}"
