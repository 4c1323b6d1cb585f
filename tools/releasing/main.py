"""The steps of tools/release, in their order."""

import argparse
import ctypes
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NoReturn

import output
import sbom
import versions
from artifacts import Builder, new_venv, unpack, unpack_image
from commands import NO_PERMISSION, ROOT, UNAVAILABLE, USAGE, ReleaseError, run
from components import Inventory
from image_engines import Box, CallersDocker, Engines
from trials import Trials

DESCRIPTION = """\
Builds the Debian package, the tar archive, the image, the Helm chart, the Python wheel and the npm archive, and
lists their third-party components with the licenses. Then installs each artifact outside the checkout, and runs a
job with it. Only if all of that succeeds does DIR get the files, and SHA256SUMS. Nothing is published.

Requires root on Debian 12, Swift, micromamba, debootstrap, Node.js with npm, and a Docker that can pull images.
See docs/internals/releasing.md."""
STATUSES = """\
Exit status: 0 success, 1 a step failed, 64 usage error, 69 a dependency is missing, 77 not run as root."""
REHEARSAL = """\
This is a rehearsal of a release. Do not publish these files.

The image was built on stand-ins for its base images, and the chart refers to that image.
"""
CLONE_NEWNS = 0x20000


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise ReleaseError(f"{message}; see tools/release --help", USAGE)


def parse(arguments: list[str]) -> argparse.Namespace:
    def path(text: str) -> Path:
        return Path(text).resolve()

    layout = argparse.RawDescriptionHelpFormatter
    parser = Parser(
        "tools/release", description=DESCRIPTION, epilog=STATUSES, formatter_class=layout
    )
    add = parser.add_argument
    add("directory", metavar="DIR", type=path, help="an empty or a new directory")
    add(
        "--tag",
        help="fail unless TAG is v plus the programs' version, and is checked out unchanged",
    )
    add(
        "--image",
        metavar="NAME",
        help="the image's name without a tag (default: localhost/carillon)",
    )
    add("--bin", metavar="DIR", type=path, help="use the programs in DIR instead of building them")
    add(
        "--box",
        metavar="DIR",
        type=path,
        help="make a rehearsal, with Docker and Kubernetes of this running box of Tests/EngineTests",
    )
    options = parser.parse_args(arguments)
    if options.image is not None and not re.fullmatch(
        r"[a-z0-9][a-z0-9.-]*(:\d+)?(/[a-z0-9][a-z0-9._-]*)+", options.image
    ):
        parser.error(
            f"invalid --image '{options.image}': use lowercase letters and no tag, "
            "as in registry.example.org/team/carillon"
        )
    if options.box and options.image:
        parser.error("--image cannot be used with --box, because a rehearsal must not be published")
    return options


def find_checkouts(programs: Path | None) -> Path:
    """Returns the directory with the Swift packages of the programs, which may be copies."""
    build = Path(run(ROOT / "tools/build-folder"))
    if not programs:
        return build / "checkouts"
    for folder in (programs / "../..").resolve(), build, build / "fast":
        if (folder / "checkouts").is_dir():
            return folder / "checkouts"
    raise ReleaseError(
        f"the licenses of the Swift packages in {programs} are not known, because their sources "
        "are missing: use --bin with a directory that tools/build has printed",
        UNAVAILABLE,
    )


def check_machine() -> None:
    if os.geteuid() != 0:
        raise ReleaseError("installing the package in a bare root needs root", NO_PERMISSION)
    for program in "swiftc", "debootstrap", "node", "npm", "objdump":
        if not shutil.which(program):
            raise ReleaseError(f"{program} is missing: see tools/release --help", UNAVAILABLE)
    # The mounts of the bare roots disappear with this process, even if it is killed.
    if ctypes.CDLL(None).unshare(CLONE_NEWNS) != 0:
        message = "cannot create a mount namespace: a container needs --privileged"
        raise ReleaseError(message, NO_PERMISSION)
    run("mount", "--make-rprivate", "/")


@contextmanager
def step(title: str) -> Iterator[None]:
    print(f"==> {title}", file=sys.stderr, flush=True)
    began = time.monotonic()
    yield
    print(f"    done in {time.monotonic() - began:.0f} s", file=sys.stderr, flush=True)


