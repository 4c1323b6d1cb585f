"""`backup setup` sends the backups to a directory or a bucket."""

import shutil

from amazon import Amazon
from backup_case import MIB, BackupCase, contents, stored
from nodes import eventually

CREDENTIALS = "BACKUPKEY:made-up/secret"


class Destination(BackupCase):
    def destination(self):
        return self.objects("settings")[0].get("backups", {}).get("destination", "")


class Directory(Destination):
    def test_a_directory_gets_a_backup_daily_and_keeps_the_newest(self):
        self.start_node(fakes_time=True)
        vault = self.folder / "vault"
        for flags, error in [
            (["vault"], "absolute path"),
            ([vault], f"{vault}.*No such file"),
            ([self.node.log], str(self.node.log)),
            ([self.folder, "--keep", 0], "--keep"),
            ([self.folder, "--region", "north"], "--region"),
        ]:
            with self.subTest(flags):
                self.assertRegex(self.refusal("backup", "setup", "--to", *flags), f"(?i){error}")
        self.assertEqual((self.destination(), vault.exists()), ("", False))

        vault.mkdir()
        foreign = vault / "carillon-another-cluster-2001-01-01T000000Z.carillon"
        foreign.touch()
        self.ctl("backup", "setup", "--to", vault, "--keep", 2)
        self.assertEqual(len(stored(vault)), 2)
        self.await_finding("backup", "^GOOD")
        taken = [self.await_new(lambda: stored(vault), offset) for offset in ("+24h", "+48h")]
        eventually("the newest two", lambda: set(stored(vault)) == {foreign, *taken})
        self.assertTrue(self.inspect(taken[-1])["hasKeys"])

        # A directory that is not mounted must not be created on the node's own disk.
        shutil.move(vault, self.folder / "unmounted")
        self.set_clock("+100h")
        self.await_finding("destination", f"^BAD.*{vault}", "n1")
        self.await_finding("backup", f"^BAD.*{vault}")
        self.assertFalse(vault.exists())
        shutil.move(self.folder / "unmounted", vault)
        self.assertIn(str(vault), self.create())
        self.await_finding("destination", "^WARNING.*disk", "n1")
        self.await_finding("backup", "^GOOD")

        self.ctl("backup", "setup", "--to", "")
        self.assertIn(str(self.node.data), self.create())

    def test_a_full_directory_gives_an_error_and_keeps_its_backups(self):
        node = self.prepare(secure=False).nodes["n1"]
        disk = self.mount_small_disk(node, 4)
        self.cluster.start().ctl("backup", "setup", "--to", disk, "--keep", 1)
        before = contents(self.seen_by(node, disk))
        self.assertEqual(len(before), 1)
        self.fill(5)
        self.assertRegex(self.refusal("backup", "create"), f"{disk} has .* free")
        self.assertEqual(contents(self.seen_by(node, disk)), before)


class Successors(Destination):
    def test_a_cluster_that_is_restored_days_later_sends_a_backup_after_its_release(self):
        self.start_node(fakes_time=True)
        vault, key = self.folder / "vault", self.node.data / "pki/recovery.key"
        vault.mkdir()
        self.ctl("backup", "setup", "--to", vault, "--keep", 1)
        backup = self.create()
        self.node.kill()
        self.set_clock("+72h")
        self.restore(backup, "--recovery-key-file", key)
        self.assertNotIn("BAD", str([self.findings("backup"), self.findings("destination")]))
        self.ctl("release", "--yes")
        self.await_finding("backup", "^GOOD")
        # The lost cluster's backup is not the new cluster's to delete.
        self.assertEqual(len(stored(vault)), 2)

    def test_a_new_leader_goes_on_sending_backups(self):
        cluster = self.found(3, fakes_time=True)
        vault = self.folder / "vault"
        vault.mkdir()
        self.ctl("backup", "setup", "--to", vault)
        old = cluster.nodes[cluster.leader()]
        old.kill()
        report = self.inspect(self.await_new(lambda: stored(vault), "+24h"))
        self.assertEqual((report["node"], report["hasKeys"]), (cluster.leader(), True))


class Bucket(Destination):
    def setUp(self):
        self.bucket = self.enterContext(Amazon(max_versions=1000))
        self.url = f"{self.bucket.url}/nightly"
        self.start_node(secure=False, key=True, fakes_time=True)

    def backups(self):
        return sorted(name for name in list(self.bucket.objects) if name.endswith(".carillon"))

    def test_a_large_backup_reaches_a_bucket_in_parts(self):
        setup = "backup", "setup", "--to", self.url, "--region", "north", "--keep", 1
        self.assertIn("ACCESS_KEY_ID", self.refusal(*setup))
        self.ctl(*setup, stdin=CREDENTIALS + "\n")
        self.assertRegex(self.bucket.signature, r"Credential=BACKUPKEY/\d+/north/s3/")
        self.assertEqual(len(self.backups()), 1)
        self.assertEqual([one.get("noJobs") for one in self.objects("secret", "list")], [True])

        self.fill(18)
        new = self.await_new(self.backups, "+24h")
        eventually("the old one is deleted", lambda: self.backups() == [new])
        self.assertTrue(any("partNumber=3" in path for _, path in self.bucket.requests))
        self.assertEqual(self.bucket.uploads, {})
        (self.folder / "fetched").write_bytes(self.bucket.objects[new])
        self.assertGreater(int(self.inspect("fetched")["size"]), 18 * MIB)
        self.assertNotIn(CREDENTIALS.encode(), self.bucket.objects[new])
        self.assertNotIn("made-up", self.node.output())

    def test_a_bucket_that_is_full_or_alters_data_keeps_its_backups(self):
        self.bucket.quota = 0
        setup = "backup", "setup", "--to", self.url, "--keep", 1
        self.assertIn("QuotaExceeded", self.refusal(*setup, stdin=CREDENTIALS))
        self.assertEqual((self.destination(), self.ctl("secret", "list", "-o", "name")), ("", ""))
        self.bucket.quota = None
        self.ctl(*setup, stdin=CREDENTIALS)
        before = dict(self.bucket.objects)
        self.fill(9)
        for quota, corrupts, error in (9 * MIB, False, "QuotaExceeded"), (None, True, "altered"):
            with self.subTest(error):
                self.bucket.quota, self.bucket.corrupts = quota, corrupts
                self.assertIn(error, self.refusal("backup", "create"))
                self.assertEqual((self.bucket.objects == before, self.bucket.uploads), (True, {}))
