"""Debian machines for the tests: overlays on a bare root, each with its own systemd and network."""

import atexit
import functools
import json
import os
import re
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
WORK = Path(os.environ["CARILLON_TEST_WORK"])
BIN = Path(os.environ["CARILLON_TEST_BIN"])
DEB = Path(os.environ["CARILLON_TEST_DEB"])
BARE_ROOT = Path(os.environ["CARILLON_TEST_ROOT"])
ALL = os.environ["CARILLON_TEST_ALL"] == "yes"

ENVIRONMENT = {
    "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "HOME": "/root",
    "LANG": "C.UTF-8",
    "DEBIAN_FRONTEND": "noninteractive",
}
# The manual is written for somebody who is not root and answers apt's question.
PRELUDE = """sudo() { if [ "$1" = -u ]; then runuser -u "$2" -- "${@:3}"; else "$@"; fi; }
apt() { apt-get --yes "$@"; }; cd /srv; """


def run(*command: object, status: int | None = 0, stdin=subprocess.DEVNULL, **options) -> str:
    """Both outputs of a command, which has to end with this status."""
    done = subprocess.run(
        [str(word) for word in command],
        stdin=stdin,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        timeout=900,
        **options,
    )
    if status is not None and done.returncode != status:
        raise AssertionError(
            f"status {done.returncode}, not {status}: {command[-1]}\n{done.stdout}"
        )
    return done.stdout


def until(what: str, holds: Callable[[], object], seconds: float = 90) -> None:
    end = time.monotonic() + seconds
    while not holds():
        if time.monotonic() > end:
            raise AssertionError(f"not within {seconds} s: {what}")
        time.sleep(0.1)


def manual(heading: str, page: str = "start/install.md") -> list[str]:
    """Returns the shell blocks under a heading of a page in docs."""
    section = (REPOSITORY / "docs" / page).read_text().split(f"\n## {heading}\n")[1]
    return re.findall(r"\n```(?:ba)?sh\n(.*?)```", section.split("\n## ")[0], re.DOTALL)


def own_control_group() -> Path:
    mount = run("findmnt", "--noheadings", "--first-only", "-t", "cgroup2", "-o", "TARGET").strip()
    return Path(mount + Path("/proc/self/cgroup").read_text().split("0::")[1].strip())


class Machine:
    """Until `boot` it is a chroot that has the host's network and no systemd."""

    def __init__(self, name: str, layers: list[Path]):
        self.name = name
        self.folder = WORK / f"{name}-{time.monotonic_ns()}"
        self.root, self.changes = self.folder / "root", self.folder / "changes"
        for folder in (self.root, self.changes, self.folder / "work"):
            folder.mkdir(parents=True)
        self.layers = layers
        self.process: subprocess.Popen | None = None
        self.pid = 0
        places = f"upperdir={self.changes},workdir={self.folder}/work"
        lower = ":".join(map(str, layers))
        run("mount", "-t", "overlay", "-o", f"lowerdir={lower},{places}", "overlay", self.root)
        atexit.register(self.power_off)

    def boot(self) -> "Machine":
        self.group = own_control_group() / f"carillon-test-{os.getpid()}-{self.folder.name}"
        self.group.mkdir()
        self.process = subprocess.Popen(
            ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', self.group]
            + ["unshare", "--mount", "--pid", "--net", "--uts", "--ipc", "--cgroup", "--kill-child"]
            + [Path(__file__).with_name("boot"), self.root, self.name],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
        )
        children = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children")

        def is_up() -> bool:
            assert self.process and self.process.poll() is None, "systemd has ended"
            self.pid = int(children.read_text() or 0)
            # Until then, the process's root is the host's.
            if not self.pid or Path(f"/proc/{self.pid}/comm").read_text() != "systemd\n":
                return False
            return self.sh("systemctl is-system-running", None).strip() in ("running", "degraded")

        until("systemd has booted", is_up)
        return self

    def power_off(self) -> None:
        if self.process is None:
            return
        self.process.kill()
        self.process.wait()
        self.process, self.pid = None, 0
        until("no process is left", lambda: "populated 0" in self.events())
        for folder, _, _ in os.walk(self.group, topdown=False):
            os.rmdir(folder)

    def events(self) -> str:
        return (self.group / "cgroup.events").read_text()

    def discard(self) -> None:
        self.power_off()
        run("umount", "--recursive", self.root)
        shutil.rmtree(self.folder)

    def as_layers(self) -> list[Path]:
        """Ends the machine, and returns its files for others to start from."""
        run("umount", self.root)
        return [self.changes, *self.layers]

    def sh(self, script: str, status: int | None = 0) -> str:
        enter = ["unshare", "--pid", "--kill-child", "--mount-proc", f"--root={self.root}"]
        if self.pid:
            enter = ["nsenter", f"--target={self.pid}", "--all", "--root", "--wd"]
        return run(*enter, "bash", "-ec", PRELUDE + script, status=status, env=ENVIRONMENT)

    def write(self, path: str, text: str) -> None:
        file = self.root / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def type_into(self, command: str, prompt: str, line: str) -> str:
        """Runs the command on a terminal, enters the line at its prompt, and returns the screen."""
        return self.sh(f"""screen=$(mktemp)
            {{ timeout 300 sh -c "until grep -q '{prompt}' $screen; do sleep 0.1; done"
              echo '{line}'; }} | script --quiet --flush --return --command '{command}' $screen""")

    def show(self, name: str, unit: str = "carillon") -> str:
        return self.sh(f"systemctl show --value --property={name} {unit}").strip()

    def use_outside_authority(self, name: str, address: str) -> None:
        """Configures a node by hand, with the certificates in /srv/pki, as the manual of 0.6.0 did."""
        settings = {
            "name": name,
            "listen": f"{address}:7600",
            "join": [f"10.0.0.{number}:7600" for number in (1, 2, 3)],
            "tls": {"directory": "/etc/carillon/tls"},
            "workers": 4,
            "data": "/var/lib/carillon",
        }
        self.write("/etc/carillon/clusterd.json", json.dumps(settings, indent=2))
        self.sh(f"""install -d -m 750 -g carillon /etc/carillon/tls
            install -m 640 -g carillon pki/{name}/*.pem /etc/carillon/tls
            install -d -m 750 -g carillon /etc/carillon/keys
            [ ! -e pki/secret.key ] || install -m 640 -g carillon pki/secret.key /etc/carillon/keys""")

    def make_insecure(self) -> None:
        drop_in = "/etc/systemd/system/carillon.service.d/insecure.conf"
        self.write(drop_in, "[Service]\nEnvironment=CARILLON_INSECURE=true\n")
        self.sh("systemctl daemon-reload")

    def install(self, deb: Path) -> str:
        shutil.copy(deb, self.root / "srv/other.deb")
        return self.sh("dpkg --force-confold --install other.deb")


