"""Upgrading, downgrading, removing and purging the package under a running node."""

import unittest

from machine import ALL, DEB, Machine, deb_of_version, downloaded, installed, until

CONFIG = "/etc/carillon/clusterd.json"


class FromConffiles(unittest.TestCase):
    def test_the_edited_files_of_0_6_0_stay_without_a_question_and_still_apply(self):
        machine = Machine("conffiles", downloaded()[0]).boot()
        self.addCleanup(machine.discard)
        files = {
            CONFIG: '{"name": "old", "workers": 0, "data": "/var/lib/carillon"}',
            "/etc/carillon/worker.env": """CARILLON_ENDPOINTS=127.0.0.1:7600
CARILLON_WORKER_FLAGS="--slots 4 --name by-hand"\n""",
        }
        fields = (
            "Package: carillon\nVersion: 0.6.0\nArchitecture: all\nMaintainer: a\nDescription: a\n"
        )
        machine.write("/srv/old/DEBIAN/control", fields)
        machine.write("/srv/old/DEBIAN/conffiles", "".join(f"{path}\n" for path in files))
        for path in files:
            machine.write(f"/srv/old{path}", "as shipped")
        machine.sh("dpkg-deb --build old; dpkg --install old.deb")
        for path, text in files.items():
            machine.write(path, text)
        machine.sh("apt install --no-install-recommends ./carillon_*.deb")
        self.assertEqual({path: machine.sh(f"cat {path}") for path in files}, files)
        machine.make_insecure()
        machine.sh("carillon-start --found; systemctl start carillon-worker")
        until("it has a session", lambda: "by-hand" in machine.sh("clusterctl worker list"))
        machine.sh("dpkg --purge carillon; test ! -e /etc/carillon")


