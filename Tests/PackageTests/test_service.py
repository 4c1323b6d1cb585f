"""One machine: from apt install to a fired schedule, the unit, and what keeps a node from starting."""

import json
import re
import shutil
import sys
import time
import unittest

from machine import ALL, Machine, downloaded, installed, manual, until

AS_NOBODY = "setpriv --reuid=nobody --regid=nogroup --clear-groups"
TOKEN = r"cl_[a-z0-9]{20}"
CONFIG = "/etc/carillon/clusterd.json"
RECOVERY_KEY = "/var/lib/carillon/pki/recovery.key"


class OneMachine(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        layers, cls.seconds = downloaded()
        cls.machine = Machine("one", layers).boot()
        cls.addClassCleanup(cls.machine.discard)
        began = time.monotonic()
        cls.output = cls.machine.sh(manual("One machine")[0])
        completed = "clusterctl execution list --job sync-inventory --state completed -o name"
        until("the schedule has fired", lambda: cls.machine.sh(completed).strip())
        cls.seconds += time.monotonic() - began

    def test_a_schedule_fires_within_a_minute(self):
        print(f"{self.seconds:.0f} s ... ", end="", file=sys.stderr, flush=True)
        self.assertIn(
            "To create a cluster on this machine, run:  carillon-start --found", self.output
        )
        # Other tests share the processors in the default run.
        self.assertLess(self.seconds, 60 if ALL else 180)

    def test_the_units_are_valid(self):
        self.assertEqual(
            self.machine.sh("systemd-analyze verify --man=no carillon{,-worker}.service"), ""
        )

    def test_the_node_runs_as_its_user_and_tells_systemd(self):
        process = f"/proc/{self.machine.show('MainPID')}"
        self.assertEqual(self.machine.sh(f"stat -c %U {process}"), "carillon\n")
        self.assertRegex(self.machine.sh(f"cat {process}/limits"), r"open files +(\d{5,}) +\1")
        self.assertEqual(self.machine.sh("stat -c %a /var/lib/carillon"), "700\n")
        self.assertEqual(self.machine.show("UnitFileState"), "enabled")
        self.assertNotEqual(self.machine.show("StatusText"), "")

    def test_the_journal_has_fields(self):
        lines = self.machine.sh("journalctl --identifier clusterd --output json").splitlines()
        entry = next(e for e in map(json.loads, lines) if e["MESSAGE"].startswith("listening"))
        self.assertEqual((entry["_TRANSPORT"], entry["PRIORITY"]), ("journal", "5"))
        self.assertIn("127.0.0.1:7600", entry.values())

    def test_a_stop_lets_a_running_handler_end(self):
        run = "clusterctl execution run sync-inventory --payload '{\"pace_ms\":8}' -o name"
        get = f"clusterctl execution get {self.machine.sh(run).strip()} -o json"
        until("it runs", lambda: json.loads(self.machine.sh(get))["state"] != "PENDING")
        self.machine.sh("systemctl restart carillon")
        execution = json.loads(self.machine.sh(get))
        self.assertEqual((execution["state"], execution["attempt"]), ("COMPLETED", 1))

    def test_a_stop_kills_attempts_but_not_the_daemons_that_jobs_keep(self):
        sh, home = self.machine.sh, "/var/lib/carillon-home"
        self.addCleanup(sh, "carillon-start")
        create = "clusterctl job create --keep-background --on-lost fail"
        output = sh(
            f"""{create} keeps --command 'setsid sleep 900 & echo $! >daemon'
            {create} runs --command 'setsid sleep 900 & echo $! >helper; wait'
            clusterctl execution run keeps --wait --timeout 60s; clusterctl execution run runs"""
        )
        self.assertIn("PrivateTmp=no", output)
        until("it runs", lambda: sh(f"cat {home}/helper 2>/dev/null", None))
        main = self.machine.show("MainPID")
        supervisor = sh(f"cat /proc/{main}/task/*/children").strip()
        # The supervisor gets no chance to clean up.
        sh(f"kill -STOP {supervisor}; kill -KILL {main}; systemctl stop carillon")
        commands = f"cat /proc/{{{supervisor},$(<{home}/helper)}}/cmdline 2>/dev/null"
        self.assertEqual(sh(commands, None), "")
        sh("carillon-start; systemctl restart carillon")
        sh(
            f"""clusterctl --timeout 60s job create after --command 'kill $(cat daemon)'
            grep sleep /proc/$(<{home}/daemon)/cmdline
            clusterctl execution run after --wait --timeout 60s"""
        )

    def test_only_the_founder_is_logged_in(self):
        sh = self.machine.sh
        sh(f"{AS_NOBODY} env HOME=/nonexistent clusterctl job create x --command true", 77)
        self.assertEqual(sh("find /var/lib/carillon* -name admin.token -o -name logins.json"), "")
        self.assertIn("ticket=", sh("clusterctl console --print"))
        # The output was not a terminal.
        key = sh("cat /var/lib/carillon/pki/recovery.key").strip()
        self.assertIn("sudo cat /var/lib/carillon/pki/recovery.key", self.output)
        logged = self.output + sh("journalctl --output export")
        self.assertNotIn(key, logged)
        self.assertNotRegex(logged, TOKEN)

    def test_a_host_joins_and_its_commands_reach_it(self):
        sh = self.machine.sh
        self.addCleanup(
            sh,
            """systemctl disable --now carillon-worker
            rm -r /etc/systemd/system/carillon-worker.service.d; systemctl daemon-reload""",
        )
        sh("useradd --create-home ann")
        # The service first runs as its own user, and then as root.
        first = sh("clusterctl worker join-command db1 --service 2>/dev/null")
        sh(first)
        owner = "stat -c %U /var/lib/carillon-worker/work/pki/key.pem"
        self.assertEqual(sh(owner), "carillon-worker\n")
        sh(first)
        label = 'note=%h ${HOME} "a" \\'
        join = f"clusterctl worker join-command db1 --service --user ann --label '{label}'"
        command = sh(f"{join} 2>/dev/null")
        sh(command)
        sh("clusterctl job create touch --on host=db1 --command 'touch a /tmp/a'")
        sh("clusterctl execution run touch --wait --timeout 60s")
        self.assertEqual(sh("stat -c %U /home/ann/a /tmp/a"), "ann\nann\n")
        self.assertIn(label, sh("clusterctl worker get db1"))
        for ticket in first.splitlines()[1], command.splitlines()[1]:
            self.assertEqual(sh(f"grep -rlsF -D skip -e {ticket} /etc /var /run /tmp", None), "")
        self.assertNotIn("ticket", sh("cat /etc/systemd/system/carillon-worker.service.d/*"))

        pid = self.machine.show("MainPID", "carillon-worker")
        refused = sh("carillon-join --endpoint 127.0.0.1:7600 --slots 0", status=64)
        self.assertIn("nothing was started or stopped", refused)
        self.assertRegex(sh(first, None), r"(?s)ticket.*nothing was started or stopped")
        self.assertEqual(self.machine.show("MainPID", "carillon-worker"), pid)

        sh(sh("clusterctl worker join-command pool --pool --service 2>/dev/null"))
        self.assertEqual(sh("stat -c %U:%a /etc/carillon/worker.credentials"), "root:600\n")
        sh("test ! -e /var/lib/carillon-worker/work/pki")

    @unittest.skipUnless(ALL, "--all")
    def test_the_watchdog_ends_a_node_that_hangs_and_no_other(self):
        drop_in = "/etc/systemd/system/carillon.service.d/quick.conf"
        self.machine.write(drop_in, "[Service]\nWatchdogSec=3s\nRestartSec=0\nTimeoutAbortSec=1s\n")
        self.addCleanup(self.machine.sh, f"rm {drop_in}; systemctl daemon-reload; carillon-start")
        self.machine.sh("systemctl daemon-reload; carillon-start")
        pid = self.machine.show("MainPID")
        time.sleep(7)
        self.assertEqual(self.machine.show("MainPID"), pid)
        self.machine.sh(f"kill -STOP {pid}")
        until("it is started again", lambda: self.machine.show("MainPID") not in (pid, "0"))
        self.assertIn("Watchdog timeout", self.machine.sh("journalctl --unit carillon"))


class FirstStart(unittest.TestCase):
    def setUp(self):
        self.machine = Machine("first", installed()).boot()
        self.addCleanup(self.machine.discard)

    def assert_gives_up(self):
        self.machine.sh("systemctl start carillon", 1)
        self.assertEqual(self.machine.show("ExecMainStatus"), "78")
        self.assertEqual(self.machine.show("ActiveState"), "failed")

    def test_nothing_is_founded_unasked(self):
        self.assertEqual(self.machine.show("ActiveState"), "inactive")
        self.assertEqual(self.machine.sh("ls -A /var/lib/carillon"), "")
        self.assertIn("--found", self.machine.sh("carillon-start", 78))
        self.assertIn("sudo", self.machine.sh(f"{AS_NOBODY} carillon-start --found", 77))
        self.assertEqual(self.machine.show("UnitFileState"), "disabled")
        self.assert_gives_up()

    def test_a_wiped_node_founds_no_second_cluster(self):
        # With the file left behind, as by a carillon-start that was killed.
        self.machine.sh("echo CARILLON_ONCE=--found >/run/carillon-once; systemctl start carillon")
        self.machine.sh("test ! -e /run/carillon-once; carillon-start --found; clusterctl status")
        self.machine.sh("systemctl stop carillon; rm -r /var/lib/carillon")
        self.assert_gives_up()

    def test_the_caller_of_sudo_is_logged_in_and_a_terminal_shows_the_key(self):
        sh = self.machine.sh
        start = "SUDO_USER=ann script --quiet --return --command 'carillon-start --found' /dev/null"
        # The first attempt cannot save the login, because the user has no home directory.
        sh("useradd ann")
        self.assertIn("ann is not logged in", sh(start, 75))
        key = sh(f"cat {RECOVERY_KEY}").strip()
        said = sh(f"install -d -o ann /home/ann; {start}")
        self.assertIn(key, said)
        self.assertEqual(sh(f"grep -rlsF -D skip -e {key} /etc /var /run /tmp", None), "")
        self.assertNotRegex(said, TOKEN)
        sh("setpriv --reuid=ann --regid=ann --clear-groups --reset-env clusterctl access tokens")
        sh("clusterctl job list", 77)
        self.assertNotIn("recovery key", sh(start))

    def test_an_address_is_saved_only_if_the_node_can_use_it(self):
        sh = self.machine.sh
        before = sh(f"cat {CONFIG}")
        for flags, status, words in [
            ("--found --address 10.9.9.9", 69, "does not belong to this host"),
            ("--found --address 127.0.0.2:7600", 64, "omit the port"),
            ("--found --address 'a\"/&'", 64, "invalid address"),
            ("--found --address", 64, "needs a value"),
            ("--found --restore file", 64, "cannot be used together"),
            ("--restore --address 127.0.0.2", 64, "needs the path of a backup"),
            ("--restore missing --address 127.0.0.2", 66, "cannot read the file /srv/missing"),
            ("--restore missing --name 'a/&'", 64, "invalid name"),
            ("--restore missing clr_0123", 64, "must not be an argument"),
            ("--found --name n2", 64, "only be used with --ticket-stdin"),
            ("--ticket-stdin --name n2", 64, "needs --name and --join"),
            ("--ticket-stdin --name n2 --join 127.0.0.1:1 --listen n2", 64, "use HOST:PORT"),
        ]:
            with self.subTest(flags):
                self.assertIn(words, sh(f"carillon-start {flags}", status))
                self.assertEqual(sh("cat /etc/carillon/*; ls -A /var/lib/carillon"), before)
        sh("carillon-start --found --address 127.0.0.2; carillon-start")
        self.assertIn("127.0.0.2:7600", sh("clusterctl member list"))
        self.assertIn("//127.0.0.2:7680/", sh("clusterctl console --print"))
        self.assertLessEqual(
            {*before.splitlines()} - {'  "console": true,'}, {*sh(f"cat {CONFIG}").splitlines()}
        )

    def test_the_founder_is_logged_in_with_an_outside_authority(self):
        self.machine.sh("clusterctl cert init pki --node n1=127.0.0.1")
        self.machine.use_outside_authority("n1", "127.0.0.1")
        self.machine.sh(f"""sed -i '/"join"/,/]/d' {CONFIG}; carillon-start --found""")
        self.machine.sh("clusterctl access tokens")

    def test_a_port_in_use(self):
        listen = (
            "import socket, time; s = socket.create_server(('127.0.0.1', 7600)); time.sleep(600)"
        )
        self.machine.sh(f'systemd-run --unit other python3 -c "{listen}"')
        until("it listens", lambda: ":1DB0 " in self.machine.sh("cat /proc/net/tcp"))
        said = self.machine.sh("carillon-start --found", 69)
        self.assertRegex(said, r"(?s)127\.0\.0\.1:7600.*run 'carillon-start --found' again")
        self.machine.sh("systemctl stop other; carillon-start --found; clusterctl status")

    def test_a_data_directory_of_somebody_else(self):
        self.machine.sh("touch /var/lib/carillon/theirs; chown -R nobody /var/lib/carillon")
        said = self.machine.sh("dpkg-reconfigure carillon")
        self.assertRegex(said, r"belongs to nobody.*\n.*chown -R carillon:carillon")
        self.assertIn("chown", self.machine.sh("carillon-start --found", 74))
        self.assertIn("was not deleted", self.machine.sh("dpkg --purge carillon"))
        self.assertEqual(self.machine.sh("stat -c %U /var/lib/carillon/theirs"), "nobody\n")

    def test_the_check_sees_the_variables_of_the_unit_and_not_the_callers(self):
        self.machine.write(
            "/etc/systemd/system/carillon.service.d/own.conf",
            '[Service]\nEnvironment="CARILLON_LOG_LEVEL=it\'s $loud" A=b\n',
        )
        said = self.machine.sh("systemctl daemon-reload; CARILLON_WORKERS=x carillon-start", 78)
        self.assertRegex(said, r"(?s)it's \$loud.*nothing was started")


class Restore(unittest.TestCase):
    """Each test has a bare machine, with a backup that only root can read and its key in /srv."""

    COMMAND = "carillon-start --restore backup --address 127.0.0.2 --name r1"
    STATE = "cat /etc/carillon/*; find /var/lib/carillon*; systemctl is-active carillon || true"

    @classmethod
    def setUpClass(cls):
        machine = Machine("backed-up", installed()).boot()
        machine.sh(f"""carillon-start --found; cp {RECOVERY_KEY} key
            printf open-sesame | clusterctl secret set password
            clusterctl job create reads --secret password=P --command 'test "$P" = open-sesame'
            clusterctl backup save backup; chmod 600 backup""")
        cls.files = [machine.root / "srv" / name for name in ("backup", "key")]
        cls.key = machine.sh("cat key").strip()
        cls.addClassCleanup(machine.discard)
        machine.power_off()

    def setUp(self):
        self.machine = Machine("restored", installed()).boot()
        self.addCleanup(self.machine.discard)
        for file in self.files:
            shutil.copy(file, self.machine.root / "srv")

    def assert_restored(self, said):
        sh = self.machine.sh
        self.assertIn("clusterctl release --dry-run", said)
        self.assertNotIn(self.key, said + sh("journalctl --output export"))
        self.assertRegex(sh("clusterctl member list"), r"r1 .*127\.0\.0\.2:7600")
        sh("clusterctl release --yes; clusterctl run reads --wait --timeout 60s")
        sh(f"test ! -e /var/lib/carillon-restore; test ! -e {RECOVERY_KEY}")

    def test_bad_input_changes_nothing_and_a_terminal_asks_for_the_key(self):
        sh = self.machine.sh
        sh("""head -c -100 backup >short; cp backup altered
            printf damage | dd of=altered bs=1 seek=$(($(stat -c %s backup) / 2)) conv=notrunc""")
        before = sh(self.STATE)
        for file, flags, key, status, words in [
            ("backup", "", f"clr_{'1' * 64}", 65, "not the recovery key"),
            ("backup", "", "nonsense", 64, "invalid recovery key"),
            ("backup", "", "", 64, "the recovery key is missing"),
            ("backup", "--address 10.9.9.9", self.key, 69, "does not belong to this host"),
            ("short", "", self.key, 65, "short"),
            ("altered", "", self.key, 65, "altered is damaged"),
            ("/etc/shadow", "", self.key, 65, "shadow"),
        ]:
            with self.subTest(words):
                command = f"echo {key} | {self.COMMAND.replace('backup', file)} {flags}"
                self.assertIn(words, sh(command, status))
                self.assertEqual(sh(self.STATE), before)
        self.assert_restored(self.machine.type_into(self.COMMAND, "recovery key", self.key))

        state = f"systemctl show --property=MainPID carillon; cat {CONFIG}"
        before = sh(state)
        self.assertIn("already has a node's data", sh(f"{self.COMMAND} <key", 73))
        self.assertEqual(sh(state), before)

    def test_a_restore_can_be_repeated_after_each_step(self):
        sh = self.machine.sh
        # Each of these programs kills the script, at ever later steps.
        steps = [("sync", "*"), ("mv", "*.draft"), ("systemctl", "stop"), ("systemctl", "enable")]
        for program, word in steps:
            path = f"/usr/local/bin/{program}"
            fault = f"case $1 in {word}) kill -KILL $PPID; exit ;; esac"
            self.machine.write(path, f'#!/bin/sh\n{fault}\nexec /bin/{program} "$@"\n')
            sh(f"chmod 755 {path}; {self.COMMAND} <key; exit", 137)
            sh(f"rm {path}")
        sh(f"{self.COMMAND} --name other <key", 73)
        self.assert_restored(sh(f"{self.COMMAND} <key"))

    def test_without_the_key_the_jobs_return_and_the_cluster_gets_a_new_one(self):
        said = self.machine.type_into(self.COMMAND, "recovery key", "")
        self.assertIn("the secrets cannot be read", said)
        (key,) = re.findall(r"clr_\w{64}", said)
        self.assertNotEqual(key, self.key)
        self.machine.sh(f"clusterctl job get reads; test ! -e {RECOVERY_KEY}")

    def test_a_purge_keeps_the_backups_for_a_new_user_to_restore(self):
        sh = self.machine.sh
        sh(f"{self.COMMAND} <key; clusterctl release --yes; clusterctl backup create")
        (backup,) = sh("ls /var/lib/carillon/backups/*").split()
        self.assertIn("/var/lib/carillon/backups is kept", sh("apt purge carillon"))
        self.assertEqual(sh("find /var/lib/carillon* ! -type d"), f"{backup}\n")
        sh(
            "old=$(id -u carillon); userdel carillon; useradd --system --uid $old heir; rm -r ~/.config"
        )
        self.assertIn("Permission denied", sh(f"sudo -u heir cat {backup}", 1))
        self.assertNotIn("belongs to", sh("apt install ./carillon_*.deb"))
        self.assert_restored(sh(f"{self.COMMAND.replace('backup', backup)} <key"))
        sh(f"clusterctl backup create; test -e {backup}")


class WithoutSystemd(unittest.TestCase):
    def test_the_command_for_another_service_manager_is_named(self):
        machine = Machine("plain", installed())
        self.addCleanup(machine.discard)
        said = machine.sh("carillon-start --found", 69)
        self.assertIn("/usr/bin/clusterd --config /etc/carillon/clusterd.json", said)
        machine.sh("dpkg --purge carillon; test ! -e /var/lib/carillon")
