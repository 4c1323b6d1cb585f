"""Builds the artifacts of a release, and unpacks them again for inspection."""

import json
import os
import re
import shutil
import sys
from contextlib import ExitStack
from pathlib import Path

import versions
from commands import ROOT, ReleaseError, run
from image_engines import Engines, helm


def npm(work: Path) -> list[object]:
    return ["npm", "--offline", "--no-audit", "--no-update-notifier", f"--cache={work}/npm-cache"]


def new_venv(folder: Path, *requirements: object) -> Path:
    """Returns the Python of a new virtual environment."""
    run(sys.executable, "-m", "venv", folder)
    run(folder / "bin/python", "-I", "-m", "pip", "install", "--no-cache-dir", *requirements)
    return folder / "bin/python"


class Builder:
    """Each method builds one kind of artifact in `work`, and returns its path."""

    def __init__(self, version: str, work: Path, engines: Engines, is_rehearsal: bool) -> None:
        self.version, self.work, self.engines = version, work, engines
        self.is_rehearsal = is_rehearsal
        self.image_name = f"{engines.repository}:{version}"
        self.out = work / "artifacts"
        self.out.mkdir()

    def _copy(self, folder: str) -> Path:
        """Copies only what git tracks, because people leave keys and packages in a checkout."""
        copy = self.work / "sources" / folder
        for name in filter(None, run("git", "ls-files", "-z", cwd=ROOT / folder).split("\0")):
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / folder / name, copy / name)
        shutil.copy(ROOT / "LICENSE", copy)
        return copy

    def _built(self, name: str) -> Path:
        if not (self.out / name).is_file():
            raise ReleaseError(f"{name} was not built; found: {', '.join(os.listdir(self.out))}")
        return self.out / name

    def packages(self, programs: Path | None, checkouts: Path) -> list[Path]:
        """Returns the Debian package and the tar archive. Builds the programs unless they are given."""
        flags = ["--out", self.out, "--version", versions.for_debian(self.version)]
        flags += ["--checkouts", checkouts, "--compression", "gzip" if self.is_rehearsal else "xz"]
        flags += ["--bin", programs] if programs else []
        printed = run(ROOT / "tools/package", *flags, stderr=None, timeout=None)
        return [Path(line) for line in printed.splitlines()]

    def wheel(self, python: Path) -> Path:
        build = python, "-I", "-m", "hatchling", "build", "--target=wheel", "--directory", self.out
        run(*build, cwd=self._copy("proto/python"))
        return self._built(f"carillon-{versions.for_python(self.version)}-py3-none-any.whl")

    def npm_archive(self) -> Path:
        source = self._copy("proto/node")
        package = json.loads((source / "package.json").read_text())
        # This field keeps a checkout from being published by accident.
        del package["private"]
        (source / "package.json").write_text(json.dumps(package, indent=2) + "\n")
        run(*npm(self.work), "pack", source, cwd=self.out)
        # npm and Helm would give their archives the same name.
        archive = self._built(f"carillon-{self.version}.tgz")
        return archive.rename(self.out / f"carillon-{self.version}-npm.tgz")

    def chart(self) -> Path:
        source = self._copy("cluster/helm/carillon")
        values, count = re.subn(
            r"(?m)(^image:\n(?: .*\n)*?  repository:).*",
            rf"\1 {self.engines.repository}",
            (source / "values.yaml").read_text(),
        )
        if count != 1:
            raise ReleaseError("cluster/helm/carillon/values.yaml does not set image.repository")
        (source / "values.yaml").write_text(values)
        run(helm(), "package", source, "--destination", self.out)
        archive = self._built(f"carillon-{self.version}.tgz")
        return archive.rename(self.out / f"carillon-{self.version}-chart{self._mark}.tgz")

    @property
    def _mark(self) -> str:
        return "-rehearsal" if self.is_rehearsal else ""

    def image(self, deb: Path, bases: dict[str, str], commit: str) -> Path:
        """Leaves the image only in its archive, so that the later steps have to load that."""
        context, docker = self._copy("cluster/container"), self.engines.docker
        (context / "dist").mkdir()
        os.link(deb, context / "dist" / deb.name)
        labels = {"version": self.version, "revision": commit, "licenses": "Apache-2.0"}
        labels["base.name"] = bases.get("BASE", "a stand-in: do not publish this image")
        flags = [f"--label=org.opencontainers.image.{key}={text}" for key, text in labels.items()]
        flags += [f"--build-arg={name}={image}" for name, image in bases.items()]
        archive = self.out / f"carillon-{self.version}-image{self._mark}.tar"
        # A cached layer would lack Debian's latest security updates.
        run(*docker, "build", "--no-cache", *flags, "--tag", self.image_name, context)
        try:
            run(*docker, "save", "--output", archive, self.image_name)
        finally:
            run(*docker, "image", "rm", self.image_name)
        run("gzip", "--no-name", "--fast" if self.is_rehearsal else "--best", archive)
        return self._built(f"{archive.name}.gz")


def unpack(file: Path, tree: Path) -> Path:
    tree.mkdir(parents=True)
    if file.suffix == ".deb":
        run("dpkg-deb", "--extract", file, tree)
    elif file.suffix == ".whl":
        shutil.unpack_archive(file, tree, "zip")
    else:
        run("tar", "--extract", "--file", file, "--directory", tree)
    return tree


def unpack_image(docker: list[object], name: str, work: Path) -> Path:
    """Returns a directory with the files of an image that Docker has loaded."""
    with ExitStack() as cleanup:
        container = run(*docker, "create", "--pull=never", name)
        cleanup.callback(run, *docker, "rm", "--volumes", container)
        run(*docker, "export", "--output", work / "image.tar", container)
        cleanup.callback((work / "image.tar").unlink)
        return unpack(work / "image.tar", work / "unpacked/image")
