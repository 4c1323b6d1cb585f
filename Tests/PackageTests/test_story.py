"""The manual's procedures, in order, on packaged nodes that run long jobs, flows and schedules throughout.

Until the quorum is lost, no attempt is interrupted, no scheduled run is missed, and no mail is sent. The
evidence is a ledger that the jobs write on their machines, and the output of a mail server."""

import functools
import json
import re
import shutil
import ssl
import sys
import time
import unittest
from collections import Counter
from pathlib import Path

from machine import DEB, REPOSITORY, WORK, Machine, deb_of_version, manual, run, until
from network import PASSWORD, Network, as_ann, set_up_as_in_the_manual, with_ssh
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
DAY = 86_400
# libfaketime hides the arguments of the first program that loads it, hence the second `env`.
FAKED = """#!/bin/sh
exec env LD_PRELOAD=/usr/lib/libfaketimeMT.so.1 FAKETIME_TIMESTAMP_FILE=/srv/clock \\
  FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 \\
  CARILLON_CLOCK_GUARD=false env "/usr/real/${0##*/}" "$@"
"""


@functools.cache
def previous_package():
    """Builds the previous release's package from its programs, with its own scripts."""
    programs = previous_release()
    version = run(programs / "clusterd", "--version").strip()
    search = "log", "--format=%H", f'-Sversion = "{version}"', "--", "*/Release.swift"
    source, folder = WORK / "release-source", WORK / "release"
    run("git", "clone", "--shared", "--no-checkout", REPOSITORY, source)
    run("git", "checkout", run("git", *search, cwd=source).split()[-1], cwd=source)
    folder.mkdir()
    # A package must contain failover, which this test never runs and a release's programs lack.
    for name in "clusterd", "clusterctl", "failover":
        (folder / name).symlink_to(programs / name.replace("failover", "clusterctl"))
    flags = "--out", folder, "--bin", folder, "--only", "deb", "--compression", "none"
    run(source / "tools/package", *flags)
    return next(folder.glob("*.deb"))


@functools.cache
def with_previous_release():
    """Returns the files of a machine that has the package of the previous release."""
    deb = previous_package()
    machine = Machine("release", with_ssh())
    machine.sh("dpkg --purge carillon; rm carillon_*.deb")
    shutil.copy(deb, machine.root / "srv")
    machine.sh("apt install ./carillon_*.deb")
    return machine.as_layers()


def with_faked_clock():
    """Returns the files of a machine whose programs add the offset in /srv/clock to the time."""
    machine = Machine("faked", with_ssh())
    shutil.copy(
        next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1")), machine.root / "usr/lib"
    )
    machine.sh("mkdir /usr/real; mv /usr/bin/cluster{d,ctl} /usr/real")
    for name in "clusterd", "clusterctl":
        machine.write(f"/usr/bin/{name}", FAKED)
    machine.sh("chmod 755 /usr/bin/cluster{d,ctl}")
    return machine.as_layers()