@functools.cache
def downloaded() -> tuple[list[Path], float]:
    """A bare root with the package in /srv and what it needs in apt's cache, and the seconds for that."""
    machine = with_package_file(Machine("downloaded", [BARE_ROOT]))
    began = time.monotonic()
    machine.sh("apt install --download-only ./carillon_*.deb")
    return machine.as_layers(), time.monotonic() - began


@functools.cache
def installed() -> list[Path]:
    """The same after the installation, which no systemd has seen."""
    machine = Machine("installed", downloaded()[0])
    machine.sh("apt install ./carillon_*.deb")
    return machine.as_layers()


def debian_13() -> Machine:
    """A bare Debian 13 with the package in /srv."""
    root = Path(f"{BARE_ROOT}-trixie")
    run(Path(__file__).with_name("bare-root"), "--suite", "trixie", root, "systemd")
    return with_package_file(Machine("trixie", [root]))


def with_package_file(machine: Machine) -> Machine:
    """Puts the package into /srv, and prepares apt to fetch what it depends on."""
    shutil.copy(DEB, machine.root / "srv")
    shutil.copy("/etc/resolv.conf", machine.root / "etc")
    # The lists of a cached root may name versions that the mirror has dropped.
    machine.sh("apt-get update")
    return machine


@functools.cache
def deb_of_version(version: str) -> Path:
    """The package under another version. Only its small control archive is made again."""
    folder = WORK / f"deb-{version}"
    run("dpkg-deb", "--control", DEB, folder)
    own = run("dpkg-deb", "--field", DEB, "Version").strip()
    for name in ("control", "preinst", "postinst"):
        (folder / name).write_text((folder / name).read_text().replace(own, version))
    deb = Path(shutil.copy(DEB, WORK / f"carillon_{version}.deb"))
    run("tar", "-czf", WORK / "control.tar.gz", "-C", folder, ".")
    run("ar", "r", deb, WORK / "control.tar.gz")
    return deb


def plug(machine: Machine, number: int, hub: Machine) -> None:
    """Gives a machine the address 10.0.0.NUMBER on the hub's bridge. Plug in the hub first."""

    def ip(machine: Machine, words: str) -> None:
        run("nsenter", f"--target={machine.pid}", "--net", "ip", *words.split())

    # A replacement keeps the hardware address, so that no neighbour has to forget the old one.
    address = f"address 02:00:00:00:00:{number:02x}"
    if machine is hub:
        ip(hub, f"link add eth0 {address} type bridge")
    else:
        port = f"port{machine.pid}"
        ip(hub, f"link add {port} type veth peer name eth0 {address} netns {machine.pid}")
        ip(hub, f"link set {port} master eth0 up")
    ip(machine, f"address add 10.0.0.{number}/24 dev eth0")
    ip(machine, "link set eth0 up")
