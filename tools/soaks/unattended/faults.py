"""Injects one fault at a time, and records it. The upgrade of a machine counts as a fault too."""

import shutil
import time
from contextlib import ExitStack
from pathlib import Path
from random import Random

from machine import run, until
from nodes import MACHINE_VERSION, ROOT

from .machines import HOSTS, NODES, UNITS, Site
from .records import Fault, append

CLEAN = ["stop", "kill", "power", "outage"]
# The nftables hooks at which each network fault drops packets, and the packets that it drops.
DROPS = {
    "isolate": ("input output", ""),
    "one-way": ("input", ""),
    "no-peers": ("input", "ip saddr 10.0.0.1-10.0.0.3"),
    "loss": ("input output", "numgen random mod 100 lt 20"),
    "mtu": ("input", "meta length gt 500"),
}
PARTIAL = [*DROPS, "pause", "hung-disk", "full-disk", "mail"]
# A pause or a hang is shorter than the 30 seconds after which systemd restarts a node.
SECONDS = {"kill": 10, "pause": 18, "hung-disk": 18, "outage": 110, "full-disk": 90}


def begin(site: Site, kind: str, name: str, undo: ExitStack) -> None:
    units = " ".join(UNITS.get(name, ["ssh"]))
    if kind == "mail":
        site.accepts_mail = False
        undo.callback(setattr, site, "accepts_mail", True)
    elif kind == "outage":
        for node in NODES:
            begin(site, "power", node, undo)
    elif kind == "power":
        site.machines[name].power_off()
        undo.callback(site.boot, name)
    elif kind == "stop":
        site.machines[name].sh(f"systemctl stop {units}")
        undo.callback(site.machines[name].sh, f"systemctl start {units}")
    elif kind == "kill":
        site.machines[name].sh(f"systemctl kill --kill-whom=main --signal=KILL {units}")
    elif kind == "pause":
        undo.callback((site.machines[name].group / "cgroup.freeze").write_text, "0")
        (site.machines[name].group / "cgroup.freeze").write_text("1")
    elif kind == "hung-disk":
        undo.callback(run, "fsfreeze", "--unfreeze", site.disk(name))
        run("fsfreeze", "--freeze", site.disk(name))
    elif kind == "full-disk":
        size = shutil.disk_usage(site.disk(name)).free - (100 << 20)
        run("fallocate", "--length", size, site.disk(name) / "filler")
        undo.callback((site.disk(name) / "filler").unlink)
    else:
        hooks, packets = DROPS[kind]
        for hook in hooks.split():
            rule = f"type filter hook {hook} priority 0; {hook[0]}ifname eth0 {packets} drop;"
            site.network(name, f"nft 'table ip fault {{ chain {hook} {{ {rule} }}; }}'")
        undo.callback(site.network, name, "nft delete table ip fault")


def inject(site: Site, random: Random, kinds: list[str], end: float) -> None:
    """Goes through the kinds in random order until `end`, with a rest after each fault."""
    deck: list[str] = []
    while time.time() + 40 < end:
        deck = deck or random.sample(kinds, len(kinds))
        kind = deck.pop()
        others = [] if kind.endswith(("disk", "peers")) else [*HOSTS, *HOSTS, "s1"]
        name = random.choice(["leader"] * 3 + NODES + others)
        name = {"outage": "cluster", "mail": "mail"}.get(kind, name)
        seconds = SECONDS.get(kind, random.choice([10, 30, 30, 120]))
        if time.time() + seconds > end:
            continue
        if name == "leader":
            name = site.status()["leader"]
        print(time.strftime("%T"), f"{kind}: {name}, for {seconds} s", flush=True)
        start = time.time()
        with ExitStack() as undo:
            begin(site, kind, name, undo)
            time.sleep(seconds)
        append(site.folder, Fault(kind, name, start, time.time()))
        time.sleep(random.uniform(20, 60))
    time.sleep(max(0, end - time.time()))


def upgrade(site: Site, package: Path) -> None:
    for name, machine in site.machines.items():
        print(time.strftime("%T"), f"upgrade: {name}", flush=True)
        start = time.time()
        machine.install(package)
        if "library" in UNITS.get(name, []):
            shutil.rmtree(machine.root / "srv/carillon")
            shutil.copytree(ROOT / "proto/python", machine.root / "srv", dirs_exist_ok=True)
            machine.sh("systemctl restart library")
        site.admin("clusterctl member list --wait-voters 3 --timeout 5m")
        append(site.folder, Fault("upgrade", name, start, time.time()))
        time.sleep(15 if name in NODES else 0)
    until("the version rises", lambda: int(site.status()["machineVersion"]) >= MACHINE_VERSION)
