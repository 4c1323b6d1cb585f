"""Finds the third-party components in an unpacked artifact. Anything without a known license is an error."""

import filecmp
import json
import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import licenses
from commands import PROGRAMS, ROOT, ReleaseError, conda_forge, run
from swift_modules import linked_modules


@dataclass(frozen=True, order=True)
class Component:
    """Has either an SPDX expression, or the license names of a Debian package."""

    name: str
    version: str = ""
    purl: str = ""
    expression: str = ""
    debian_licenses: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        if not self.expression and not self.debian_licenses:
            raise ReleaseError(
                f"the license of {self.name} is not known: find out whether it may be distributed, "
                "and add its license to tools/releasing/licenses.py"
            )


ICU = Component("ICU", expression="Unicode-3.0")
BORINGSSL = Component("BoringSSL", expression=licenses.APACHE)
# The C targets of Swift packages that contain another project's code, each with the Swift module that links it.
EMBEDDED = {
    "CCryptoBoringSSL": ("Crypto", BORINGSSL),
    "CNIOBoringSSL": ("NIOSSL", BORINGSSL),
    "CXKCP": ("Crypto", Component("XKCP", expression="CC0-1.0")),
    "CNIOLLHTTP": ("NIOHTTP1", Component("llhttp", expression="MIT")),
    "CNIOAtomics": ("NIOConcurrencyHelpers", Component("uSHET", expression="MIT")),
    "CNIOSHA1": ("NIOWebSocket", Component("SHA-1 of the WIDE Project", expression="BSD-3-Clause")),
    "CNIOExtrasZlib": ("NIOHTTPCompression", Component("zlib", expression="Zlib")),
}
# The C targets that contain only their package's own code.
OWN_C_TARGETS = r"\w+Shims|CNIO(Darwin|FreeBSD|Linux|OpenBSD|Posix|WASI|Windows)|CAsyncHTTPClient|CSystem|_CWASI"
# Sources/0-System/CWireMessages has the definitions of Duration, Timestamp and others.
PROTOBUF = Component("Protocol Buffers well-known types", expression="BSD-3-Clause")
# The icon sets of the manual's theme, each with a pattern that finds its icons in a style sheet.
ICONS = {
    r"lucide": Component("Lucide", expression="ISC AND MIT"),
    r"Font Awesome Free": Component("Font Awesome Free", expression="CC-BY-4.0"),
    r"viewBox=.0 0 24 24.><path": Component("Material Design Icons", expression=licenses.APACHE),
    r"viewBox=.0 0 16 16.><path": Component("Octicons", expression="MIT"),
}
# Carillon's own files are source text, so these are made by a build or come from another project.
FOREIGN = (
    r"\.(min\.js|min\.css|woff2?|[ot]tf|eot|wasm|jar|whl|tgz|a)$|/(node_modules|_?vendor|charts)/"
)


def is_foreign(file: Path, tree: Path) -> bool:
    if file.is_symlink() or not file.is_file():
        return False
    with open(file, "rb") as stream:
        is_program = stream.read(4) == b"\x7fELF"
    return is_program or bool(re.search(FOREIGN, f"/{file.relative_to(tree)}"))


def is_copy(file: Path, originals: set[Path]) -> bool:
    namesakes = (one for one in originals if one.name == file.name and one.is_file())
    return any(filecmp.cmp(file, one, shallow=False) for one in namesakes)


def debian_package(name: str, version: str, terms: Path) -> Component:
    if not terms.is_file():
        raise ReleaseError(f"the license of {name} is not known, because {terms} is missing")
    names = licenses.of_debian_copyright(terms.read_text(errors="replace"))
    purl = f"pkg:deb/debian/{name}@{version}".replace("+", "%2B")
    return Component(name, version, purl, debian_licenses=tuple(names))


def debian_system(root: Path) -> tuple[set[Component], set[Path]]:
    """Returns the installed packages other than Carillon, and their files."""
    query = "dpkg-query", f"--admindir={root}/var/lib/dpkg"
    rows = run(*query, "--show", "--showformat=${db:Status-Status} ${Package} ${Version}\n")
    versions = dict(re.findall(r"(?m)^installed (\S+) (\S+)$", rows))
    versions.pop("carillon", None)
    docs = root / "usr/share/doc"
    packages = {debian_package(n, v, docs / n / "copyright") for n, v in versions.items()}
    paths = [root / line[1:] for line in run(*query, "--listfiles", *versions).splitlines()]
    # dpkg lists /bin/sh for a file that is in /usr/bin.
    return packages, {path.parent.resolve() / path.name for path in paths}


def manual_theme(file: Path, assets: Path) -> set[Component]:
    pins = dict(re.findall(r"(\S+)==(\S+)", (ROOT / "tools/site/requirements.txt").read_text()))
    version = pins["zensical-ui"]
    found = {Component("Zensical", version, f"pkg:pypi/zensical-ui@{version}", "MIT")}
    if file.suffix == ".css":
        text = file.read_text()
        return found | {icons for pattern, icons in ICONS.items() if re.search(pattern, text)}
    listed = (assets / "javascripts/LICENSE").read_text()
    for name, version, terms in re.findall(r"Package: (\S+)@(\S+)\n(?:License: *(.*))?", listed):
        found.add(Component(name, version, f"pkg:npm/{name}@{version}", terms))
    return found


