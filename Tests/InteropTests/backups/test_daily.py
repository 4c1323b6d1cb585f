"""Every node keeps daily backups on its own disk, without any set-up."""

import itertools
import json
import os
import re

from backup_case import MIB, BackupCase, contents, stored
from nodes import BIN, eventually


class Daily(BackupCase):
    def test_a_node_takes_a_backup_every_day_and_keeps_three(self):
        directory = self.start_node(fakes_time=True).data / "backups"
        self.ctl("job", "create", "payroll", "--command", "true")
        taken = [self.await_new(lambda: stored(directory), f"+{h}h") for h in (1, 25, 49, 73)]
        eventually("the newest three", lambda: stored(directory) == taken[1:])
        self.assertTrue(self.inspect(taken[-1])["hasKeys"])
        self.assertEqual(taken[-1].stat().st_mode & 0o007, 0)
        self.await_finding("backup", f"^GOOD.*{taken[-1].name}", "n1")
        self.assertRegex(self.findings("backup")[""], "^(?!GOOD|BAD).*on the nodes.*backup setup")

        self.ctl("job", "delete", "payroll", "--yes")
        self.restore(taken[-1], "--recovery-key-file", self.node.data / "pki/recovery.key")
        self.assertEqual(self.ctl("job", "list", "-o", "name"), "payroll\n")


class Followers(BackupCase):
    def test_every_node_has_its_own_backup(self):
        nodes = self.found(3, fakes_time=True).nodes
        self.set_clock("+10m")
        for name, node in nodes.items():
            [backup] = eventually("a backup", lambda node=node: stored(node.data / "backups"))
            report = self.inspect(backup)
            self.assertEqual((report["node"], report["hasKeys"]), (name, True))


class Trouble(BackupCase):
    def test_doctor_fails_if_nothing_takes_backups(self):
        self.node = self.prepare().nodes["n1"]
        (self.folder / "node.json").write_text(json.dumps({"backups": {"keep": 0}}))
        self.node.arguments += ["--config", "node.json"]
        self.cluster.start()
        self.assertRegex(self.findings("backup")[""], "^BAD.*backup setup")
        self.assertIn("backup setup", self.refusal("backup", "create"))

    def test_a_disk_that_is_too_small_gives_an_alert_and_the_node_goes_on(self):
        self.node = node = self.prepare(1, "--workers", 1, secure=False, fakes_time=True).nodes[
            "n1"
        ]
        node.data = self.mount_small_disk(node, 200) / "n1"
        node.environment |= {"CARILLON_DISK_SEGMENT": str(9 * MIB)}
        node.environment |= {"CARILLON_DISK_TAIL": str(MIB), "CARILLON_DISK_FLUSH": str(MIB)}
        self.cluster.start()
        self.cluster.accept_recipients("--operators", "root@example.org")
        self.fill(8)
        disk = self.seen_by(node, node.data.parent)
        # What remains is above the node's low mark of an eighth, but too little for a backup on top.
        space = os.statvfs(disk)
        (disk / "filler").write_bytes(bytes(space.f_bavail * space.f_frsize - 45 * MIB))
        self.set_clock("+10m")
        self.await_finding("backup", "^BAD.*free some space", "n1")
        seconds = itertools.count(600, 6)

        def has_alerted():
            # A problem becomes an alert only after it has lasted for some minutes.
            self.set_clock(f"+{next(seconds)}")
            return re.search(" alert .*backup has failed", node.output())

        node.wait_until("an alert", has_alerted)
        self.assertEqual(contents(disk / "n1/backups"), {})
        self.assert_runs()

        (disk / "filler").unlink()
        self.await_new(lambda: stored(disk / "n1/backups"), "+3h")
        self.await_finding("backup", "^GOOD", "n1")

    def test_a_backup_that_is_interrupted_never_replaces_a_good_one(self):
        self.node = node = self.prepare(secure=False).nodes["n1"]
        (self.folder / "node.json").write_text(json.dumps({"backups": {"keep": 1}}))
        node.arguments += ["--config", "node.json"]
        self.cluster.start()
        directory = node.data / "backups"
        self.create()
        good = contents(directory)
        self.fill(24)
        with self.cluster.spawn(
            "create", BIN / "clusterctl", "backup", "create", "--endpoint", node.address
        ):
            eventually("a second file", lambda: len(list(directory.iterdir())) > 1)
            node.kill()
        self.assertEqual(stored(directory), list(good))
        self.assertLess(good.items(), contents(directory).items())

        self.cluster.start()
        new = self.create()
        self.assertEqual([str(path) for path in directory.iterdir()], [new])
        self.assertGreater(int(self.inspect(new)["size"]), 24 * MIB)
