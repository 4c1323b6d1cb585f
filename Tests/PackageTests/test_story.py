"""The manual's procedures, in order, on packaged nodes that run long jobs, flows and schedules throughout.

Until the quorum is lost, no attempt is interrupted, no scheduled run is missed, and no mail is sent. The
evidence is a ledger that the jobs write on their machines, and the output of a mail server."""

import json
import shutil
import subprocess
import sys
import time
import unittest
from collections import Counter

from machine import (
    BARE_ROOT,
    DEB,
    REPOSITORY,
    WORK,
    Machine,
    deb_of_version,
    installed,
    manual,
    plug,
    run,
    until,
    with_package_file,
)
from previous import previous_release

# The arguments are the part's name and its duration.
PART = """#!/bin/sh
note() { echo "$1 $(date -d "$CARILLON_DUE" +%s) $2" >>/srv/ledger; }
note "$1" start; sleep "$2" && note "$1" end
"""
PERIOD = 20
# The long job outlasts the ten seconds that a node grants its attempts when it stops.
JOBS = {
    "short": "--command '/srv/part short 0'",
    "long": "--command '/srv/part long 25' --retries 0 --on-lost fail",
    "flow": "--step 'first -- /srv/part first 3' --step 'second:first -- /srv/part second 12'",
}
PARTS = "short", "long", "first", "second"
KEY = "etc/carillon/keys"
CERTIFICATES, SETTINGS, USE = manual("Three machines")


def machine_of_previous_release():
    """Returns a package with the programs of the previous release, and the files of a machine that has it."""
    programs = previous_release()
    folder = WORK / "release"
    folder.mkdir()
    # A package must contain failover, which this test never runs and a release's programs lack.
    for name in "clusterd", "clusterctl", "failover":
        (folder / name).symlink_to(programs / name.replace("failover", "clusterctl"))
    flags = "--out", folder, "--bin", folder, "--only", "deb", "--compression", "none"
    run(REPOSITORY / "tools/package", *flags)
    machine = with_package_file(Machine("release", [BARE_ROOT]))
    machine.sh("rm carillon_*.deb")
    shutil.copy(next(folder.glob("*.deb")), machine.root / "srv")
    machine.sh("apt install ./carillon_*.deb")
    return machine.as_layers()


