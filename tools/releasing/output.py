"""Fills the release's directory either completely or not at all."""

import hashlib
import shutil
from collections.abc import Iterable
from pathlib import Path

from commands import USAGE, ReleaseError


def sha256(file: Path) -> str:
    with open(file, "rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


def prepare(directory: Path) -> None:
    """Fails before the long build if the directory cannot take a release."""
    directory.mkdir(parents=True, exist_ok=True)
    if any(directory.iterdir()):
        raise ReleaseError(f"{directory} is not empty: choose an empty or a new directory", USAGE)
    (directory / ".partial").mkdir()
    (directory / ".partial").rmdir()


def deliver(files: Iterable[Path], directory: Path) -> None:
    """Copies the files into the directory. SHA256SUMS appears last, and so marks the release as complete."""
    prepare(directory)
    partial, names = directory / ".partial", []
    partial.mkdir()
    try:
        sums = ""
        for file in sorted(files, key=lambda file: file.name):
            sums += f"{sha256(file)}  {file.name}\n"
            shutil.copyfile(file, partial / file.name)
            names.append(file.name)
        (partial / "SHA256SUMS").write_text(sums)
        names.append("SHA256SUMS")
        for name in names:
            (partial / name).rename(directory / name)
    except BaseException:
        for name in reversed(names):
            (directory / name).unlink(missing_ok=True)
        raise
    finally:
        shutil.rmtree(partial)
