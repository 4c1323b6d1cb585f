"""Logs of a three-node cluster in SeaweedFS."""

import json
import signal
import unittest
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from nodes import BIN, HOST, LOCAL_CONFIG, Cluster, eventually, free_port
from seaweed import KEYS, Seaweed

LINES = [f"line-{number:0100}" for number in range(1, 801)]


def lines(text):
    return [word for word in text.split() if word.startswith("line-")]


class Bucket(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = Cluster(3, "--config", LOCAL_CONFIG, key=True, console=True)
        cls.cluster, cls.ctl = cls.enterClassContext(cluster), cluster.ctl
        cls.weed = Seaweed(cluster)
        cluster.start()
        cls.ctl("secret", "set", "s3", "--no-jobs", stdin=KEYS[0])
        cls.ctl("settings", "set", "redaction_rules=pin[0-9]+")
        command = "echo pin$((4710 + 1)); seq -f line-%0100g 800"
        cls.ctl("job", "create", "talk", "--command", command)
        # These logs exist before the bucket is set. Nothing reads them, so no node has them cached.
        cls.unread = [cls.run_job() for _ in range(7)]
        cls.weed.wait()
        cls.configure(url=f"{cls.weed.url}/prefix", secret="s3", move_after="0s")
        for execution in cls.unread:
            cls.uploaded(execution)
        # Rounds do not overlap, so this upload shows that the earlier logs have left the cluster.
        cls.uploaded(cls.run_job())

    @classmethod
    def configure(cls, **values):
        cls.ctl("settings", "set", *(f"log_bucket.{name}={text}" for name, text in values.items()))

    @classmethod
    def run_job(cls):
        execution = cls.ctl("run", "talk", "-o", "name").strip()
        eventually(
            "its end", lambda: "COMPLETED" in cls.ctl("execution", "get", execution, "-o", "json")
        )
        return execution

    @classmethod
    def uploaded(cls, execution):
        return eventually("an object", lambda: cls.weed.objects(execution))[0]

    def removed(self, execution):
        eventually("no object", lambda: not self.weed.objects(execution))

    def read_error(self, execution):
        done = self.cluster.run(BIN / "clusterctl", "execution", "logs", execution, statuses=None)
        self.assertNotEqual(done.returncode, 0)
        return done.stderr

    def page(self, path):
        url = f"http://{HOST}:{self.cluster.nodes['n2'].console_port}/{path}"
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as response:
            return response.read().decode()

    def get(self, execution):
        return json.loads(self.page(f"api/v1/executions/{execution}"))

    def status(self):
        return self.ctl("status", statuses=None)

    def test_every_reader_gets_a_moved_log(self):
        execution = self.unread.pop()
        self.assertEqual(lines(self.ctl("execution", "logs", execution, "-n", 3)), LINES[-3:])
        for text in (
            self.ctl("execution", "logs", execution),
            self.ctl("execution", "logs", execution, "--follow"),
            self.page(f"executions/{execution}/log"),
        ):
            self.assertEqual(lines(text), LINES)
        self.assertEqual(lines(self.ctl("logs", execution, "--search", "LINE-")), LINES)
        self.assertIn(LINES[-1], self.page(f"executions/{execution}"))
        self.assertIn(LINES[-1], self.page(f"api/v1/executions/{execution}?includeLogs=true"))
        stored = self.weed.send("GET", self.uploaded(execution)).stdout
        self.assertIn(LINES[0].encode(), stored)
        self.assertNotIn(b"pin4711", stored)

    def test_an_altered_or_missing_object_is_an_error(self):
        execution = self.unread.pop()
        name = self.uploaded(execution)
        self.weed.send("PUT", name, self.weed.send("GET", name).stdout.replace(b"line", b"lime"))
        self.assertIn("altered", self.read_error(execution))
        self.weed.send("DELETE", name)
        self.assertIn("NoSuchKey", self.read_error(execution))
        self.assertIn("NoSuchKey", self.page(f"executions/{execution}"))

    def test_a_missing_object_does_not_hide_the_other_steps(self):
        steps = [f"--step={name} -- seq -f line-%0100g 800" for name in "ab"]
        self.ctl("job", "create", "both", *steps)
        run = self.ctl("run", "both", "-o", "name").strip()
        eventually("its end", lambda: self.get(run)["state"] == "COMPLETED")
        parts = self.ctl("execution", "list", "--filter", f'parent = "{run}"', "-o", "name").split()
        lost, _ = map(self.uploaded, parts)
        self.uploaded(self.run_job())
        self.weed.send("DELETE", lost)
        for flags in [], ["--follow"]:
            text = self.ctl("execution", "logs", run, *flags)
            self.assertEqual(lines(text), LINES)
            self.assertIn("NoSuchKey", text)
        done = self.cluster.run(BIN / "clusterctl", "logs", run, "--search", "l")
        self.assertEqual((lines(done.stdout), done.stdout.count("\n")), (LINES, len(LINES)))
        self.assertIn("NoSuchKey", done.stderr)

    def test_searches_of_a_silent_bucket_are_limited_and_say_what_they_skipped(self):
        def search(scope):
            try:
                return self.page(f"api/v1/logs:search?text=absent&{scope}")
            except urllib.error.HTTPError as error:
                with error:
                    return f"{error.code} {error.read().decode()}"

        execution = self.unread.pop()
        self.weed.process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.weed.process.send_signal, signal.SIGCONT)
        with ThreadPoolExecutor(6) as pool:
            answers = list(pool.map(search, [f"execution={execution}"] * 6))
        self.assertEqual(sum("already running 4 log searches" in one for one in answers), 2)
        self.assertEqual(sum("cannot read the log" in one for one in answers), 4)
        page = {"nextPageToken": ""}
        while "warnings" not in page:
            page = json.loads(search(f"job=talk&pageToken={page['nextPageToken']}"))
        self.assertIn("not searched completely: cannot read the log", page["warnings"][0])

    def test_a_silent_bucket_fails_a_read_before_the_client_gives_up(self):
        self.weed.process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.weed.process.send_signal, signal.SIGCONT)
        self.assertIn("cannot read the log", self.read_error(self.unread.pop()))

    def test_work_waits_for_new_credentials_and_a_new_leader(self):
        old = self.unread.pop()
        self.ctl("secret", "set", "s3", stdin="FIRSTKEY:wrong/secret+0")
        self.ctl("execution", "delete", old, "--yes")
        eventually("the alert", lambda: "SignatureDoesNotMatch" in self.status())
        new = self.run_job()
        self.cluster.nodes[self.cluster.leader()].kill()
        self.cluster.start()
        self.assertEqual(lines(self.ctl("execution", "logs", new)), LINES)
        self.assertTrue(self.weed.objects(old))
        self.ctl("secret", "set", "s3", stdin=KEYS[1])
        self.uploaded(new)
        self.removed(old)
        eventually("no alert", lambda: "log bucket" not in self.status())
        for node in self.cluster.nodes.values():
            self.assertNotIn("/secret+", node.log.read_text())

    def test_former_bucket_works_while_the_new_one_is_down(self):
        old = self.unread.pop()
        self.addCleanup(self.configure, url=f"{self.weed.url}/prefix")
        self.configure(url=f"http://{HOST}:{free_port()}/logs")
        eventually("the alert", lambda: "Connection refused" in self.status())
        self.assertIn("Connection refused", self.page(""))
        for execution in old, self.run_job():
            self.assertEqual(lines(self.ctl("execution", "logs", execution)), LINES)
        self.ctl("execution", "delete", old, "--yes")
        self.removed(old)

    def test_invalid_settings_are_rejected(self):
        for name, text in (
            ("url", self.weed.url.replace("http", "s3")),
            ("url", self.weed.url.replace("//", "//key:secret@")),
            ("url", self.weed.url + "?a=b"),
            ("url", self.weed.url + "/a+b"),
            ("region", "a:b"),
        ):
            with self.assertRaisesRegex(AssertionError, "invalid URL|such as eu-west-1"):
                self.configure(**{name: text})

    def test_restored_copy_reads_the_objects_and_does_not_delete_them(self):
        execution, backup = self.unread.pop(), self.cluster.directory / "backup"
        self.ctl("snapshot", "save", backup)
        key = self.cluster.directory / "keys/secret.key"
        copy = self.enterContext(Cluster(1, "--config", LOCAL_CONFIG, "--key-file", key))
        node = copy.nodes["n1"]
        place = "--data", node.data, "--name", node.name, "--address", node.address
        copy.ctl("snapshot", "restore", backup, "--run", *place)
        copy.start()
        self.assertEqual(lines(copy.ctl("execution", "logs", execution)), LINES)
        copy.ctl("execution", "delete", execution, "--yes")
        own = copy.ctl("run", "talk", "-o", "name").strip()
        self.uploaded(own)
        copy.ctl("execution", "delete", own, "--yes")
        self.removed(own)
        self.assertEqual(lines(self.ctl("execution", "logs", execution)), LINES)
