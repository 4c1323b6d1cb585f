"""Reads which Swift modules are linked into a program. This works on stripped programs too."""

import re
import struct
from pathlib import Path

from commands import run

# Each of these sections is a table of relative pointers to the descriptors of types or protocols.
TABLES = ("swift5_type_metadata", "swift5_type_metadata_2", "swift5_protocols")
# A descriptor begins with its flags, a pointer to its parent and, for a module, a pointer to its name.
PARENT, NAME = 4, 8
KIND_MASK, MODULE_KIND = 0x1F, 0


def linked_modules(program: Path) -> set[str]:
    """Returns the modules that define a type or a protocol in the program."""
    data = program.read_bytes()
    rows = re.findall(
        r"(?m)^ *\d+ (\S+) +(\w+) +(\w+) +\w+ +(\w+) +\S+ +CONTENTS, ALLOC",
        run("objdump", "--section-headers", "--wide", program),
    )
    sections = {name: [int(number, 16) for number in numbers] for name, *numbers in rows}

    def offset(address: int) -> int:
        return next(
            address - start + position
            for size, start, position in sections.values()
            if start <= address < start + size
        )

    def number(address: int) -> int:
        return int(struct.unpack_from("<i", data, offset(address))[0])

    def module_of(pointer: int) -> str | None:
        # An odd distance is an indirect pointer, which leads into a shared library.
        while (distance := number(pointer)) and not distance & 1:
            descriptor = pointer + (distance & ~3)
            if number(descriptor) & KIND_MASK == MODULE_KIND:
                start = offset(descriptor + NAME + number(descriptor + NAME))
                return data[start : data.index(0, start)].decode()
            pointer = descriptor + PARENT
        return None

    tables = [sections[name] for name in TABLES if name in sections]
    modules = {module_of(start + index) for size, start, _ in tables for index in range(0, size, 4)}
    # The compiler puts the types of C headers into modules whose names begin with __C.
    return {name for name in modules if name and not name.startswith("__C")}
