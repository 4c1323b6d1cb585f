"""Hosts without a worker. Each is an SSH server in its own network namespace."""

import json
import unittest

import servers
from nodes import Cluster, eventually
from servers import PREFIX, SHARED, TOP, call

HOSTS = {"web1": "10.47.1.2", "web2": "10.47.2.2", "web3": "10.47.3.2"}
TRACE = SHARED / "restarts"
# The lock is held for as long as any process of an attempt lives.
RESTART = f"""
    exec 9>{SHARED}/restart.lock; flock -n 9 || echo overlap >>{TRACE}
    set -- $SSH_CONNECTION
    echo "$CARILLON_HOST $3$CARILLON_LOGIN_KEY$(ls -A "$CARILLON_SECRETS" 2>/dev/null)" >>{TRACE}
    [ "$CARILLON_HOST $CARILLON_ATTEMPT" != "web2 1" ] || sleep 600"""


def start_sshd(name, address):
    inside = "nsenter", f"--net=/run/netns/{name}"
    call("ip", "netns", "add", name)
    call("ip", "link", "add", name, "type", "veth", "peer", "name", "inner", "netns", name)
    for prefix, device, own in ((), name, address[:-1] + "1"), (inside, "inner", address):
        call(*prefix, "ip", "address", "add", f"{own}/30", "dev", device)
        call(*prefix, "ip", "link", "set", device, "up")
    flags = f"-oAuthorizedKeysFile={TOP}/fleet-client.pub", "-oKexAlgorithms=curve25519-sha256"
    boot = TOP / f"{name}.boot"
    boot.write_text("first\n")
    script = f'mount --bind {boot} /proc/sys/kernel/random/boot_id && exec /usr/sbin/sshd "$@"'
    sshd = "unshare", "--mount", "sh", "-c", script, "sh"
    call(*inside, *sshd, "-f", servers.SSHD_CONFIG, "-h", TOP / "fleet-host", *flags)
    eventually("sshd listens", lambda: ":22 " in call(*inside, "ss", "-4ltn"))


class AddedHosts(unittest.TestCase):
    def setUp(self):
        servers.prepare_host()
        self.host_key = servers.new_key("fleet-host")
        servers.new_key("fleet-client")
        cluster = Cluster(1, "--workers", "0", key=True, programs=PREFIX / "bin")
        self.cluster = self.enterContext(cluster)
        cluster.start()
        cluster.ctl("settings", "set", "kill_grace=1s")
        cluster.ctl("secret", "set", "key", "--no-jobs", stdin=(TOP / "fleet-client").read_text())

    def start_worker(self, name):
        command = PREFIX / "bin/clusterd", "worker", "--name", name, "--label", f"host={name}"
        place = "--endpoint", self.cluster.endpoints, "--data", TOP / "worker/fleet" / name
        worker = self.cluster.spawn(name, *servers.as_user("worker"), *command, *place)
        worker.wait_until("it connects", lambda: name in self.cluster.ctl("worker", "list"), 60)
        return worker

    def add(self, name, address, *flags, status=0):
        options = f"host={address}", "user=remote", f"host_key={self.host_key}"
        flags = "--via=ssh", "--secret=key", *flags, *(f"--with={one}" for one in options)
        command = PREFIX / "bin/clusterctl", "host", "add", name
        done = self.cluster.run(*command, *flags, statuses=[status])
        return done.stdout + done.stderr

    def test_rolling_restart_outlasts_the_worker_that_serves_it(self):
        ctl, first = self.cluster.ctl, self.start_worker("gate1")
        for name, address in HOSTS.items():
            start_sshd(name, address)
            self.add(name, address, "--label=role=web")
        error = self.add("closed", HOSTS["web1"], "--with=port=23", status=1)
        self.assertRegex(error, "host 'closed'.*Connection refused")
        ctl("host", "forget", "closed")

        rollout = "--on", "role=web", "--target", "all", "--wave", "1", "--on-lost", "repeat"
        ctl("job", "create", "restart", *rollout, "--command", RESTART)
        run = ctl("job", "run", "restart", "-o", "name").strip()
        first.wait_until("web2 begins", lambda: TRACE.exists() and "web2" in TRACE.read_text(), 60)
        first.kill()
        # The short time to live applies only while no worker is alive, so load cannot end a session.
        ctl("settings", "set", "session_ttl=2s")
        eventually(
            "the loss", lambda: "gate1" in ctl("host", "list", "--state=away", "-o", "name"), 60
        )
        ctl("settings", "reset", "session_ttl")

        def ended():
            found = json.loads(ctl("execution", "get", run, "-o", "json"))
            return "endTime" in found and found

        found = self.start_worker("gate2").wait_until("the rollout ends", ended, 120)
        self.assertEqual(found["state"], "COMPLETED", found)
        expected = [f"{name} {HOSTS[name]}" for name in ("web1", "web2", "web2", "web3")]
        self.assertEqual(TRACE.read_text().splitlines(), expected)
        self.check_boot_job()

    def check_boot_job(self):
        ctl, booted = self.cluster.ctl, SHARED / "booted"
        command = f"cat /proc/sys/kernel/random/boot_id >>{booted}"
        ctl("job", "create", "warm", "--at-boot", "--on", "web1", "--command", command)
        # An update tests the host without waiting for the next periodic test.
        ctl("host", "update", "web1")
        (TOP / "web1.boot").write_text("second\n")
        ctl("queue", "pause", "host-tests")
        command = PREFIX / "bin/clusterctl", "host", "update", "web1"
        update = self.cluster.spawn("ctl", *command, environment=self.cluster.client_environment())
        update.wait_for("the connection test is waiting: queue 'host-tests' is paused")
        ctl("queue", "resume", "host-tests")
        self.assertEqual(update.wait(60)[0], 0)
        eventually("the boot job runs", lambda: booted.exists() and booted.read_text(), 60)
        self.assertEqual(booted.read_text(), "second\n")
