"""Jobs that exceed their limits, and what the tests expect of a host that runs them."""

import functools
import time
import unittest

from controller import PATIENCE, cluster
from machine import until

# The job spins for three seconds. It then reports its user, its group and the group's limits.
SPIN = r"""timeout 3 sh -c 'while :; do :; done'
group=$(sed -n 's/^0:://p' /proc/self/cgroup)
limits=$(cd "/sys/fs/cgroup$group" && cat memory.max pids.max cpu.max 2>/dev/null | tr '\n' ' ')
printf '{"user": "%s", "group": "%s", "limits": "%s"}' "$(id -un)" "$group" "${limits% }" >&3"""
# The last two complete after a minute if nothing stops them.
JOBS = {
    "spin": ("--cpu 0.2 --memory 64MiB --processes 20", SPIN),
    "allocate": ("--memory 16MiB", "dd if=/dev/zero bs=48M count=1 | sleep 60"),
    "fork": ("--processes 5", "for n in 1 2 3 4 5 6 7 8; do sleep 60 & done; wait"),
}
# Starts a daemon that writes to the job's output, unless it sees the one that an earlier run started.
WATCHDOG = r"""[ -s daemon ] && readlink /proc/$(cat daemon)/exe && exit
setsid sh -c 'while echo more; do sleep 1; done' & echo $! >daemon"""


@functools.cache
def define_jobs() -> None:
    for name, (limits, command) in JOBS.items():
        cluster().ctl(
            f"job create {name} --lost-limit 1 {limits}", "--no-stop-on-error", "--command", command
        )


def seconds(duration: str) -> float:
    return float(duration.removesuffix("s"))


class HostTest(unittest.TestCase):
    def complete(self, job: str, host: str) -> dict:
        execution = cluster().execute(job, host)
        self.assertEqual(execution["state"], "COMPLETED", execution.get("error"))
        return execution

    def assert_limits_hold(self, host: str, user: str, kernel_group: str | None) -> None:
        """The kernel enforces the limits below `kernel_group`. Without one, the worker samples."""
        define_jobs()
        spin = self.complete("spin", host)
        seen, attempt = spin["result"], spin["attempts"][0]
        self.assertEqual(seen["user"], user)
        if kernel_group is None:
            self.assertNotRegex(seen["limits"], r"67108864|\b20\b|20000")
            self.assertRegex(" ".join(attempt.get("unenforced", [])), "memory.*sampled")
        else:
            self.assertRegex(seen["group"], rf"^{kernel_group}/carillon\.[^/]+/\d+$")
            self.assertEqual(seen["limits"], "67108864 20 20000 100000")
        # Without its limit of 0.2, the job would have nearly all of the machine's one processor.
        self.assertLess(seconds(attempt["cpuTime"]) / seconds(attempt["handlerDuration"]), 0.5)

        allocate = cluster().execute("allocate", host)
        self.assertEqual(allocate["attempts"][0]["outcome"], "MEMORY", allocate)

        fork = cluster().execute("fork", host)
        self.assertEqual(fork["state"], "FAILED")
        if kernel_group is None:
            self.assertIn("limit on the number of processes", fork["error"])
        else:
            self.assertIn("Cannot fork", cluster().ctl(f"execution logs {fork['id']}"))

    def assert_daemon_outlives(self, sh, host: str, home: str, group: str, restarts) -> None:
        """A watchdog's daemon survives each of the `restarts`, and leaves nothing behind at its end."""
        job, groups = f"watchdog-{host}", f"/sys/fs/cgroup{group}"
        cluster().ctl(
            f"job create {job} --keep-background --memory 64MiB",
            "--no-stop-on-error",
            "--command",
            WATCHDOG,
        )
        self.complete(job, host)
        daemon = sh(f"cat {home}/daemon").strip()
        self.addCleanup(sh, f"rm {home}/daemon")
        self.assertRegex(sh(f"cat /proc/{daemon}/cgroup"), rf"^0::{group}/carillon-background-\d+$")
        show = "cat /sys/fs/cgroup$(cut -d: -f3 /proc/self/cgroup)/memory.max >&3"
        cluster().ctl(
            f"job create limit-{host} --memory 64MiB", "--no-stop-on-error", "--command", show
        )
        for restart in restarts:
            restart()
            self.complete(job, host)
            self.assertEqual(sh(f"cat {home}/daemon").strip(), daemon)
            self.assertEqual(self.complete(f"limit-{host}", host)["result"], 64 << 20)
        self.assertEqual(
            sh(f"ls -d {groups}/carillon.*/ {groups}/carillon.*/*/ 2>&-", None).count("\n"), 1
        )
        sh(f"kill {daemon}")
        processes = f"cat {groups}/carillon-background-*/cgroup.procs 2>&-"
        until("the daemon's drain has ended", lambda: not sh(processes, None), PATIENCE)

    def assert_crontab_line_runs(self, machine, host: str) -> None:
        """Imports a crontab of the user ann, and waits until its schedule has run the line."""
        crontab = cluster().folder / "ann.cron"
        crontab.write_text("GREETING=hello\n* * * * * echo $GREETING $(id -un) $PWD >from-cron\n")
        cluster().ctl(f"import crontab ann.cron --format user --user ann --on host={host}")
        cluster().ctl(f"import enable {host}-user-ann")
        self.addCleanup(cluster().ctl, f"import disable {host}-user-ann")
        (job,) = [one for one in cluster().objects("job list") if one["name"].startswith(host)]
        ended = []

        def has_ended() -> bool:
            # Each poll starts clusterctl, which takes processor time from the emulator.
            time.sleep(2)
            executions = cluster().objects(f"execution list --job {job['name']}")
            ended.extend(one for one in executions if "endTime" in one)
            return bool(ended)

        until("the crontab's line has run", has_ended, PATIENCE)
        self.assertEqual(ended[-1]["state"], "COMPLETED", ended[-1].get("error"))
        self.assertEqual(
            machine.sh("cd /home/ann; stat -c %U from-cron; cat from-cron"),
            "ann\nhello ann /home/ann\n",
        )
