"""Turns what `PROGRAM --experimental-dump-help` prints into a manual page.

usage: manual.py VERSION DATE < help.json > PROGRAM.1
"""

import json
import sys
from collections.abc import Iterator
from typing import Any

Command = dict[str, Any]
Argument = dict[str, Any]

PROGRAMS = {"clusterd": 1, "clusterctl": 1, "failover": 1, "carillon-start": 8}
# groff would render these as typographic characters, which break commands that are pasted into a shell.
GLYPHS = {
    "\\": r"\e",
    "-": r"\-",
    "'": r"\(aq",
    '"': r"\(dq",
    "`": r"\(ga",
    "^": r"\(ha",
    "~": r"\(ti",
}


def escape(text: str) -> str:
    """Escapes a line of text as ASCII that roff displays unchanged."""
    line = "".join(
        GLYPHS.get(each, each) if each.isascii() else f"\\[u{ord(each):04X}]" for each in text
    )
    return r"\&" + line if line.startswith(".") else line


def prose(text: str, paragraph: str = ".PP") -> Iterator[str]:
    """Fills the text, except for indented lines, which are examples."""
    is_example = False
    for line in text.strip("\n").splitlines():
        if line.startswith(" ") != is_example:
            is_example = not is_example
            yield from [".RS 4", ".nf"] if is_example else [".fi", ".RE"]
        yield escape(line.rstrip().removeprefix("  ")) if line.strip() else paragraph
    if is_example:
        yield from [".fi", ".RE"]


def label(argument: Argument) -> str:
    value = rf"\fI{escape(argument.get('valueName', 'value'))}\fR"
    if argument["kind"] == "positional":
        return value + ("..." if argument["isRepeating"] else "")
    names = ", ".join(
        rf"\fB{escape(('--' if name['kind'] == 'long' else '-') + name['name'])}\fR"
        for name in argument["names"]
    )
    return names if argument["kind"] == "flag" else f"{names} {value}"


def described(arguments: list[Argument]) -> Iterator[str]:
    for argument in arguments:
        notes = [argument.get("abstract", ""), argument.get("discussion", "")]
        if argument.get("allValues"):
            notes.append(f"Values: {', '.join(argument['allValues'])}.")
        if argument.get("defaultValue") and argument["kind"] != "flag":
            notes.append(f"Default: {argument['defaultValue']}.")
        yield from [".TP", label(argument)]
        yield from prose("\n".join(filter(None, notes)), ".IP")


def shown(command: Command) -> list[Argument]:
    return [each for each in command.get("arguments", []) if each["shouldDisplay"]]


def below(command: Command) -> Iterator[Command]:
    for each in command.get("subcommands", []):
        if each["shouldDisplay"] and each["commandName"] != "help":
            yield each
            yield from below(each)


def shared(root: Command) -> list[Argument]:
    """Returns the options that most commands share, which the page describes only once."""
    leaves = [shown(each) for each in below(root) if not each.get("subcommands")]
    common = shown(root)
    for argument in (each for leaf in leaves for each in leaf):
        count = sum(argument in leaf for leaf in leaves)
        if argument not in common and count > max(len(leaves) / 2, 8):
            common.append(argument)
    return common


def section(command: Command, common: list[Argument], general: list[Argument]) -> Iterator[str]:
    name = escape(" ".join([*command["superCommands"], command["commandName"]]))
    arguments = shown(command)
    words = [rf"\fB{name}\fR"]
    if any(each["kind"] != "positional" and each not in general for each in arguments):
        words.append(r"[\fIoptions\fR]")
    for each in arguments:
        if not each["isOptional"]:
            words.append(label(each))
        elif each["kind"] == "positional":
            words.append(f"[{label(each)}]")
    if command.get("subcommands"):
        words.append(r"\fIcommand\fR")
    yield from [f'.SS "{name}"', " ".join(words), ".PP"]
    notes = [command.get("abstract", "")]
    if command.get("aliases"):
        notes.append(f"Aliases: {', '.join(command['aliases'])}.")
    if command.get("defaultSubcommand"):
        notes.append(f"Default subcommand: {command['defaultSubcommand']}.")
    yield from prose(f"{' '.join(notes)}\n\n{command.get('discussion', '')}")
    yield from described([each for each in arguments if each not in common])


def page(root: Command, version: str, date: str) -> Iterator[str]:
    name = root["commandName"]
    summary = root["abstract"].rstrip(".")
    common = shared(root)
    yield f'.TH {name.upper()} 1 {date} "Carillon {escape(version)}" "Carillon Manual"'
    yield from [
        ".nh",
        ".ad l",
        ".SH NAME",
        rf"{name} \- {escape(summary[0].lower() + summary[1:])}",
    ]
    yield from [".SH SYNOPSIS", rf"\fB{name}\fR \fIcommand\fR [\fIoptions\fR]", ".SH DESCRIPTION"]
    yield from prose(f"{root['abstract']}\n\n{root.get('discussion', '')}")
    yield ".SH OPTIONS"
    if common != shown(root):
        yield "Most commands accept these options. Run a command with --help to see all of its options."
    yield from described(common)
    yield ".SH COMMANDS"
    for command in below(root):
        yield from section(command, common, shown(root))
    yield ".SH SEE ALSO"
    others = [rf"\fB{escape(each)}\fR({part})" for each, part in PROGRAMS.items() if each != name]
    yield from [", ".join(others), ".PP", "The manual is in /usr/share/doc/carillon."]


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    print("\n".join(page(json.load(sys.stdin)["command"], *sys.argv[1:])))
