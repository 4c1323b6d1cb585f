"""Five machines, set up by the manual, and the handlers' sandbox under the unit's restrictions."""

import hashlib
import json
import unittest

from machine import ALL, deb_of_version, run, until
from network import PASSWORD, Network, as_ann, set_up_as_in_the_manual

PROBE = """#!/bin/sh
can() { if (eval "$2") >/dev/null 2>&1; then echo "can: $1"; else echo "cannot: $1"; fi; }
can "read the key" "cat /var/lib/carillon/pki/key.pem"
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


class SeveralMachines(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.network = Network(cls.addClassCleanup)
        cls.machines = [cls.network.boot(name) for name in ("n1", "n2", "n3")]
        cls.hosts = [cls.network.boot(name) for name in ("db1", "db2")]
        cls.output = set_up_as_in_the_manual(cls.machines[0])
        cls.ctl("member list --wait-voters 3 --timeout 60s")
        cls.ctl("module apply /usr/share/carillon/examples/datacenter")

    @classmethod
    def ctl(cls, words):
        return as_ann(cls.machines[0], f"clusterctl {words}")

    def join_command(self, words):
        return self.ctl(f"member join-command {words} 2>/dev/null")

    def test_they_run_the_example_module(self):
        self.assertIn("9 × on-vm-created COMPLETED", self.ctl("run sync-inventory --wait --events"))

    def test_every_machine_gets_the_secret_and_every_node_has_the_key(self):
        check = f"""--command 'test "$P" = {PASSWORD}' --secret db/password=P"""
        for host in "n2", "db1", "db2":
            self.ctl(f"job create on-{host} --on {host} {check}; clusterctl run on-{host} --wait")
        keys = {machine.sh("cat /var/lib/carillon/pki/secret.key") for machine in self.machines}
        self.assertEqual(len(keys), 1)

    def test_every_console_is_on_the_network_and_needs_a_login(self):
        self.assertRegex(self.output, r"https://10\.0\.0\.\d:7680/\S*ticket=")
        for number in 1, 2, 3:
            said = self.machines[0].sh(
                f"""SSL_CERT_FILE=/var/lib/carillon/pki/authority.pem python3 -c \
                'import urllib.request as r; r.urlopen("https://10.0.0.{number}:7680/api/v1/jobs")'""",
                1,
            )
            self.assertIn("HTTP Error 401", said)

    def test_the_operators_get_mail(self):
        self.ctl("notification test ops@example.org")
        self.assertIn("To: ops@example.org", self.network.mail.read_text())

    def test_a_ticket_that_does_not_apply_leaves_the_running_node_alone(self):
        machine = self.machines[1]
        state = "systemctl show --property=MainPID carillon; cat /etc/carillon/*"
        before = machine.sh(state)
        command = self.join_command("n4")
        self.assertIn("the node n2 is running on this machine", machine.sh(command, 64))
        line, ticket, rest = command.replace("--name n4", "--name n2").split("\n", 2)
        for wrong in ticket, ticket[:-4] + "abcd", "":
            said = machine.sh(f"{line}\n{wrong}\n{rest}", None)
            self.assertIn("nothing was started or stopped", said)
        self.assertEqual(machine.sh(state), before)

    def test_an_enrolment_over_old_data_can_be_repeated_after_each_step(self):
        machine, command = self.machines[2], self.join_command("n3 --yes")
        machine.sh("sudo -u carillon install -D /dev/null /var/lib/carillon/backups/earlier")
        # These programs fail once the ticket has been redeemed, which ends the script at ever later steps.
        mark = hashlib.sha256("\n".join(command.splitlines()[1:-1]).encode()).hexdigest()[:16]
        redeemed = f"[ -e /var/lib/carillon-enrolment/carillon-{mark}/pki/certificate.pem ]"
        for program, word in ("sed", "-i"), ("systemctl", "stop"), ("mv", "state"), ("sync", "-f"):
            path = f"/usr/local/bin/{program}"
            fault = f'if [ "$1" = {word} ] && {redeemed}; then exit 9; fi'
            machine.write(path, f'#!/bin/sh\n{fault}\nexec /bin/{program} "$@"\n')
            machine.sh(f"chmod 755 {path}\n{command}", 9)
            machine.sh(f"rm {path}")
        for _ in range(2):
            machine.sh(command)
            self.ctl("member list --wait-voters 3 --timeout 2m")
        self.assertEqual(len(machine.sh("ls -d /var/lib/carillon/damaged-*/log").split()), 1)
        machine.sh(
            "test ! -e /var/lib/carillon-enrolment; test -e /var/lib/carillon/backups/earlier"
        )
        ticket = command.splitlines()[1]
        self.assertEqual(machine.sh(f"grep -rlsF -D skip -e {ticket} /etc /var /run", None), "")
        self.ctl("cluster check")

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
    def test_a_wiped_node_and_a_removed_node_return_with_a_ticket(self):
        self.machines[1].sh("systemctl stop carillon; rm -r /var/lib/carillon")
        self.machines[1].sh("carillon-start", 78)
        self.machines[1].sh(self.join_command("n2 --yes"))
        self.ctl("member list --wait-voters 3 --timeout 2m")
        self.ctl("member remove n2 --yes")
        until("it has left", lambda: self.machines[1].show("ExecMainStatus") == "67")
        self.machines[1].sh(self.join_command("n2"))
        self.ctl("member list --wait-voters 3 --timeout 2m")