def make(options: argparse.Namespace, version: str, work: Path, cleanup: ExitStack) -> list[Path]:
    """Builds and tries every artifact, and returns the files of the release."""
    engines: Engines = CallersDocker(options.image or "localhost/carillon", work)
    if options.box:
        engines = Box(options.box)
    builder = Builder(version, work, engines, is_rehearsal=bool(options.box))
    docker, name = engines.docker, builder.image_name
    with step("Check the machine"):
        check_machine()
        bases = engines.base_images()
        if run(*docker, "image", "ls", "--quiet", name):
            raise ReleaseError(f"Docker already has an image named {name}: remove or rename it")
        checkouts, commit = find_checkouts(options.bin), run("git", "rev-parse", "HEAD", cwd=ROOT)
        python = new_venv(work / "tools", "-r", Path(__file__).with_name("requirements.txt"))

    with step("Build the wheel, the npm archive and the chart"):
        wheel, npm_archive, chart = builder.wheel(python), builder.npm_archive(), builder.chart()
    with step("Build the Debian package and the tar archive"):
        deb, tar = builder.packages(options.bin, checkouts)
    with step("Build the image, and load it from its archive"):
        image = builder.image(deb, bases, commit)
        run(*docker, "load", "--input", image)
        cleanup.callback(run, *docker, "image", "rm", name)

    with step("List the components and their licenses"):
        archives = deb, tar, chart, wheel, npm_archive
        trees = {file: unpack(file, work / "unpacked" / file.name) for file in archives}
        trees[image] = unpack_image(docker, name, work)
        inventory = Inventory(checkouts)
        contents = {file: inventory.components(tree) for file, tree in trees.items()}
        properties = {"commit": commit, "rehearsal": "true" if options.box else "false"}
        properties |= {f"image:{argument.lower()}": base for argument, base in bases.items()}
        listing = builder.out / f"carillon-{version}-components.cdx.json"
        sbom.write(listing, sbom.document(version, contents, properties), python)

    trials = Trials(version, work, engines)
    (programs,) = trees[tar].glob("*/bin")
    with step("Run a job with the Debian package, in a bare Debian"):
        trials.deb(deb)
    with step("Run a job with the tar archive, in a bare Debian"):
        trials.tar(tar)
    with step("Run a job with the wheel, in a new virtual environment"):
        trials.wheel(wheel, programs)
    with step("Run a job with the npm archive, in a new project"):
        trials.npm_archive(npm_archive, programs)
    with step("Run a job with the image, in Docker"):
        trials.image(name)
    with step("Run a job with the chart, in Kubernetes"):
        trials.chart(chart, image, name)

    if not options.box:
        return [*trees, listing]
    (builder.out / "REHEARSAL").write_text(REHEARSAL)
    return [*trees, listing, builder.out / "REHEARSAL"]


def release(options: argparse.Namespace) -> None:
    version = versions.common_version(options.bin)
    if options.tag is not None:
        versions.check_tag(options.tag, version)
        if options.bin or options.box:
            message = (
                "--tag cannot be used with --bin or --box: a tagged release is built from source"
            )
            raise ReleaseError(message, USAGE)
    output.prepare(options.directory)
    with tempfile.TemporaryDirectory(prefix="carillon-release.") as work:
        # The engines are cleaned up first, so that nothing can fail once the release is in place.
        with ExitStack() as cleanup:
            files = make(options, version, Path(work), cleanup)
        output.deliver(files, options.directory)
    kind = "A rehearsal, which must not be published," if options.box else "The release"
    print(f"{kind} of Carillon {version} is in {options.directory}.")


def main(arguments: list[str]) -> int:
    os.umask(0o022)
    for number in signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, signal.default_int_handler)
    try:
        release(parse(arguments))
        return 0
    # The machinery of the tests reports a failed command as an AssertionError.
    except (ReleaseError, AssertionError, OSError, subprocess.SubprocessError) as error:
        print(f"tools/release: {error}\nNo release was made.", file=sys.stderr)
        return error.status if isinstance(error, ReleaseError) else 1
    except KeyboardInterrupt:
        print("tools/release: interrupted. No release was made.", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
