"""Three machines, set up by the manual, and the handlers' sandbox under the unit's restrictions."""

import json
import shutil
import unittest

from machine import ALL, Machine, connect, deb_of_version, installed, manual, run, until

PROBE = """#!/bin/sh
can() { if (eval "$2") >/dev/null 2>&1; then echo "can: $1"; else echo "cannot: $1"; fi; }
can "read the key" "cat /etc/carillon/tls/key.pem"
can "list the data" "ls /var/lib/carillon"
can "write in /etc" "touch /etc/open/file"
can "make a UTS namespace" "unshare --user --uts true"
can "write in /srv" "touch /srv/open/file"
can "write in its home" "mkdir -p ~carillon/.ssh"
can "write in /tmp" "touch /tmp/file"
can "see other processes" "cat /proc/1/status /proc/meminfo"
can "make a set-group-id directory" "mkdir shared && chmod g+s shared"
can "ping" "ping -c 1 127.0.0.1"
can "connect" "bash -c '</dev/tcp/10.0.0.1/7600'"
can "use a pool of processes" "python3 -c 'import multiprocessing as m; m.Pool(1).map(abs, [1])'"
grep ^0:: /proc/self/cgroup
"""


class ThreeMachines(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        certificates, settings, use = manual("Three machines")
        base = Machine("base", installed())
        base.sh("apt install iputils-ping")
        layers = base.as_layers()
        cls.machines = []
        for number in (1, 2, 3):
            cls.machines.append(Machine(f"m{number}", layers))
            cls.addClassCleanup(cls.machines[-1].discard)
            cls.machines[-1].boot()
        connect(cls.machines)
        first = cls.machines[0]
        first.sh(certificates)
        for number, machine in enumerate(cls.machines, 1):
            if machine is not first:
                shutil.copytree(
                    first.root / f"srv/pki/n{number}", machine.root / f"srv/pki/n{number}"
                )
            machine.sh(f"name=n{number} address=10.0.0.{number}\n" + settings.split("\n", 1)[1])
            machine.sh("carillon-start --found" if machine is first else "carillon-start")
        cls.output = first.sh(use)
        cls.export = use.splitlines()[0]

    def ctl(self, words):
        return self.machines[0].sh(f"{self.export}; clusterctl {words}")

    def test_they_run_the_example_module(self):
        self.assertIn("9 × on-vm-created COMPLETED", self.output)

    def test_they_run_the_typescript_module_with_what_the_package_recommends(self):
        # Its jobs have the names of the other example's.
        self.ctl("module disable datacenter")
        self.addCleanup(self.ctl, "module disable vmware")
        self.ctl("module apply /usr/share/carillon/examples/vmware")
        output = self.ctl("execution run sync-inventory --wait --events")
        self.assertIn('result {"machines":3,"created":2}', output)
        self.assertIn("2 × on-vm-created COMPLETED", output)

    def test_handlers_are_confined_and_can_work(self):
        for machine in self.machines:
            machine.sh("install -d -m 777 /etc/open /srv/open")
            # The capability of ping has no effect in a handler, so it needs this setting.
            self.assertIn("cap_net_raw", machine.sh("getcap /usr/bin/ping"))
            allow = "echo 0 2147483647 >/proc/sys/net/ipv4/ping_group_range"
            run("nsenter", f"--target={machine.pid}", "--net", "sh", "-c", allow)
        handlers = [{"name": "probe", "handler": "probe.sh"}]
        module = {
            "name": "probe",
            "version": "1.0.0",
            "capabilities": {"jobs": {"handlers": handlers}},
        }
        self.machines[0].write("/srv/probe/module.json", json.dumps(module))
        self.machines[0].write("/srv/probe/probe.sh", PROBE)
        self.ctl("module apply probe")
        log = self.ctl("execution run probe --wait")
        self.assertEqual(
            [line.split("cannot: ")[1] for line in log.splitlines() if "cannot: " in line],
            ["read the key", "list the data", "write in /etc", "make a UTS namespace"],
        )
        self.assertEqual(log.count("can: "), 8)
        self.assertRegex(log, r"0::/system.slice/carillon.service/carillon\.[^/]+/\d+")

    @unittest.skipUnless(ALL, "--all")
    def test_an_upgrade_one_by_one(self):
        for machine in self.machines:
            pid = machine.show("MainPID")
            machine.install(deb_of_version("9"))
            self.assertNotIn(machine.show("MainPID"), (pid, "0"))
            self.ctl("member list --wait-voters 3 --timeout 60s")
            self.ctl("execution run sync-inventory --wait")

    @unittest.skipUnless(ALL, "--all")
    def test_the_wiped_founder_joins_its_cluster_again(self):
        cluster = json.loads(self.ctl("status -o json"))["cluster"]
        self.machines[0].sh("systemctl stop carillon; rm -r /var/lib/carillon")
        self.machines[0].sh("carillon-start --found", 78)
        self.machines[0].sh("carillon-start")
        status = "status -o json --endpoint 10.0.0.1:7600 || true"
        until("it is a member again", lambda: f'"cluster":"{cluster}"' in self.ctl(status))
