"""Finds the programs of the previous release, which are not in the repository."""

import hashlib
import lzma
import os
import shutil
import tempfile
import unittest
from pathlib import Path

from nodes import ROOT

VARIABLE = "CARILLON_PREVIOUS_RELEASE"
PROGRAMS = "clusterd", "clusterctl"
ADVICE = f"set {VARIABLE} to the directory with the previous release's clusterd and clusterctl"


def previous_release() -> Path:
    """Returns the programs' directory. Skips the test if the variable is not set."""
    if not os.environ.get(VARIABLE):
        raise unittest.SkipTest(ADVICE)
    return unpacked(Path(os.environ[VARIABLE]).resolve(), ADVICE)


def unpacked(source: Path, advice: str) -> Path:
    """Programs that are compressed, as in clusterd.xz, are unpacked once, into .build/previous-release."""
    if all((source / name).is_file() for name in PROGRAMS):
        return source
    packed = [source / f"{name}.xz" for name in PROGRAMS]
    if not all(path.is_file() for path in packed):
        raise FileNotFoundError(f"{source} lacks clusterd or clusterctl: {advice}")
    digest = hashlib.sha256(b"".join(path.read_bytes() for path in packed)).hexdigest()
    folder = ROOT / ".build/previous-release" / digest[:16]
    folder.mkdir(parents=True, exist_ok=True)
    for path in packed:
        if not (folder / path.stem).exists():
            # Another test may be unpacking too, so the program gets its name only when it is whole.
            with (
                lzma.open(path) as data,
                tempfile.NamedTemporaryFile(dir=folder, delete=False) as file,
            ):
                shutil.copyfileobj(data, file)
            os.chmod(file.name, 0o755)
            os.replace(file.name, folder / path.stem)
    return folder
