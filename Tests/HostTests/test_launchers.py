"""A joined host with systemd runs jobs in podman and over SSH, and stays drained across a reboot."""

import time
import unittest

from controller import PATIENCE, cluster
from emulator import SYSTEMD, Emulator, systemd_image
from jobs import HostTest
from machine import until

HOST = "gate1"
PACKAGES = "podman crun uidmap openssh-server libpam-systemd dbus-user-session procps".split()
PODMAN = "--via podman --with image=localhost/box --with network=none"
AS_WORKER = "cd /; runuser -u carillon-worker --"
# The first three commands are the manual's steps for a worker that is not root.
PREPARE_PODMAN = """
usermod --add-subuids 500000-565535 --add-subgids 500000-565535 carillon-worker
echo CARILLON_WORKER_UNCONFINED=podman >>/etc/carillon/worker.env
loginctl enable-linger carillon-worker
mkdir -p /srv/box/bin; cp /opt/emulator/busybox /srv/box/bin
for name in sh cat mkdir chmod sleep dd; do ln -s busybox /srv/box/bin/$name; done
tar -cf /srv/box.tar -C /srv/box ."""
PREPARE_SSH = """useradd --create-home app
mkdir -p /root/.ssh; ssh-keygen -q -t ed25519 -N '' -f /root/key
cp /root/key.pub /root/.ssh/authorized_keys"""


def setUpModule():
    global machine, host_key
    image = systemd_image(*PACKAGES)
    image.write(
        "/etc/systemd/system/service.d/slow.conf", f"[Service]\nTimeoutStartSec={PATIENCE}\n"
    )
    image.sh(PREPARE_SSH)
    host_key = (image.root / "etc/ssh/ssh_host_ed25519_key.pub").read_text().strip()
    with open(image.root / "root/key") as key:
        cluster().ctl("secret set ssh/key", stdin=key)
    machine = Emulator(image, SYSTEMD)
    unittest.addModuleCleanup(machine.power_off)
    machine.sh(PREPARE_PODMAN)
    machine.sh(cluster().join_command(HOST, "--service"))
    machine.sh(f"{AS_WORKER} podman import /srv/box.tar localhost/box")
    cluster().wait_for_new_session(HOST, set())


def wait_until(what: str, holds) -> None:
    # Each poll takes processor time from the emulator.
    until(what, lambda: holds() or time.sleep(2), PATIENCE)


def create_ssh_job(name: str, command: str) -> None:
    options = "host=127.0.0.1", "user=root", "connect_timeout=300s", f"host_key={host_key}"
    flags = [f"--with={one}" for one in options]
    cluster().ctl(
        f"job create {name} --via ssh --secret ssh/key=file:KEY", *flags, "--command", command
    )


def start(job: str) -> str:
    return cluster().objects(f"execution run {job} --on host={HOST}")[0]["id"]


def get(execution: str) -> dict:
    return cluster().objects(f"execution get {execution}")[0]


class Launchers(HostTest):
    def assert_ends(self, execution: str, state: str) -> None:
        wait_until("the execution ends", lambda: get(execution).keys() & {"endTime", "stopError"})
        found = get(execution)
        self.assertEqual(found["state"], state, found)

    def test_a_container_has_its_memory_limit_and_is_removed(self):
        flags = f"{PODMAN} --with memory=32M --command"
        for name, command in (
            ("boxed", "test ! -e /usr && cat /sys/fs/cgroup/memory.max >&3"),
            ("greedy", "dd if=/dev/zero of=/dev/null bs=200M count=1"),
        ):
            cluster().ctl(f"job create {name}", *flags.split(), command)
        self.assertEqual(self.complete("boxed", HOST)["result"], 32 << 20)
        greedy = cluster().execute("greedy", HOST)
        self.assertEqual(greedy["attempts"][0]["outcome"], "MEMORY", greedy)
        self.assertNotIn("carillon-", machine.sh(f"{AS_WORKER} podman ps --all 2>/dev/null"))

    def test_an_ssh_job_runs_in_a_login_session(self):
        create_ssh_job("login", r'echo "\"$(id -un) $(cat /proc/self/cgroup)\"" >&3')
        self.assertRegex(self.complete("login", HOST)["result"], r"^root .*/session-\d+\.scope$")

    def test_cancellation_ends_a_command_under_su_and_nothing_else(self):
        def sleepers() -> list[str]:
            return machine.sh("pgrep -u app -x sleep", None).split()

        machine.sh("systemd-run --unit bystander --uid app --service-type exec sleep 9000")
        self.addCleanup(machine.sh, "systemctl stop bystander")
        (bystander,) = sleepers()
        daemon = "(setsid sleep 9000 </dev/null >/dev/null 2>&1 9>&- &)"
        create_ssh_job("switch", f"""su - app -c 'trap "" TERM; {daemon}; sleep 9000 | cat'""")
        execution = start("switch")
        wait_until("the command runs", lambda: len(sleepers()) == 3)
        cluster().ctl(f"execution cancel {execution}")
        self.assert_ends(execution, "CANCELLED")
        self.assertEqual(sleepers(), [bystander])

    def test_the_host_stays_drained_across_a_reboot(self):
        cluster().ctl(f"job create waiting-container {PODMAN} --with memory=32M --command true")
        create_ssh_job("waiting-login", "true")
        cluster().ctl(f"host drain {HOST} --for 2h --wait")
        executions = start("waiting-container"), start("waiting-login")
        known = cluster().sessions(HOST)
        machine.reboot()
        cluster().wait_for_new_session(HOST, known)
        # Until the worker has checked its launchers, the jobs would wait even without the drain.
        (session,) = cluster().sessions(HOST) - known
        wait_until(
            "the worker offers podman",
            lambda: "launcher:podman" in cluster().ctl(f"worker get {session} -o json"),
        )
        self.assertRegex(cluster().ctl("host list"), rf"{HOST} +online, DRAINED")
        for found in map(get, executions):
            self.assertNotIn("attempts", found)
            self.assertIn("maintenance", found["waiting"]["detail"])
        cluster().ctl(f"host resume {HOST}")
        for execution in executions:
            self.assert_ends(execution, "COMPLETED")