class Upgrade(unittest.TestCase):
    def setUp(self):
        self.machine = Machine("upgrade", installed()).boot()
        self.addCleanup(self.machine.discard)
        self.machine.sh(
            f"""sed -i 's/"workers": 4/"drain": {{"seconds": 1}}, "workers": 3/' {CONFIG}"""
        )
        self.machine.sh("carillon-start --found; clusterctl job create kept --handler none")
        self.pid = self.machine.show("MainPID")

    def assert_runs_with_its_data(self, *, is_restarted):
        self.assertEqual(self.machine.show("ActiveState"), "active")
        self.assertEqual(self.machine.show("MainPID") != self.pid, is_restarted)
        self.machine.sh(f"""clusterctl job get kept; grep -q '"workers": 3' {CONFIG}""")
        self.pid = self.machine.show("MainPID")

    def test_an_upgrade_restarts_and_a_downgrade_warns(self):
        self.machine.sh(
            "clusterctl job create dump --command 'touch started; sleep 900' --on-lost fail"
        )
        execution = self.machine.sh("clusterctl run dump -o name 2>/dev/null").strip()
        until("it runs", lambda: "started" in self.machine.sh("ls /var/lib/carillon-home"))
        said = self.machine.install(deb_of_version("9"))
        self.assertRegex(
            said, rf"interrupts these attempts.*\n +job dump, execution {execution}\n +To"
        )
        self.assertRegex(
            said, r"switching the node from \S+ to 9\.\n +Upgrade one machine at a time"
        )
        self.assertNotIn("did not start", said)
        self.assert_runs_with_its_data(is_restarted=True)
        self.assertEqual(self.machine.show("ActiveState", "carillon-worker"), "inactive")

        self.assertRegex(self.machine.install(DEB), r"(?s)a downgrade from 9.*run carillon-start")
        self.assert_runs_with_its_data(is_restarted=False)

    def test_a_key_that_went_away_leaves_the_old_node_running(self):
        self.machine.sh(f"""sed -i 's/"workers"/"gone": 1, &/' {CONFIG}""")
        said = self.machine.install(deb_of_version("9"))
        self.assertRegex(said, r"(?s)gone.*was not restarted.*run carillon-start")
        self.assertIn("gone", self.machine.sh("carillon-start", 78))
        self.assert_runs_with_its_data(is_restarted=False)
        self.machine.sh(f"""sed -i 's/"gone": 1, //' {CONFIG}; carillon-start""")
        self.assert_runs_with_its_data(is_restarted=True)

    def test_data_survives_all_but_purge(self):
        self.machine.sh(
            'eval "$(clusterctl worker join-command db1 --service)"; apt remove carillon'
        )
        self.machine.sh("test ! -e /usr/bin/clusterd; test ! -e /usr/share/carillon")
        self.assertEqual(self.machine.sh("grep -lsx clusterd /proc/*/comm", None), "")
        self.machine.sh("apt install ./carillon_*.deb")
        self.assert_runs_with_its_data(is_restarted=True)
        self.assertEqual(self.machine.show("ActiveState", "carillon-worker"), "active")

        self.machine.write("/etc/carillon/keys/secret.key", "from an earlier release")
        self.assertIn("secret.key is kept", self.machine.sh("apt purge carillon"))
        self.machine.sh("cd /etc; rm carillon/keys/secret.key; rmdir carillon/keys carillon")
        left = self.machine.sh("find /etc /usr /var/lib /run -iname '*carillon*'")
        self.assertEqual(left, "")

    def test_a_purge_keeps_the_backups_and_a_recovery_key_that_nobody_has_taken(self):
        self.machine.sh("clusterctl backup create")
        kept = self.machine.sh("cd /var/lib/carillon; sha256sum backups/* pki/recovery.key")
        self.assertIn("pki/recovery.key is kept", self.machine.sh("apt purge carillon"))
        self.assertEqual(self.machine.sh("cd /var/lib/carillon; sha256sum */*"), kept)
        self.machine.sh("""apt install ./carillon_*.deb; cd /var/lib/carillon
            carillon-start --restore backups/* <pki/recovery.key; clusterctl job get kept""")

    def test_files_of_root_in_the_data_directory(self):
        self.machine.sh("systemctl stop carillon; chown -R root /var/lib/carillon/state")
        self.assertRegex(
            self.machine.sh("dpkg-reconfigure carillon"), r"(?s)chown.*was not started"
        )
        self.machine.sh("chown -R carillon:carillon /var/lib/carillon; carillon-start")
        self.assert_runs_with_its_data(is_restarted=True)

    @unittest.skipUnless(ALL, "--all")
    def test_a_port_that_was_taken_meanwhile_is_said_and_fails_no_installation(self):
        self.machine.sh("apt remove carillon")
        self.machine.sh("systemd-run --unit other python3 -m http.server --bind 127.0.0.1 7600")
        until(
            "it listens", lambda: ":1DB0 00000000:0000 0A" in self.machine.sh("cat /proc/net/tcp")
        )
        said = self.machine.install(DEB)
        self.assertRegex(said, r"(?s)did not start.*127\.0\.0\.1:7600.*run: carillon-start")
        self.machine.sh("systemctl stop other")
        until("systemd has tried again", lambda: self.machine.show("ActiveState") == "active")

    def test_a_node_that_was_started_by_hand_is_named(self):
        self.machine.sh(
            "systemd-run --unit by-hand clusterd dev --listen 127.0.0.1:7700 --workers 0"
        )
        pid = self.machine.show("MainPID", "by-hand")
        until("it runs", lambda: self.machine.sh(f"cat /proc/{pid}/comm") == "clusterd\n")
        said = self.machine.sh("dpkg-reconfigure carillon")
        self.assertEqual(said.count("is a clusterd that"), 1, said)
        self.assertIn(f"process {pid} is a clusterd", said)

    @unittest.skipUnless(ALL, "--all")
    def test_aborted_steps_leave_the_node_running(self):
        scripts = "DPKG_MAINTSCRIPT_PACKAGE=carillon /var/lib/dpkg/info/carillon"
        self.machine.sh(f"{scripts}.prerm upgrade 9; {scripts}.postrm abort-upgrade 9")
        self.machine.sh(f"{scripts}.postinst abort-upgrade 9")
        self.assert_runs_with_its_data(is_restarted=False)
        self.machine.sh(f"{scripts}.prerm remove; {scripts}.postinst abort-remove")
        self.assert_runs_with_its_data(is_restarted=True)

    @unittest.skipUnless(ALL, "--all")
    def test_a_disabled_node_stays_off_and_an_enabled_one_boots(self):
        self.machine.power_off()
        self.machine.boot()
        self.machine.sh("clusterctl job get kept; systemctl disable --now carillon")
        self.machine.install(deb_of_version("9"))
        self.assertEqual(self.machine.show("ActiveState"), "inactive")
        self.assertEqual(self.machine.show("UnitFileState"), "disabled")

    @unittest.skipUnless(ALL, "--all")
    def test_a_purge_leaves_a_directory_that_a_process_holds(self):
        self.machine.sh(
            """systemctl stop carillon; cd /var/lib
            flock carillon/LOCK dpkg --purge carillon; test -d carillon/log"""
        )

    @unittest.skipUnless(ALL, "--all")
    def test_a_purge_empties_a_disk_of_its_own_and_nothing_mounted_in_it(self):
        self.machine.sh(
            """systemctl stop carillon; cd /var/lib
            mount -t tmpfs -o uid=$(id -u carillon) disk carillon; mkdir carillon/{log,share}
            mount -t tmpfs share carillon/share; touch carillon/share/theirs
            mkdir -p /srv/bound 'carillon-home/a [b]'; chown carillon carillon-home; touch /srv/bound/theirs
            mount --bind /srv/bound 'carillon-home/a [b]'
            dpkg --purge carillon; test ! -e carillon/log; test -e /srv/bound/theirs
            test -e carillon/share/theirs"""
        )