class Inventory:
    """Identifies files with the help of the Swift packages from which the programs were built."""

    def __init__(self, checkouts: Path) -> None:
        self.checkouts = checkouts

    def components(self, tree: Path) -> list[Component]:
        tree = tree.resolve()
        is_system = (tree / "var/lib/dpkg/status").exists()
        found, packaged = debian_system(tree) if is_system else (set(), set())
        for file in sorted(set(tree.rglob("*")) - packaged):
            if is_foreign(file, tree) and not is_copy(file, packaged):
                found |= self._identify(file, tree)
        return sorted(found)

    def _identify(self, file: Path, tree: Path) -> set[Component]:
        if file.parent.name == "bin" and file.name in PROGRAMS:
            return self._program(file)
        if file.match("lib/carillon/*"):
            return self._library(file)
        if file.match("bin/kubectl"):
            return {kubectl(file, tree / "usr/share/doc/kubectl/copyright")}
        for folder in file.parents:
            if folder.match("carillon/manual/assets") and file.suffix in (".js", ".css"):
                return manual_theme(file, folder)
        raise ReleaseError(
            f"the origin and the license of {file.relative_to(tree)} are not known: "
            "remove the file, or identify it in tools/releasing/components.py"
        )

    @cached_property
    def _toolchain(self) -> tuple[Component, Path]:
        """The Swift runtime, and the directory of its libraries and modules."""
        target = json.loads(run("swiftc", "-print-target-info"))
        version = re.findall(r"Swift version (\S+)", target["compilerVersion"])[0]
        runtime = Component("Swift runtime", version, expression=licenses.SWIFT_LICENSE)
        return runtime, Path(target["paths"]["runtimeResourcePath"]) / "linux"

    @cached_property
    def _packages(self) -> dict[str, Path]:
        """The checkout that has each module. A module's directory may have another name."""
        packages = {one.name: one.parents[1] for one in self.checkouts.glob("*/Sources/*")}
        for manifest in self.checkouts.glob("*/Package.swift"):
            for name in re.findall(r'\.target\(\s*name: "(\w+)"', manifest.read_text()):
                packages[name] = manifest.parent
        return packages

    def _program(self, program: Path) -> set[Component]:
        modules = linked_modules(program)
        if not modules:
            raise ReleaseError(f"cannot tell what {program.name} links: it has no Swift modules")
        runtime, libraries = self._toolchain
        found = {PROTOBUF} if b"google.protobuf.Duration" in program.read_bytes() else set()
        if "FoundationInternationalization" in modules:
            found.add(ICU)
        others = modules - {target.name for target in ROOT.glob("Sources/*/*")}
        for checkout in {self._packages[name] for name in others if name in self._packages}:
            found |= self._swift_package(checkout, modules)
        for module in others - self._packages.keys():
            if (libraries / f"{module}.swiftmodule").exists():
                found.add(runtime)
            else:
                raise ReleaseError(
                    f"the origin and the license of the module {module} in {program.name} are not "
                    f"known: no package in {self.checkouts} has it. Rebuild the programs"
                )
        return found

    def _swift_package(self, checkout: Path, modules: set[str]) -> set[Component]:
        state = json.loads((self.checkouts.parent / "workspace-state.json").read_text())
        (entry,) = (
            one for one in state["object"]["dependencies"] if one["subpath"] == checkout.name
        )
        pin = entry["state"]["checkoutState"]
        version = pin.get("version") or pin["revision"]
        address = entry["packageRef"]["location"].partition("://")[2].removesuffix(".git")
        terms = licenses.of_license_file("".join(f.read_text() for f in checkout.glob("LICENSE*")))
        found = {Component(checkout.name, version, f"pkg:swift/{address}@{version}", terms)}
        sources = checkout / "Sources"
        c_files = [*sources.rglob("*.c"), *sources.rglob("*.cc"), *sources.rglob("*.cpp")]
        for target in {file.relative_to(sources).parts[0] for file in c_files}:
            if target in EMBEDDED:
                module, component = EMBEDDED[target]
                found |= {component} if module in modules else set()
            elif not re.fullmatch(OWN_C_TARGETS, target):
                raise ReleaseError(
                    f"the license of the C code in {sources / target} is not known: "
                    "add the target to EMBEDDED or OWN_C_TARGETS in tools/releasing/components.py"
                )
        return found

    def _library(self, file: Path) -> set[Component]:
        """Mirrors cluster/package/contents.sh, which puts each library's license into the artifact."""
        if file.name == "libSlowDisk.so":
            return set()
        runtime, libraries = self._toolchain
        if (libraries / file.name).exists():
            return {ICU if "ICU" in file.name else runtime}
        terms = file.parents[2] / "share/doc/carillon/libraries"
        if any(terms.glob("conda-forge-*")):
            for original in self._conda_libraries.glob(f"*/lib/{file.name}"):
                return {conda_package(original.parents[1])}
        try:
            owner = re.split("[:,]", run("dpkg-query", "--search", f"*/{file.name}"))[0]
        except ReleaseError:
            message = f"the license of {file.name} is not known, because no Debian package has it"
            raise ReleaseError(message) from None
        version = run("dpkg-query", "--show", "--showformat=${Version}\n", owner).split()[0]
        return {debian_package(owner, version, terms / owner)}

    @cached_property
    def _conda_libraries(self) -> Path:
        return conda_forge(ROOT / "cluster/package/tar-libraries.txt")


def conda_package(folder: Path) -> Component:
    index = json.loads((folder / "info/index.json").read_text())
    name, version = index["name"], index["version"]
    purl = f"pkg:conda/{name}@{version}?build={index['build']}&channel=conda-forge"
    return Component(name, version, purl, index.get("license", ""))


def kubectl(program: Path, terms: Path) -> Component:
    """The Go modules inside kubectl are not listed separately."""
    client = json.loads(run(program, "version", "--client", "--output=json"))["clientVersion"]
    version, text = client["gitVersion"], terms.read_text() if terms.is_file() else ""
    purl = f"pkg:golang/k8s.io/kubernetes@{version}#cmd/kubectl"
    return Component("kubectl", version, purl, " AND ".join(licenses.of_debian_copyright(text)))
