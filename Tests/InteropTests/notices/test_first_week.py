"""The first week after a move from cron: whatever stops a job is on the overview and in a mail,
although the import was given no flag about notifications."""

import getpass
import html
import json
import re
import unittest
import urllib.request

from nodes import Cluster, eventually
from receivers import MailServer

CRONTAB = """\
MAILTO=root
@every 2s {folder}/backup
@every 2s {folder}/report
"""
# Each script does what its mode file says.
SCRIPT = """\
#!/bin/sh
case $(cat "$0.mode" 2>/dev/null) in
  fail) echo 'disk full' >&2; exit 3 ;;
  hang) exec sleep 300 ;;
esac
"""


class FirstWeekTest(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(1, "--workers", 0, console=True)).start()
        self.mail = MailServer()
        self.addCleanup(lambda: self.mail.stop())
        self.folder = self.cluster.directory / "scripts"
        self.folder.mkdir()
        for name in ["backup", "report"]:
            (self.folder / name).write_text(SCRIPT)
            (self.folder / name).chmod(0o755)
        self.worker = self.cluster.add_worker("db1", "--label", "host=db1")
        self.set_up_mail()
        crontab = CRONTAB.format(folder=self.folder)
        flags = ["--format", "user", "--user", getpass.getuser(), "--on", "host=db1"]
        self.cluster.ctl("import", "crontab", "-", *flags, "--set", "week", stdin=crontab)
        self.cluster.ctl("import", "enable", "week")

    def set_up_mail(self):
        flags = ["--smtp", f"smtp://127.0.0.1:{self.mail.port}", "--from", "cron@example.org"]
        flags += ["--mail-domain", "example.org", "--digest-window", "1s"]
        self.cluster.ctl("notification", "setup", *flags)

    def set_mode(self, script, mode):
        self.mail.mails.clear()
        (self.folder / f"{script}.mode").write_text(mode)

    def wait_until_healthy(self, job):
        """On a busy machine a job can skip runs by itself, and would not be reported twice."""

        def state():
            return json.loads(self.cluster.ctl("job", "get", job, "-o", "json"))["health"]["state"]

        eventually(f"{job} is healthy", lambda: state() == "HEALTHY", 90)

    def overview(self):
        url = f"http://127.0.0.1:{self.cluster.nodes['n1'].console_port}/"
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as page:
            text = re.sub(r"<[^>]*>", " ", page.read().decode())
        return " ".join(html.unescape(text).split())

    def is_shown(self, pattern):
        eventually(f"/{pattern}/ on the overview", lambda: re.search(pattern, self.overview()), 90)

    def is_mailed(self, *texts):
        def find():
            for mail in self.mail.mails:
                if all(text in " ".join(mail.text.split()) for text in texts):
                    return mail

        mail = eventually(f"a mail with {texts}", find, 90)
        self.assertEqual(mail.recipients, ["root@example.org"])

    def test_each_way_to_stop_is_reported(self):
        self.set_mode("backup", "fail")
        self.is_shown(r"db1-backup .*failed on db1")
        self.is_mailed("db1-backup", "disk full", f"{self.folder}/backup")
        self.set_mode("backup", "")
        self.is_mailed("db1-backup", "recovered")

        self.wait_until_healthy("db1-report")
        self.set_mode("report", "hang")
        self.is_shown(r"db1-report .*scheduled runs in a row were skipped")
        self.is_mailed("db1-report", "clusterctl execution cancel")

        self.wait_until_healthy("db1-backup")
        self.mail.mails.clear()
        self.worker.kill()
        self.is_mailed("outage of host db1", "clusterctl silence create --host db1")
        self.is_shown(r"db1-report .*worker stopped responding")
        self.is_shown("db1 The host has been away")

        # A new recipient is notified of the ongoing problem while the mail server is down.
        self.mail.stop()
        self.cluster.ctl("job", "update", "db1-backup", "--notify", "ada@example.org")
        self.is_shown("ada@example.org")
        self.mail = MailServer()
        self.set_up_mail()
        eventually(
            "the mail that had to wait",
            lambda: any(mail.recipients == ["ada@example.org"] for mail in self.mail.mails),
            90,
        )