class Story(unittest.TestCase):
    def setUp(self):
        self.network = Network(self.addCleanup)
        self.mail, self.workstation = self.network.mail, self.network.hub
        self.nodes, self.machines, self.layers, self.variables = {}, [], with_ssh(), ":"
        self.days = 0

    def say(self, text):
        print(time.strftime("%T"), text, file=sys.stderr, flush=True)

    def admin(self, script):
        return as_ann(self.workstation, f"cd /srv; {self.variables}\n{script}")

    def boot(self, name):
        machine = self.network.boot(name, self.layers)
        machine.write("/srv/part", PART)
        machine.write("/srv/clock", f"+{self.days}d")
        machine.sh("chmod 755 part; install -m 666 /dev/null ledger")
        self.machines.append(machine)
        if not name.startswith("db"):
            self.nodes[name] = machine
        return machine

    def await_voters(self, count):
        self.admin(f"clusterctl member list --wait-voters {count} --timeout 5m")

    def check_secret_reaches(self, *hosts):
        for host in hosts:
            job = f"on-{host}-{time.monotonic_ns()}"
            self.admin(f"""clusterctl --timeout 1m job create {job} --on {host} \
                  --secret db/password=P --command 'test "$P" = {PASSWORD}'
                clusterctl run {job} --wait --timeout 2m""")

    def take_recovery_key(self, output):
        """Follows the advice of a founding that had no terminal."""
        (file,) = re.findall(r"sudo cat (\S+)", output)
        self.key = self.admin(f"sudo cat {file}; sudo rm {file}").strip()

    def join(self, *names):
        """Adds nodes with the manual's command."""
        (command,) = [line for line in manual("Several machines")[0].splitlines() if "n2" in line]
        for name in names:
            self.nodes.get(name) or self.boot(name)
            self.admin(command.replace("n2", name))
        self.await_voters(len(self.nodes))

    def join_by_hand(self, *names, flags=""):
        """Adds nodes with certificates of an outside CA, which the workstation keeps."""
        for name in names:
            machine, address = self.nodes.get(name) or self.boot(name), f"10.0.0.{name[1:]}"
            self.admin(f"clusterctl cert init pki --node {name}={address}")
            run("cp", "-aT", self.workstation.root / "srv/pki", machine.root / "srv/pki")
            machine.use_outside_authority(name, address)
            if flags is not None:
                machine.sh(f"sudo carillon-start {flags}")

    def start_work(self):
        self.first = (int(time.time()) + 15) // 5 * 5
        start = time.strftime("%FT%TZ", time.gmtime(self.first))
        self.admin("""clusterctl notification setup --smtp smtp://10.0.0.100 --smtp-plaintext \
            --from carillon@example.org --operators ops@example.org""")
        for job, flags in JOBS.items():
            self.admin(f"""clusterctl job create {job} {flags} --notify ops@example.org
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

    def grow_from_one_machine(self):
        self.workstation = self.boot("n1")
        self.take_recovery_key(self.admin(manual("One machine")[0]))
        self.start_work()
        (block,) = manual("From one machine to three")
        self.admin(block)
        self.variables = next(line for line in block.splitlines() if line.startswith("export"))
        self.join("n2", "n3")
        self.check_promise("growing to three")

    def upgrade(self, deb):
        backup, step = manual("Upgrading a cluster", "operate/upgrading.md")
        self.admin(backup)
        # The manual says how to use the new clusterctl before it is installed.
        shutil.copy(deb, self.workstation.root / "srv/new.deb")
        self.admin("dpkg-deb -x new.deb new")
        for name, machine in self.nodes.items():
            machine.sh("rm carillon_*.deb")
            shutil.copy(deb, machine.root / "srv")
            pid, block = machine.show("MainPID"), step.replace("drain n1", f"drain {name}")
            block = block.replace("--wait-voters 3", f"--wait-voters {len(self.nodes)}")
            block = block.replace("sudo apt install ./", f"ssh {name} sudo apt install /srv/")
            self.admin(f"set -f; PATH=$PWD/new/usr/bin:$PATH\n{block}")
            self.assertNotIn(machine.show("MainPID"), (pid, "0"))
        self.layers = with_ssh()
        self.check_promise("the upgrade")

    def switch_off_as_leader(self, name):
        """Replacing the leader's machine is the hardest case."""
        if json.loads(self.admin("clusterctl status -o json"))["leader"] != name:
            self.admin(f"clusterctl leader transfer {name}")
        self.admin(f"clusterctl member drain {name} --timeout 5m")
        self.nodes.pop(name).power_off()

    def replace_with_one_command(self):
        self.switch_off_as_leader("n3")
        self.boot("spare").sh("hostname n3")
        self.nodes["n3"] = self.nodes.pop("spare")
        (command,) = manual("Replacing a machine")
        self.assertEqual(len(command.splitlines()), 1)
        self.admin(command)
        until("n3 has moved", lambda: "10.0.0.3:" not in self.admin("clusterctl member list"))
        self.await_voters(len(self.nodes))
        self.check_promise("the replacement")

    def advance_clocks(self, days):
        self.days += days
        for machine in self.machines:
            machine.write("/srv/clock.new", f"+{self.days}d")
            (machine.root / "srv/clock.new").rename(machine.root / "srv/clock")

    def let_three_years_pass(self):
        """The clocks advance by less than a certificate lasts, and nobody runs a command meanwhile."""
        self.admin("; ".join(f"clusterctl job delete {job} --live cancel --yes" for job in JOBS))
        running = [machine for machine in self.machines if machine.pid]
        services = "systemctl show --property=MainPID carillon carillon-worker"
        processes = [machine.sh(services) for machine in running]

        def end_of_certificate(machine):
            (file,) = machine.root.glob("var/lib/carillon*/**/pki/certificate.pem")
            end = run("openssl", "x509", "-noout", "-enddate", "-in", file).strip().split("=")[1]
            return ssl.cert_time_to_seconds(end)

        for days in range(55, 1101, 55):
            self.advance_clocks(55)
            needed = time.time() + (days + 56) * DAY
            for machine in running:
                until(
                    f"{machine.name} has renewed its certificate after {days} days",
                    lambda machine=machine, needed=needed: end_of_certificate(machine) > needed,
                    180,
                )
        self.assertEqual([machine.sh(services) for machine in running], processes)
        self.say("three years have passed")

        # Only new connections check the certificates.
        for machine in running:
            machine.sh("systemctl try-restart carillon carillon-worker")
        self.await_voters(3)
        self.check_secret_reaches("db1", "db2", "n3")

    def lose_all_five_machines(self, hosts):
        """Nothing remains but the recovery key and the backups that the cluster has sent by itself."""
        # A run is in progress during the backup, and must not block its schedule afterwards.
        for machine in self.machines:
            machine.write("/srv/slow", "")
        self.admin("""clusterctl job create reads --secret db/password=P \
              --command 'echo "$P" >>/srv/ledger; while [ -e /srv/slow ]; do sleep 1; done'
            clusterctl schedule create reads --job reads --every 5s""")
        until("a run is in progress", lambda: self.ledger()[PASSWORD])
        earlier = set(self.network.backups.glob("*.carillon"))
        self.advance_clocks(2)

        def new_backups():
            return set(self.network.backups.glob("*.carillon")) - earlier

        until("the leader has sent the daily backup", new_backups, 180)
        for machine in self.machines:
            machine.power_off()
        self.nodes, self.machines = {}, []
        self.workstation, *_ = [self.boot(name) for name in ("n1", "n2", "n3")]

        (block,) = manual("Restoring a backup")
        self.assertLessEqual(len(block.splitlines()), 5)
        self.assertNotRegex(block, r"[;&<>]|\bs?cp\b")
        self.admin(f"echo {self.key} | {block.replace('monday.carillon', max(new_backups()).name)}")
        until("the schedule runs with its secret", lambda: self.ledger()[PASSWORD] >= 3, 180)
        self.await_voters(3)
        self.say("five commands have restored the cluster")

        # One host is new, and the other one turns out to have kept its disk.
        self.boot("db1")
        self.admin(
            next(line for line in manual("Several machines")[0].split("\n") if "db1" in line)
        )
        self.network.switch_on(hosts["db2"])
        self.check_secret_reaches("db1", "db2", "n3")

    def kill_nodes(self):
        for machine in self.nodes.values():
            # Without a leader, a node cannot report its attempts, and waits for its whole drain time.
            machine.sh("""systemctl stop --no-block carillon; systemctl kill -s KILL carillon || true
                systemctl stop carillon""")

    def recover(self, join):
        # This shows that the mail server would have received a mail.
        self.admin("clusterctl notification test ops@example.org")
        self.assertIn("ops@example.org", self.mail.read_text())
        self.admin(f"""printf {PASSWORD} | clusterctl secret set db/password
            clusterctl job create before-the-backup --command true
            {manual("Backups")[0]}
            clusterctl job create after-the-backup --command true; clusterctl cluster check""")
        self.backup = max(self.network.backups.glob("*.carillon")).name

        for name in "n3", "n4", "n5":
            self.nodes.pop(name).power_off()
        self.kill_nodes()
        self.nodes["n1"].sh(manual("Recovering from one node")[0])
        if join == self.join_by_hand:
            self.nodes["n2"].sh("mv /var/lib/carillon /var/lib/carillon.old")
        join("n2", "n3")
        self.await_voters(3)
        self.admin("clusterctl job get after-the-backup; clusterctl release --yes")
        self.await_work()
        self.say("the recovered cluster works")

    def restore(self, join, key):
        """Restores the backup from before the recovery on new machines."""
        for name in "n1", "n2", "n3":
            self.nodes.pop(name).power_off()
        if join == self.join_by_hand:
            join("n1", flags=None)
        else:
            self.workstation = self.boot("n1")
        restore, *_, release = manual("Restoring a backup")[0].splitlines()
        as_ann(self.nodes["n1"], f"echo {key} | {restore.replace('monday.carillon', self.backup)}")
        join("n2", "n3")
        self.await_voters(3)
        self.admin(release)
        jobs = self.admin("clusterctl job list -o name").split()
        self.assertEqual([job for job in jobs if "backup" in job], ["before-the-backup"])
        self.await_work()
        self.check_secret_reaches("n3")
        self.admin("clusterctl cluster check --full --timeout 2m")

    def begin_with_the_previous_release(self, *others):
        self.layers = with_previous_release()
        self.admin(
            "clusterctl cert init pki --node n1=10.0.0.1; clusterctl secret key new pki/secret.key"
        )
        self.join_by_hand("n1", flags="--found")
        self.join_by_hand(*others)
        self.variables = """export CARILLON_ENDPOINTS=10.0.0.1:7600,10.0.0.2:7600,10.0.0.3:7600
            export CARILLON_TLS_AUTHORITY=/srv/pki/authority.pem"""
        self.await_voters(len(self.nodes))

    def go_back_to_the_previous_release(self):
        install, restore = manual("Going back to 0.6.0")
        self.kill_nodes()
        for machine in self.nodes.values():
            machine.sh(install)
            self.assertEqual(machine.sh("clusterd --version"), "0.6.0\n")
        pattern = "var/lib/carillon.new/backups/*-before-upgrade.carillon"
        (first,) = [name for name, node in self.nodes.items() if [*node.root.glob(pattern)]]
        restore = restore.replace("n1", first).replace("10.0.0.1", f"10.0.0.{first[1:]}")
        for name in sorted(self.nodes, key=lambda name: name != first):
            self.nodes[name].sh(restore if name == first else "sudo carillon-start")
        self.workstation = self.nodes[first]
        self.await_voters(3)
        self.admin("clusterctl release --yes")

    def test_five_machines_a_replacement_three_years_and_a_restore(self):
        self.layers = with_faked_clock()
        machines = {name: self.boot(name) for name in ("n1", "n2", "n3", "db1", "db2")}
        self.workstation = machines["n1"]
        output = set_up_as_in_the_manual(self.workstation)
        self.assertIn("ticket=", output)
        self.take_recovery_key(output)
        self.admin(manual("Backups")[0])
        self.await_voters(3)
        self.start_work()
        self.replace_with_one_command()
        self.let_three_years_pass()
        self.lose_all_five_machines(machines)

    def test_a_cluster_that_begins_on_one_machine(self):
        self.grow_from_one_machine()
        self.join("n4", "n5")
        self.check_promise("growing to five")
        self.upgrade(deb_of_version("9"))
        self.recover(self.join)
        self.restore(self.join, self.key)

    def test_a_cluster_that_begins_with_the_previous_release(self):
        self.begin_with_the_previous_release("n2", "n3", "n4", "n5")
        self.admin("clusterctl access enable")
        self.start_work()
        self.upgrade(DEB)
        key = self.admin("clusterctl backup new-recovery-key -o name 2>/dev/null").strip()
        self.switch_off_as_leader("n3")
        self.join_by_hand("n3")
        self.await_voters(5)
        self.check_promise("the replacement")
        self.recover(self.join_by_hand)
        self.restore(self.join_by_hand, key)

    def test_an_open_cluster_is_closed_by_the_upgrade_and_can_go_back(self):
        self.begin_with_the_previous_release("n2", "n3")
        self.admin(f"""printf {PASSWORD} | clusterctl secret set db/password
            clusterctl job create before-the-upgrade --command true""")
        self.start_work()
        for name, machine in self.nodes.items():
            self.await_voters(3)
            self.admin(f"clusterctl member drain {name} --timeout 5m")
            said = machine.install(DEB)
        until(
            "the cluster is closed",
            lambda: self.admin("clusterctl job list >/dev/null 2>&1 || echo $?") == "77\n",
        )
        (reset,) = re.findall(r"sudo clusterd access-reset.*", said)
        token = self.nodes["n1"].sh(reset).split()[-1]
        self.admin(f"""echo {token} | clusterctl login
            clusterctl job create after-the-upgrade --command true""")
        self.check_promise("the upgrade")

        self.go_back_to_the_previous_release()
        jobs = self.admin("clusterctl job list -o name").split()
        self.assertEqual([job for job in jobs if "upgrade" in job], ["before-the-upgrade"])
        self.await_work()
        self.check_secret_reaches("n3")
