"""Machines that reach each other over SSH, and an admin who is not root, as the manual assumes."""

import functools
import re
import shlex
import subprocess
from collections.abc import Callable
from pathlib import Path

from machine import REPOSITORY, Machine, installed, manual, plug, run

NUMBERS = {"n1": 1, "n2": 2, "n3": 3, "n4": 4, "n5": 5, "db1": 11, "db2": 12, "spare": 20}
PASSWORD = "correct-horse"
PREPARE = """apt install --no-install-recommends sudo openssh-server openssh-client iputils-ping
useradd --create-home --password '*' --shell /bin/bash ann
echo 'ann ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ann
echo 'UsePAM no' >/etc/ssh/sshd_config.d/tests.conf
printf 'StrictHostKeyChecking no\\nLogLevel error\\n' >/etc/ssh/ssh_config.d/tests.conf
runuser -u ann -- sh -ec 'cd ~ann; mkdir .ssh; ssh-keygen -q -t ed25519 -N "" -f .ssh/id_ed25519
  cp .ssh/*.pub .ssh/authorized_keys'
# systemd would reset the mode of /srv at every boot.
chmod 1777 /srv; ln -s /dev/null /etc/tmpfiles.d/home.conf
printf 'APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/yes"""


@functools.cache
def with_ssh() -> list[Path]:
    """Returns the files of a machine that has the package, an SSH server and the user ann."""
    machine = Machine("ssh", installed())
    machine.sh(PREPARE)
    hosts = "".join(f"10.0.0.{number} {name}\n" for name, number in NUMBERS.items())
    machine.write("/etc/hosts", f"127.0.0.1 localhost\n{hosts}")
    return machine.as_layers()


def as_ann(machine: Machine, script: str, status: int | None = 0) -> str:
    shell = f"bash -e -o pipefail -c {shlex.quote(script)}"
    return machine.sh(f"setpriv --reuid=ann --regid=ann --init-groups --reset-env {shell}", status)


class Network:
    """A bridge with a mail server at 10.0.0.100, on a machine that can also be a workstation."""

    def __init__(self, add_cleanup: Callable[..., None]) -> None:
        self.add_cleanup = add_cleanup
        self.hub = Machine("hub", with_ssh())
        add_cleanup(self.hub.discard)
        plug(self.hub.boot(), 100, self.hub)
        self.mail = self.hub.folder / "mail"
        enter = ["nsenter", f"--target={self.hub.pid}", "--net", REPOSITORY / ".venv/bin/python"]
        with self.mail.open("w") as file:
            words = "-u -m aiosmtpd --nosetuid --listen 10.0.0.100:25".split()
            server = subprocess.Popen(enter + words, stdout=file)
        add_cleanup(server.wait)
        add_cleanup(server.terminate)
        # Every machine has this directory at /mnt/backups, like a network file system.
        self.backups = self.hub.folder / "backups"
        self.backups.mkdir()
        self.backups.chmod(0o1777)

    def boot(self, name: str, layers: list[Path] | None = None) -> Machine:
        machine = Machine(name, layers or with_ssh())
        self.add_cleanup(machine.discard)
        (machine.root / "mnt/backups").mkdir()
        run("mount", "--bind", self.backups, machine.root / "mnt/backups")
        return self.switch_on(machine)

    def switch_on(self, machine: Machine) -> Machine:
        plug(machine.boot(), NUMBERS[machine.name], self.hub)
        return machine


def set_up_as_in_the_manual(first: Machine) -> str:
    """Runs the block for several machines, with this network's mail server, and returns its output."""
    (block,) = manual("Several machines")
    commands = block.splitlines()
    assert len(commands) <= 8 and not re.search(r"[;&<>]|\bs?cp\b", block), block
    block = block.replace("smtp://mail.example.org", "smtp://10.0.0.100 --smtp-plaintext")
    # The admin would type the password at the prompt.
    return as_ann(
        first, block.replace("clusterctl secret", f"printf {PASSWORD} | clusterctl secret")
    )
