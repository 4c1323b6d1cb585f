"""A Debian machine under QEMU, which has its own kernel and so can have cgroup v2 on any host."""

import atexit
import base64
import functools
import os
import re
import shutil
import socket
import subprocess
from pathlib import Path

from controller import GUEST_ENDPOINT, PATIENCE, cluster
from machine import BARE_ROOT, BIN, DEB, Machine, run, with_package_file

CACHE = Path(os.environ["CARILLON_TEST_EMULATOR"])
# With random addresses, QEMU would translate a program's code again for every process.
KERNEL_FLAGS = "console=ttyS0 quiet panic=-1 mitigations=off no_timer_check nowatchdog norandmaps"
SYSTEMD = "/lib/systemd/systemd"
AGENT_UNIT = """[Service]
ExecStart=/opt/emulator/agent
[Install]
WantedBy=multi-user.target
"""
# An emulated processor on a busy host misses the deadlines that are meant for a real one.
SLOW_MACHINE = f"[Service]\nTimeoutStartSec={PATIENCE}\nWatchdogSec={PATIENCE}\n"


class Emulator:
    """Boots the files of `image`. Its network leads to the test's node and nowhere else."""

    def __init__(self, image: Machine, init: str):
        shutil.copytree(CACHE, image.root / "opt/emulator")
        shutil.copy(Path(__file__).with_name("agent"), image.root / "opt/emulator")
        image.sh("useradd --create-home ann; rm -r /var/lib/apt/lists /var/cache/apt")
        self.disk, self.init = image.folder / "disk", init
        run("mkfs.ext4", "-q", "-O", "^has_journal", "-d", image.root, self.disk, "3G")

        self.console = image.folder / "console"
        atexit.register(self.power_off)
        self.boot()

    def boot(self) -> None:
        ours, theirs = socket.socketpair()
        relay = f"{CACHE}/busybox nc 127.0.0.1 {cluster().port}"
        options = {
            "-accel": "tcg",
            "-cpu": "Westmere",
            "-m": "2048",
            "-kernel": CACHE / "vmlinuz",
            "-append": f"{KERNEL_FLAGS} root=/dev/nvme0n1 rw rootwait init={self.init}",
            "-drive": f"file={self.disk},format=raw,if=none,id=disk,cache=unsafe",
            "-device": "nvme,drive=disk,serial=disk",
            "-nic": f"user,model=virtio,restrict=on,guestfwd=tcp:{GUEST_ENDPOINT}-cmd:{relay}",
            "-chardev": f"socket,id=agent,fd={theirs.fileno()}",
            "-display": "none",
        }
        self.process = subprocess.Popen(
            ["setpriv", "--pdeathsig=KILL", "qemu-system-x86_64", "-nodefaults", "-no-reboot"]
            + [word for option in options.items() for word in option]
            + ["-serial", f"file:{self.console}", "-serial", "chardev:agent"],
            stdin=subprocess.DEVNULL,
            pass_fds=[theirs.fileno()],
        )
        theirs.close()
        ours.settimeout(2 * PATIENCE)
        self.agent = ours.makefile("rwb")
        ours.close()
        while not self.answer().endswith(b"ready\n"):
            pass

    def reboot(self) -> None:
        """Lets systemd shut the machine down, which ends QEMU, and boots the same disk again."""
        self.send("systemctl reboot")
        self.process.wait(PATIENCE)
        self.agent.close()
        self.boot()

    def send(self, script: str) -> None:
        self.agent.write(base64.b64encode(script.encode()) + b"\n")
        self.agent.flush()

    def power_off(self) -> None:
        self.process.kill()
        self.process.wait()

    def answer(self) -> bytes:
        try:
            line = self.agent.readline()
        except OSError:
            line = b""
        if not line:
            self.power_off()
            console = self.console.read_text(errors="replace")[-4000:]
            raise AssertionError(f"the emulated machine does not answer; its console:\n{console}")
        return line

    def sh(self, script: str, status: int | None = 0) -> str:
        """Runs a script as root, and returns both outputs. It has to end with this status."""
        self.send(script)
        code, _, encoded = self.answer().partition(b" ")
        output = base64.b64decode(encoded).decode(errors="replace")
        if status is not None and int(code) != status:
            raise AssertionError(f"status {int(code)}, not {status}: {script}\n{output}")
        return output


@functools.cache
def plain_host() -> Emulator:
    """A machine with the two programs and no service manager. The tests make its control groups."""
    image = Machine("plain", [BARE_ROOT])
    programs = [BIN / "clusterd", BIN / "clusterctl"]
    for program in programs:
        shutil.copy(program, image.root / "usr/bin")
    for library in set(re.findall(r"=> (/\S+)", run("ldd", *programs))):
        copy = image.root / Path(library).relative_to("/")
        if not copy.exists():
            run("install", "-D", library, copy)
    host = Emulator(image, "/opt/emulator/agent")
    host.sh("echo +memory +pids +cpu >/sys/fs/cgroup/cgroup.subtree_control")
    return host


def systemd_image(*packages: str) -> Machine:
    """The files of a machine with systemd, Carillon's package and the given ones."""
    if not DEB.is_file():
        raise AssertionError("this test needs the package: run it with --systemd")
    image = with_package_file(Machine("systemd", [BARE_ROOT]))
    image.write("/etc/systemd/system/agent.service", AGENT_UNIT)
    image.write("/etc/systemd/system/carillon-.service.d/slow.conf", SLOW_MACHINE)
    image.sh(
        f"""apt install --no-install-recommends ./carillon_*.deb sudo {" ".join(packages)}
        rm carillon_*.deb /etc/resolv.conf; echo localhost >/etc/hostname
        echo 127.0.0.1 localhost >/etc/hosts
        systemctl enable agent; systemctl mask getty.target timers.target"""
    )
    return image


@functools.cache
def systemd_host() -> Emulator:
    return Emulator(systemd_image(), SYSTEMD)
