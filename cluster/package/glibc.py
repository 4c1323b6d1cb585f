"""Patches the ELF files in a directory to load with an older glibc, or lists the symbols that prevent it.

usage: glibc.py VERSION FOLDER
"""

import re
import struct
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

# The Swift runtime uses these two functions. Their glibc 2.35 versions only dropped SVID error handling,
# and every x86-64 glibc still has the original versions.
REBINDABLE = {"hypot", "hypotf"}
FIRST_VERSION = b"GLIBC_2.2.5"
FIRST_VERSION_HASH = 0x09691A75

ELF_64_LITTLE_ENDIAN = b"\x7fELF\x02\x01"
SHT_DYNSYM, SHT_GNU_VERNEED, SHT_GNU_VERSYM = 11, 0x6FFFFFFE, 0x6FFFFFFF
SYMBOL_SIZE = 24


class Section(NamedTuple):
    kind: int
    offset: int
    size: int
    link: int
    info: int


class Requirement(NamedTuple):
    """A symbol version that a file requires (an Elf64_Vernaux entry), and the symbols bound to it."""

    offset: int
    version: str
    symbols: list[str]


class ElfFile:
    def __init__(self, path: Path):
        self.data = bytearray(path.read_bytes())
        start, size, count = struct.unpack_from("<40xQ10xHH", self.data)
        sections = [
            Section(*struct.unpack_from("<4xI16xQQII", self.data, start + index * size))
            for index in range(count)
        ]
        if not sections:
            sys.exit(f"{path} has no section headers, so its required glibc version is unknown")
        self.sections = {section.kind: section for section in sections}
        self.strings = b""
        if SHT_GNU_VERNEED in self.sections:
            table = sections[self.sections[SHT_GNU_VERNEED].link]
            self.strings = bytes(self.data[table.offset : table.offset + table.size])

    def string(self, offset: int) -> str:
        return self.strings[offset : self.strings.index(0, offset)].decode()

    def symbols(self, version_index: int) -> list[str]:
        versions, table = self.sections[SHT_GNU_VERSYM], self.sections[SHT_DYNSYM]
        indexes = struct.unpack_from(f"<{versions.size // 2}H", self.data, versions.offset)
        return sorted(
            self.string(*struct.unpack_from("<I", self.data, table.offset + number * SYMBOL_SIZE))
            for number, index in enumerate(indexes)
            if index & 0x7FFF == version_index
        )

    def requirements_above(self, limit: str) -> Iterator[Requirement]:
        needs = self.sections.get(SHT_GNU_VERNEED)
        if needs is None:
            return
        library = needs.offset
        for _ in range(needs.info):
            count, first, next_library = struct.unpack_from("<2xH4xII", self.data, library)
            entry = library + first
            for _ in range(count):
                index, name, next_entry = struct.unpack_from("<6xHII", self.data, entry)
                if exceeds(self.string(name), limit):
                    yield Requirement(entry, self.string(name), self.symbols(index))
                entry += next_entry
            library += next_library

    def rebind(self, requirement: Requirement) -> bool:
        """Renames the requirement in place, since the loader checks it even if no symbol uses it."""
        name = self.strings.find(FIRST_VERSION + b"\0")
        if name < 0 or not requirement.symbols or not REBINDABLE.issuperset(requirement.symbols):
            return False
        struct.pack_into("<I", self.data, requirement.offset, FIRST_VERSION_HASH)
        struct.pack_into("<I", self.data, requirement.offset + 8, name)
        return True


def exceeds(version: str, limit: str) -> bool:
    """Versions without a number, such as GLIBC_PRIVATE and GLIBC_ABI_DT_RELR, exceed every limit."""
    if not version.startswith("GLIBC_"):
        return False
    number = version.removeprefix("GLIBC_")
    if not re.fullmatch(r"\d+(\.\d+)*", number):
        return True
    return [int(part) for part in number.split(".")] > [int(part) for part in limit.split(".")]


def is_elf(path: Path) -> bool:
    if path.is_symlink() or not path.is_file():
        return False
    with path.open("rb") as file:
        return file.read(len(ELF_64_LITTLE_ENDIAN)) == ELF_64_LITTLE_ENDIAN


def main(limit: str, folder: Path) -> int:
    status = 0
    for path in filter(is_elf, sorted(folder.rglob("*"))):
        elf, is_changed = ElfFile(path), False
        for requirement in elf.requirements_above(limit):
            if elf.rebind(requirement):
                is_changed = True
                continue
            status = 1
            users = f" for {', '.join(requirement.symbols)}" if requirement.symbols else ""
            print(f"{path.relative_to(folder)} needs {requirement.version}{users}", file=sys.stderr)
        if is_changed:
            # The file is a hard link to the one in the Debian package, which must not change.
            mode = path.stat().st_mode
            path.unlink()
            path.write_bytes(elf.data)
            path.chmod(mode)
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path(sys.argv[2])))