class Story(unittest.TestCase):
    def setUp(self):
        self.nodes, self.machines, self.layers, self.variables = {}, [], installed(), ":"
        self.workstation = Machine("workstation", installed()).boot()
        self.addCleanup(self.workstation.discard)
        plug(self.workstation, 100, self.workstation)
        self.mail = self.workstation.folder / "mail"
        server = subprocess.Popen(
            [
                "nsenter",
                f"--target={self.workstation.pid}",
                "--net",
                REPOSITORY / ".venv/bin/python",
            ]
            + "-u -m aiosmtpd --nosetuid --listen 10.0.0.100:25".split(),
            stdout=self.enterContext(self.mail.open("w")),
        )
        self.addCleanup(server.wait)
        self.addCleanup(server.terminate)

    def say(self, text):
        print(time.strftime("%T"), text, file=sys.stderr, flush=True)

    def admin(self, script):
        return self.workstation.sh(f"{self.variables}\n{script}")

    def boot(self, number):
        machine = Machine(f"m{number}", self.layers).boot()
        self.addCleanup(machine.discard)
        plug(machine, number, self.workstation)
        machine.write("/srv/part", PART)
        machine.sh("chmod 755 part; install -m 666 /dev/null ledger")
        self.nodes[number] = machine
        self.machines.append(machine)
        return machine

    def configure(self, number):
        """Copies the certificates and the key, and runs the block that writes the configuration."""
        machine, first = self.nodes.get(number) or self.boot(number), self.machines[0]
        run("cp", "-aT", self.workstation.root / "srv/pki", machine.root / "srv/pki")
        if machine is not first:
            run("cp", "-aT", first.root / KEY, machine.root / KEY)
        machine.sh(f"name=n{number} address=10.0.0.{number}\n" + SETTINGS.split("\n", 1)[1])
        return machine

    def start_work(self, shell):
        self.first = (int(time.time()) + 15) // 5 * 5
        start = time.strftime("%FT%TZ", time.gmtime(self.first))
        shell("""clusterctl notification setup --smtp smtp://10.0.0.100 --smtp-plaintext \
            --from carillon@example.org --operators ops@example.org""")
        for job, flags in JOBS.items():
            shell(f"""clusterctl job create {job} {flags} --notify ops@example.org
                clusterctl schedule create {job} --job {job} --every {PERIOD}s --start {start} \
                  --overlap allow""")
        self.await_work()

    def ledger(self):
        texts = [(machine.root / "srv/ledger").read_text() for machine in self.machines]
        return Counter(line for text in texts for line in text.splitlines())

    def await_work(self):
        """Waits until the next scheduled runs have ended, and returns their scheduled time."""
        due = self.first + max(0, int(time.time()) - self.first + PERIOD) // PERIOD * PERIOD
        ends = {f"{part} {due} end" for part in PARTS}
        until(f"the runs of {due} have ended", lambda: ends <= set(self.ledger()), 180)
        return due

    def check_promise(self, stage):
        last = self.await_work()
        expected = Counter(
            f"{part} {due} {event}"
            for due in range(self.first, last + 1, PERIOD)
            for part in PARTS
            for event in ("start", "end")
        )

        def written():
            return Counter({k: n for k, n in self.ledger().items() if int(k.split()[1]) <= last})

        # An earlier run may have waited for a slot, and end after a later one.
        deadline = time.monotonic() + 60
        while expected - written() and time.monotonic() < deadline:
            time.sleep(1)
        self.assertEqual(expected - written(), {}, f"missed or interrupted by {stage}")
        self.assertEqual(written() - expected, {}, f"repeated by {stage}")
        self.assertEqual(self.mail.read_text(), "", f"mail after {stage}")
        self.say(f"{stage}: {len(expected) // 2} parts have run once")

    def one_machine_and_then_three(self):
        machine = self.boot(1)
        machine.sh(manual("One machine")[0])
        self.start_work(machine.sh)
        self.admin(CERTIFICATES)
        self.configure(1)
        restart, move, wait = manual("From one machine to three")
        self.assertIn("clusterctl member move n1 10.0.0.1:7600", machine.sh(restart))
        self.admin(move)
        self.variables = move.splitlines()[0]
        for number in 2, 3:
            self.configure(number).sh("sudo carillon-start")
        self.admin(wait)
        self.check_promise("growing to three")

    def three_machines(self):
        self.admin(CERTIFICATES)
        for number in 1, 2, 3:
            self.configure(number).sh("sudo carillon-start" + " --found" * (number == 1))
        # The rest of the block applies the examples, which may need the newer release.
        self.variables, wait = USE.splitlines()[:2]
        self.admin(wait)
        self.start_work(self.admin)

    def five_machines(self):
        certificates, wait = manual("More machines")
        self.admin(certificates)
        for number in 4, 5:
            self.configure(number).sh("sudo carillon-start")
        self.admin(wait)
        self.check_promise("growing to five")

    def upgrade(self, deb):
        backup, step = manual("Upgrading a cluster", "operate/upgrading.md")
        self.admin(backup)
        for number, machine in self.nodes.items():
            machine.sh("rm carillon_*.deb")
            shutil.copy(deb, machine.root / "srv")
            pid, block = machine.show("MainPID"), step.replace("drain n1", f"drain n{number}")
            # The manual says how to use the new clusterctl before it is installed.
            machine.sh(f"""{self.variables}
                dpkg-deb -x carillon_*.deb new; PATH=$PWD/new/usr/bin:$PATH
                {block.replace("--wait-voters 3", "--wait-voters 5")}""")
            self.assertNotIn(machine.show("MainPID"), (pid, "0"))
        self.layers = installed()
        self.check_promise("the upgrade")

    def replace(self):
        """Replaces the leader's machine, which is the hardest case."""
        name = json.loads(self.admin("clusterctl status -o json"))["leader"]
        self.admin(f"clusterctl member drain {name} --timeout 5m")
        self.nodes.pop(int(name[1:])).power_off()
        self.configure(int(name[1:])).sh("sudo carillon-start")
        self.admin(manual("More machines")[1])
        self.check_promise("the replacement")

    def recover_and_restore(self):
        restore, recover, start_empty = manual("With the package", "operate/restoring.md")
        wait = "clusterctl member list --wait-voters 3 --timeout 5m"
        # This shows that the mail server would have received a mail.
        self.admin("clusterctl notification test ops@example.org")
        self.assertIn("ops@example.org", self.mail.read_text())
        self.admin("clusterctl job create before-the-backup --command true")
        self.admin(manual("Taking backups", "operate/backup-and-recovery.md")[0])
        self.admin(
            "clusterctl job create after-the-backup --command true; clusterctl cluster check"
        )

        for number in 3, 4, 5:
            self.nodes.pop(number).power_off()
        for machine in self.nodes.values():
            machine.sh("sudo systemctl stop carillon")
        self.nodes[1].sh(recover)
        self.nodes[2].sh(start_empty)
        self.configure(3).sh("sudo carillon-start")
        self.admin(f"{wait}; clusterctl job get after-the-backup")
        self.await_work()
        self.say("the recovered cluster works")

        for number in 1, 2, 3:
            self.nodes.pop(number).power_off()
        machine = self.configure(1)
        shutil.copyfile(
            self.workstation.root / "srv/monday.carillon", machine.root / "srv/monday.carillon"
        )
        machine.sh(restore)
        for number in 2, 3:
            self.configure(number).sh("sudo carillon-start")
        self.admin(f"{wait}; clusterctl release --yes")
        jobs = self.admin("clusterctl job list -o name").split()
        self.assertEqual([job for job in jobs if "backup" in job], ["before-the-backup"])
        self.await_work()
        self.admin("clusterctl cluster check --full --timeout 2m")

    def test_a_cluster_that_begins_on_one_machine(self):
        self.one_machine_and_then_three()
        self.five_machines()
        self.upgrade(deb_of_version("9"))
        self.replace()
        self.recover_and_restore()

    def test_a_cluster_that_begins_with_the_previous_release(self):
        self.layers = machine_of_previous_release()
        self.three_machines()
        self.five_machines()
        self.upgrade(DEB)
        self.replace()
        self.recover_and_restore()
