"""The two places where the image is built and tried: the caller's Docker, and the box of the tests."""

import os
import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Protocol

from commands import ROOT, UNAVAILABLE, ReleaseError, conda_forge, run

Command = list[object]


class Engines(Protocol):
    # The command that runs Docker, and the image's name without a tag.
    docker: Command
    repository: str

    def base_images(self) -> dict[str, str]:
        """Returns values for the Dockerfile's arguments that name images. Fails if Docker is unusable."""

    def kubernetes(self, archive: Path, name: str) -> AbstractContextManager[Command]:
        """Provides a Kubernetes that has the image. Yields the prefix for kubectl and helm."""


def helm() -> Path:
    return conda_forge(ROOT / "cluster/helm/helm.txt") / "kubernetes-helm/bin/helm"


class CallersDocker:
    """Builds on the real base images, and never uses a Kubernetes that the caller has configured."""

    def __init__(self, repository: str, work: Path) -> None:
        self.docker: Command = ["docker"]
        self.repository, self.work = repository, work

    def base_images(self) -> dict[str, str]:
        """Pulls the images and returns their digests, so that no local image of the same name is used."""
        dockerfile = (ROOT / "cluster/container/Dockerfile").read_text()
        defaults = dict(re.findall(r"(?m)^ARG (\w+)=(\S+)$", dockerfile))
        images = {}
        for argument in sorted(set(re.findall(r"(?m)^FROM \$\{(\w+)\}", dockerfile))):
            name = defaults[argument]
            try:
                printed = run(*self.docker, "pull", name)
            except ReleaseError as error:
                raise ReleaseError(
                    f"a release needs a Docker that can pull {name}. Without one, "
                    f"make a rehearsal: see tools/release --help\n{error}",
                    UNAVAILABLE,
                ) from None
            if not (digest := re.search(r"(?m)^Digest: (sha256:\w+)$", printed)):
                raise ReleaseError(f"docker pull printed no digest for {name}:\n{printed}")
            images[argument] = f"{name}@{digest[1]}"
        return images

    @contextmanager
    def kubernetes(self, archive: Path, name: str) -> Iterator[Command]:
        programs = conda_forge(Path(__file__).with_name("programs.txt"))
        folders = [*programs.glob("*/bin"), helm().parent, os.environ["PATH"]]
        path = ":".join(map(str, folders))
        prefix: Command = ["env", f"PATH={path}", f"KUBECONFIG={self.work}/kubeconfig"]
        cluster = f"--name=carillon-release-{os.getpid()}"
        try:
            run(*prefix, "kind", "create", "cluster", cluster, "--wait=5m")
            run(*prefix, "kind", "load", "image-archive", cluster, archive)
            yield prefix
        finally:
            run(*prefix, "kind", "delete", "cluster", cluster)


class Box:
    """A running box of Tests/EngineTests. Its base images are stand-ins with the real names."""

    repository = "localhost/carillon-rehearsal"

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.enter: Command = [ROOT / "Tests/EngineTests/box", directory, "run"]
        self.docker: Command = [*self.enter, "docker"]

    def base_images(self) -> dict[str, str]:
        if not (self.directory / "box.pid").exists():
            raise ReleaseError(
                f"no box is running in {self.directory}: start one with "
                f"Tests/EngineTests/run --box {self.directory} --no-tests",
                UNAVAILABLE,
            )
        run(*self.docker, "info")
        return {}

    @contextmanager
    def kubernetes(self, archive: Path, name: str) -> Iterator[Command]:
        # The module reads these when it is imported.
        os.environ.update(CARILLON_BOX=str(self.directory), CARILLON_TEST_BIN="")
        import engines

        socket = self.directory / "kubernetes/containerd.sock"
        images = *self.enter, "ctr", f"--address={socket}", "--namespace=k8s.io", "images"
        engines.add_volumes(1)
        try:
            run(*images, "import", archive)
            yield self.enter
        finally:
            run(*images, "remove", name)
