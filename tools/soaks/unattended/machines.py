"""Six machines of the package tests and a mail server, on a network of their own."""

import ctypes
import json
import os
import shutil
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path

import receivers
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import Envelope
from load import MIB, kernel_bytes
from machine import BARE_ROOT, WORK, Machine, run, until, with_package_file

from .records import Mail, Sample, append

NODES, HOSTS = ["n1", "n2", "n3"], ["h1", "h2"]
ADDRESSES = {name: f"10.0.0.{n}" for n, name in enumerate([*NODES, *HOSTS, "s1", "mail"], 1)}
ENDPOINTS = ",".join(f"{ADDRESSES[name]}:7600" for name in NODES)
UNITS = {name: ["carillon"] for name in NODES}
UNITS |= {"h1": ["carillon-worker"], "h2": ["carillon-worker", "library"]}
CLONE_NEWNET = 0x40000000


class Site:
    def __init__(self, folder: Path, cleanup: ExitStack) -> None:
        self.folder, self.accepts_mail = folder, True
        base = with_package_file(Machine("base", [BARE_ROOT]))
        base.sh("""apt install --no-install-recommends ./carillon_*.deb ca-certificates \
              openssh-server python3-grpcio python3-protobuf
            install -m 666 /dev/null ledger; useradd -m deploy; ssh-keygen -q -t ed25519 -N '' -f key
            install -D -m 644 key.pub ~deploy/.ssh/authorized_keys""")
        names = " ".join(f"--node {name}={ADDRESSES[name]}" for name in [*NODES, "mail"])
        base.sh(f"clusterctl cert init pki {names}; clusterctl secret key new pki/secret.key")
        layers = base.as_layers()
        # Only apt needed this machine's network.
        if ctypes.CDLL(None).unshare(CLONE_NEWNET):
            raise OSError("cannot create a network namespace")
        run(*"ip link add hub address 02:00:00:00:01:00 up type bridge".split())
        run("sh", "-ec", f"ip link set lo up; ip address add {ADDRESSES['mail']}/24 dev hub")
        self.machines = {name: Machine(name, layers) for name in [*UNITS, "s1"]}
        for name in self.machines:
            cleanup.callback(self.retire, name)
            if name in NODES:
                run("mkfs.ext4", "-q", "-m0", "-Tlargefile", WORK / f"{name}.img", "16G")
                run("mount", "--mkdir", "-o", "loop", WORK / f"{name}.img", self.disk(name))
                (self.disk(name) / "lost+found").rmdir()
                self.machines[name].sh("chown carillon: /var/lib/carillon")
            self.boot(name)
        tls, keys = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), layers[0] / "srv/pki/mail"
        tls.load_cert_chain(keys / "certificate.pem", keys / "key.pem")
        server = Controller(
            self, ADDRESSES["mail"], 25, server_hostname="mail", ready_timeout=60, tls_context=tls
        )
        server.start()
        cleanup.callback(server.stop)

    async def handle_DATA(self, server: object, session: object, envelope: Envelope) -> str:
        if not self.accepts_mail:
            return "451 4.3.0 try again later"
        mail = receivers.Mail(envelope, True)
        for name in (address.partition("@")[0] for address in mail.recipients):
            append(self.folder, Mail(time.time(), name, mail.headers["Message-ID"], mail.text))
        return "250 OK"

    def disk(self, name: str) -> Path:
        return self.machines[name].root / "var/lib/carillon"

    def network(self, name: str, script: str) -> None:
        run("nsenter", f"--target={self.machines[name].pid}", "--net", "sh", "-ec", script)

    def boot(self, name: str) -> None:
        machine, address = self.machines[name], ADDRESSES[name]
        # The services need their network before the boot has finished.
        with ThreadPoolExecutor() as pool:
            booting = pool.submit(machine.boot)
            until(f"{name} has started", lambda: machine.pid)
            peer = f"peer name eth0 address 02:00:00:00:00:0{address[-1]} netns {machine.pid}"
            run(*f"ip link add port{machine.pid} master hub up type veth {peer}".split())
            self.network(name, f"ip address add {address}/24 dev eth0; ip link set eth0 up")
            booting.result()

    def admin(self, script: str, status: int | None = 0) -> str:
        """Runs a script on the SSH host, which is also the admin's workstation."""
        variables = f"CARILLON_ENDPOINTS={ENDPOINTS} CARILLON_TLS_AUTHORITY=/srv/pki/authority.pem"
        return self.machines["s1"].sh(f"export {variables}\n{script}", status)

    def status(self) -> dict:
        return json.loads(self.admin("clusterctl status -o json --timeout 1m 2>/dev/null"))

    def found(self) -> None:
        for name in NODES:
            machine = self.machines[name]
            machine.use_outside_authority(name, ADDRESSES[name])
            # The workstation enables access control below, which also logs it in.
            machine.make_insecure()
            machine.sh("carillon-start --found" if name == "n1" else "carillon-start")
        self.admin(f"""clusterctl member list --wait-voters 3 --timeout 5m; clusterctl access enable
            clusterctl notification setup --smtp smtp://{ADDRESSES["mail"]} \
              --trust pki/authority.pem --from carillon@example.org""")
        for name in HOSTS:
            self.admin(
                f"clusterctl worker join-command {name} --service --general --label role=app >join"
            )
            self.machines[name].sh(self.admin("cat join"))

    def sample(self, name: str, unit: str) -> None:
        """Records the usage of a service's processes, unless one of them ends meanwhile."""
        group = self.machines[name].group / f"system.slice/{unit}.service"
        with suppress(OSError, IndexError, ValueError):
            pids = [pid for file in group.rglob("cgroup.procs") for pid in file.read_text().split()]
            oldest = min(pids, key=lambda p: int(Path(f"/proc/{p}/stat").read_text().split()[-31]))
            memory = sum(kernel_bytes(f"/proc/{pid}/status", "RssAnon") for pid in pids) / MIB
            files = sum(len(os.listdir(f"/proc/{pid}/fd")) for pid in pids)
            append(self.folder, Sample(time.time(), name, unit, int(oldest), memory, files))

    def retire(self, name: str) -> None:
        machine = self.machines[name]
        machine.power_off()
        shutil.copy(machine.root / "srv/ledger", self.folder / f"entry-{name}.jsonl")
        log = machine.sh("journalctl --directory /var/log/journal -o short-unix", None)
        (self.folder / f"{name}.log").write_text(log)
        run("umount", "--recursive", "--lazy", machine.root)
