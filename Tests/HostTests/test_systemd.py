"""The package's services under systemd, which delegates a control group to each."""

from controller import PATIENCE, cluster
from emulator import systemd_host
from jobs import HostTest

UNIT = "carillon-worker.service"
GROUP = f"/system.slice/{UNIT}"
DROP_INS = f"/etc/systemd/system/{UNIT}.d"


class Services(HostTest):
    def setUp(self):
        self.machine = systemd_host()
        self.sh = self.machine.sh
        self.addCleanup(
            self.sh,
            f"""systemctl disable --now {UNIT}; rm -rf {DROP_INS} /var/lib/carillon-worker
            systemctl daemon-reload""",
        )

    def new_session(self, host: str, script: str) -> None:
        """Runs a script that starts the service, and waits until the node knows the new worker."""
        known = cluster().sessions(host)
        self.sh(script)
        cluster().wait_for_new_session(host, known)

    def show(self, name: str) -> str:
        return self.sh(f"systemctl show --value --property={name} {UNIT}").strip()

    def test_a_plain_user_has_kernel_limits_also_after_a_restart(self):
        self.new_session("web1", cluster().join_command("web1", "--service"))
        self.assert_limits_hold("web1", "carillon-worker", GROUP)
        self.new_session("web1", f"systemctl restart {UNIT}")
        self.assert_limits_hold("web1", "carillon-worker", GROUP)

    def test_root_has_kernel_limits_also_after_a_crash_and_runs_a_crontab_line(self):
        self.new_session("db1", cluster().join_command("db1", "--service --user ann"))
        self.assertEqual(self.show("User"), "root")
        self.assert_limits_hold("db1", "ann", GROUP)
        self.assert_crontab_line_runs(self.machine, "db1")
        (crashed,) = cluster().sessions("db1")
        self.new_session("db1", f"kill -KILL {self.show('MainPID')}")
        # The new worker has usually closed the dead worker's session already.
        cluster().ctl(f"worker drain {crashed}", status=None)
        self.assert_limits_hold("db1", "ann", GROUP)

    def assert_daemon_outlives_the_service(self, host: str, flags: str, home: str) -> None:
        def crash():
            (crashed,) = cluster().sessions(host)
            self.new_session(host, f"kill -KILL {self.show('MainPID')}")
            # The node would give jobs to the dead worker until its session expires.
            cluster().ctl(f"worker drain {crashed}", status=None)

        self.new_session(host, cluster().join_command(host, flags))
        restarts = [lambda: self.new_session(host, f"systemctl restart {UNIT}"), crash]
        self.assert_daemon_outlives(self.sh, host, home, GROUP, restarts)

    def test_a_daemon_outlives_the_service_of_a_plain_user(self):
        self.assert_daemon_outlives_the_service("web2", "--service", "/var/lib/carillon-worker")

    def test_a_daemon_outlives_the_service_of_root(self):
        self.assert_daemon_outlives_the_service("db2", "--service --user ann", "/home/ann")

    def test_root_samples_in_a_service_that_is_not_delegated(self):
        self.addCleanup(self.sh, "systemctl stop plain")
        command = cluster().join_command("plain")
        self.sh(f"cat >/root/pasted <<'PASTED'\nexec {command}\nPASTED")
        self.new_session("plain", "systemd-run --unit plain --uid root sh /root/pasted")
        self.assert_limits_hold("plain", "root", None)
        controllers = self.sh(
            "cat /sys/fs/cgroup/system.slice/plain.service/cgroup.subtree_control"
        )
        self.assertEqual(controllers.split(), [])

    def test_a_sandbox_reaches_the_automounted_directories_that_its_job_names(self):
        # systemd looks for autofs only when it starts.
        self.sh(
            """/opt/emulator/busybox modprobe autofs4; systemctl daemon-reexec
            for name in start written read other; do
              systemd-mount --automount=yes --type=tmpfs --options=mode=1777 none /srv/$name
            done"""
        )
        self.new_session("auto", cluster().join_command("auto", "--service"))
        flags = "--isolation sandbox --directory /srv/start --writable /srv/written"
        command = "ls . /srv/read && touch /srv/written/file"
        cluster().ctl(f"job create named {flags}", "--command", command)
        self.complete("named", "auto")
        self.sh("test -e /srv/written/file")

        cluster().ctl("job create unnamed --isolation sandbox", "--command", "cd /srv; ls other/")
        self.assertIn("automounted", cluster().execute("unnamed", "auto")["error"])

    def test_the_slots_of_a_node_have_kernel_limits(self):
        self.addCleanup(self.sh, "systemctl disable --now carillon")
        show = "cat /sys/fs/cgroup$(cut -d: -f3 /proc/self/cgroup)/memory.max"
        output = self.sh(
            f"""carillon-start --found
            clusterctl --timeout {PATIENCE}s job create show --memory 64MiB --command '{show}'
            clusterctl execution run show --wait --timeout {PATIENCE}s"""
        )
        self.assertIn(" 67108864\n", output)

    def test_joining_fails_with_the_cause_if_the_trial_attempt_fails(self):
        # Only the service is affected, so the check before its start cannot notice.
        self.sh(
            f"""mkdir {DROP_INS}
            printf '[Service]\\nNoExecPaths=/usr/bin/dash /usr/bin/true\\n' >{DROP_INS}/broken.conf"""
        )
        output = self.sh(cluster().join_command("bad1", "--service"), 69)
        self.assertRegex(output, r"trial attempt.*Permission denied")
        self.assertIn("the worker did not start", output)
        self.assertEqual(self.show("UnitFileState"), "disabled")
        self.assertIn(self.show("ActiveState"), ("inactive", "failed"))
        self.assertEqual(cluster().sessions("bad1"), set())

    def test_joining_changes_nothing_if_the_trial_attempt_of_its_check_fails(self):
        self.addCleanup(self.sh, "chmod o+x /usr/bin/dash")
        self.sh("chmod o-x /usr/bin/dash")
        output = self.sh(cluster().join_command("bad2", "--service --user ann"), 69)
        self.assertRegex(output, r"trial attempt.*Permission denied")
        self.assertIn("nothing was started or stopped", output)
        self.sh(f"test ! -e {DROP_INS}")
