"""A backup and the recovery key are all that a restore needs."""

import base64
import re
import shutil

from backup_case import BackupCase, contents
from fields.api import API, Refused
from machines import openssl
from nodes import eventually

KEY_FILE = "--recovery-key-file"


class Case(BackupCase):
    def setUp(self):
        self.start_node()
        self.key = (self.node.data / "pki/recovery.key").read_text()
        self.ctl("secret", "set", "password", stdin="made-up")
        self.ctl("job", "create", "a", "--secret", "password=P", "--command", 'test "$P" = made-up')

    def assert_is_closed(self):
        with self.assertRaisesRegex(Refused, "UNAUTHENTICATED"):
            API(self.node.address)("ListJobs")


class WithTheKey(Case):
    def test_secrets_logins_and_workers_return_and_nodes_join(self):
        self.assertIn("recovery.key", self.findings("recovery-key")["n1"])
        (self.node.data / "pki/recovery.key").unlink()
        eventually("no more advice", lambda: not self.findings("recovery-key"))
        self.worker("db1", "db1")
        login = "login", self.node.address, "--tls-authority", self.node.data / "pki/authority.pem"
        self.as_user("colleague", *login, stdin=self.ctl("access", "print-token"))
        backup = shutil.copy(self.create(), self.folder)
        self.node.kill()
        for lost in self.node.data, self.folder / ".config":
            shutil.rmtree(lost)

        output = self.restore(backup, KEY_FILE, "-", stdin=self.key)
        self.assertIn(self.inspect(backup)["takenTime"], output)
        self.assertTrue(self.objects("status")[0]["held"])
        self.as_user("colleague", "release", "--yes")
        self.ctl("run", "a", "--wait")
        self.assert_runs("--on", "db1")
        self.assert_is_closed()
        self.assertEqual(self.findings("recovery-key"), {})
        self.voter("second", "n2")
        self.ctl(*self.restoring(self.create(), "again", KEY_FILE, "-"), stdin=self.key)

    def test_a_backup_reveals_no_key(self):
        pki = self.node.data / "pki"
        text = openssl("pkey", "-in", pki / "authority.key", "-noout", "-text").decode()
        authority = bytes.fromhex(re.search(r"priv:(.*)pub:", text, re.S)[1].replace(":", ""))[-31:]
        secrets = (pki / "secret.key").read_bytes().split()[-1]
        recovery = self.key.strip().removeprefix("clr_")
        encoded = re.search(rb"PRIVATE KEY-+\n.*\n(.*)", (pki / "authority.key").read_bytes())[1]
        forms = authority, encoded, b"PRIVATE KEY", secrets, base64.b64decode(secrets)
        forms += recovery.encode(), bytes.fromhex(recovery), b"unseen value"
        self.ctl("secret", "set", "other", stdin="unseen value")
        self.ctl("backup", "save", "saved")
        for backup in self.folder / "saved", self.folder / self.create():
            self.assertTrue(self.inspect(backup)["hasKeys"])
            self.assertEqual([form for form in forms if form in backup.read_bytes()], [])

    def test_a_wrong_key_or_a_damaged_backup_changes_nothing(self):
        whole = (self.folder / self.create()).read_bytes()

        def altered(at):
            return whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1 :]

        public = bytes.fromhex(self.objects("settings")[0]["backups"]["recoveryPublicKey"])
        damage = "damaged|not a .*backup|truncated|altered"
        cases = [(whole, "clr_" + "0" * 64, "not the recovery key")]
        cases += [(whole, key, "invalid recovery key") for key in ("", self.key[:40])]
        cases += [(whole[:size], self.key, damage) for size in (0, 30, len(whole) // 2, -1)]
        places = 0, 40, whole.index(public) + 100, len(whole) // 2, len(whole) - 1
        cases += [(altered(at), self.key, damage) for at in places]
        place = self.folder / "place"
        place.mkdir()
        for number, (data, key, error) in enumerate(cases):
            with self.subTest(number):
                (self.folder / "backup").write_bytes(data)
                restore = self.restoring("backup", "place/data", KEY_FILE, "-")
                self.assertRegex(self.refusal(*restore, stdin=key), error)
                self.assertEqual(list(place.iterdir()), [])

        (self.folder / "backup").write_bytes(whole)
        self.node.stop()
        before = contents(self.node.data)
        self.assertIn(
            "empty", self.refusal(*self.restoring("backup", "n1", KEY_FILE, "-"), stdin=self.key)
        )
        self.assertEqual(contents(self.node.data), before)


class OtherKeys(Case):
    def test_each_backup_opens_with_the_recovery_key_of_its_time(self):
        self.ctl("backup", "save", "old")
        self.assertIn("--yes", self.refusal("backup", "new-recovery-key"))
        keys = {
            "old": self.key,
            "new": self.ctl("backup", "new-recovery-key", "--yes", "-o", "name"),
        }
        self.ctl("backup", "save", "new")
        for backup in keys:
            for name, key in keys.items():
                restore = self.restoring(backup, f"{backup}-{name}", KEY_FILE, "-")
                self.ctl(*restore, stdin=key, statuses=[0 if name == backup else 65])


class Requests(BackupCase):
    def test_a_request_cannot_have_the_keys_sealed_for_another_key(self):
        self.start_node(secure=False)
        settings = {"destination": str(self.folder), "recovery_public_key": "ab" * 32}
        with self.assertRaisesRegex(Refused, "recovery_public_key"):
            API(self.node.address)("CreateBackup", settings=settings)
        self.assertEqual(list(self.folder.glob("*.carillon")), [])


class WithoutTheKey(Case):
    def test_the_cluster_is_closed_and_its_release_waits_for_the_secrets_key(self):
        old = self.node.data / "pki"
        self.assertIn("without the recovery key", self.restore(self.create()))
        new = self.node.data / "pki"
        for file in "authority.pem", "recovery.key":
            self.assertNotEqual((new / file).read_bytes(), (old / file).read_bytes())
        self.assert_is_closed()
        self.assertRegex(self.refusal("release", "--yes"), "key.*secret|secret.*key")
        self.assertTrue(self.objects("status")[0]["held"])

        with open(new / "secret.key", "ab") as keys:
            keys.write((old / "secret.key").read_bytes())
        eventually("the release", lambda: self.ctl("release", "--yes", statuses=None))
        self.ctl("run", "a", "--wait")
        self.voter("second", "n2")
        self.ctl(*self.restoring(self.create(), "again", KEY_FILE, new / "recovery.key"))
