"""Finds the one version of a release, and spells it for each package format."""

import re
from pathlib import Path

from commands import PROGRAMS, ROOT, USAGE, ReleaseError, run

SOURCES = {
    "Sources/1-Values/Units/Release.swift": r'let version = "(.+)"',
    "proto/python/carillon/_version.py": r'__version__ = "(.+)"',
    "proto/node/package.json": r'"version": "(.+)"',
    "cluster/helm/carillon/Chart.yaml": r'(?m)^(?:version|appVersion): "?([^"\s]+)',
}


def common_version(programs: Path | None, root: Path = ROOT) -> str:
    """Returns the version on which the source files and the given programs agree."""
    found = {}
    for path, pattern in SOURCES.items():
        stated = set(re.findall(pattern, (root / path).read_text()))
        found[path] = " and ".join(sorted(stated)) or "no version"
    if programs:
        found |= {str(programs / name): run(programs / name, "--version") for name in PROGRAMS}
    if len(set(found.values())) > 1:
        lines = "".join(f"\n  {version}  {path}" for path, version in found.items())
        raise ReleaseError(
            f"the versions differ: correct the files, or rebuild the programs{lines}"
        )
    version = found.popitem()[1]
    if not re.fullmatch(r"\d+\.\d+\.\d+(-dev)?", version):
        raise ReleaseError(f"invalid version '{version}': use a form such as 1.2.3 or 1.2.3-dev")
    return version


def check_tag(tag: str, version: str, root: Path = ROOT) -> None:
    """Fails unless the tag names this version, and the checkout is exactly the tagged commit."""
    if tag != f"v{version}":
        raise ReleaseError(
            f"the tag '{tag}' differs from the programs' version {version}: use the tag v{version}, "
            "or change the version as CONTRIBUTING.md describes",
            USAGE,
        )
    if tag not in run("git", "tag", "--points-at", "HEAD", cwd=root).split():
        raise ReleaseError(f"the current commit does not have the tag {tag}: check it out", USAGE)
    if changes := run("git", "status", "--porcelain", cwd=root):
        raise ReleaseError(
            f"the checkout differs from {tag}: remove these changes\n{changes}", USAGE
        )


def for_debian(version: str) -> str:
    """For dpkg, a tilde makes 1.2.3~dev older than 1.2.3, whereas a hyphen would make it newer."""
    return version.replace("-", "~")


def for_python(version: str) -> str:
    return version.replace("-dev", ".dev0")
