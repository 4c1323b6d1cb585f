"""Recognizes licenses in the files that state them."""

import re

APACHE, SWIFT_LICENSE = "Apache-2.0", "Apache-2.0 WITH Swift-exception"
# Sentences that identify a license, by its SPDX identifier.
SENTENCES = {
    APACHE: r"Apache License,? (Version )?2\.0",
    "MIT": r"Permission is hereby granted, free of charge, to any person obtaining",
    "ISC": r"Permission to use, copy, modify, and(/or)? distribute this software for any purpose with",
    "BSD-3-Clause": r"Redistributions in binary form must.{0,700}used to endorse or promote",
    "PSF-2.0": r"Python Software Foundation License Version 2",
}
# Copyright files in Debian's older, free form also name licenses that have no single identifier.
FREE_FORM = {
    "LGPL": r"GNU (Lesser|Library) General Public License",
    "GPL": r"GNU General Public License",
    "BSD-style": r"Redistribution and use in source and binary forms",
    "MIT-style": r"Permission to use, copy, modify,? (and |distribute)",
    "Public domain": r"in the public domain",
}


def _matches(patterns: dict[str, str], text: str) -> list[str]:
    words = " ".join(text.split())
    return [name for name, pattern in patterns.items() if re.search(pattern, words, re.IGNORECASE)]


def of_license_file(text: str) -> str:
    """Returns the SPDX expression for a project's LICENSE file, or "" if the text is not known."""
    names = _matches(SENTENCES, text)
    if "Runtime Library Exception" in text:
        names = [SWIFT_LICENSE if name == APACHE else name for name in names]
    return " AND ".join(names)


def of_debian_copyright(text: str) -> list[str]:
    """Returns every license that a Debian copyright file names, in Debian's spelling.

    The file covers the whole source package, so some of them may apply only to files that are not installed.
    """
    if re.search(r"(?m)^Format(-Specification)?:", text):
        names = re.findall(r"(?m)^License:[ \t]*(\S.*?)\s*$", text)
    else:
        names = re.findall(r"/usr/share/common-licenses/(\w[\w.-]*\w)", text)
        names += _matches(SENTENCES, text)
        names += [
            family
            for family in _matches(FREE_FORM, text)
            if not any(name.startswith(family.split("-")[0]) for name in names)
        ]
    return sorted({name for name in names if name.lower() not in ("unknown", "none")})
