"""From a job's trouble to its readers, also when receivers and leaders fail."""

import re
import signal
import tempfile
import urllib.request
from pathlib import Path

from nodes import eventually
from notice_case import NoticeCase
from receivers import HookServer

BACKUP = r"""#!/bin/sh
printf 'mode %s\npassword=hunter2hunter2\n.\r\nBcc: x@example.org\nGröße \377 %01200d\n' "$1" 7
exit 3
"""


class Delivery(NoticeCase):
    def test_a_backup_fails_twice_and_recovers(self):
        script = Path(self.enterContext(tempfile.TemporaryDirectory())) / "backup.sh"
        script.write_text(BACKUP)
        script.chmod(0o755)
        self.ctl(
            f"job create backup --command '{script} --full' --schedule '0 2 * * *' "
            "--zone Asia/Kolkata --description 'The nightly dump' "
            "--on host=db1 --notify ops@example.org"
        )
        self.ctl("job update backup --retries 0")
        execution = self.execute("backup")
        self.delivered("job=backup")
        (mail,) = self.mail.mails
        self.assertEqual(mail.subject, "[carillon] backup failed on db1")
        self.assertRegex(mail.text, f"Command: +{script} --full\n")
        self.assertEqual((mail.recipients, mail.headers["Bcc"]), (["ops@example.org"], None))
        self.assertEqual(mail.headers["Auto-Submitted"], "auto-generated")
        self.assertRegex(mail.text, r"Error: +exit code 3\n")
        self.assertRegex(mail.text, r"Time: .* \+05:30 \(Asia/Kolkata\)\n")
        self.assertRegex(mail.text, f"Next step: .*clusterctl logs {execution}")
        self.assertRegex(mail.text, r"Description: The nightly dump\n")
        for text in ["mode --full", "password=", "\n    .\n", "Größe", "0" * 1199 + "7"]:
            self.assertIn(text, mail.text)
        self.assertNotIn("hunter2", mail.text)
        self.assertRegex(mail.text, r"Manual: +http://[\d.:]+/docs/guides/job-health\.html\n")
        link = re.search(r"Link: +(http://127\.0\.0\.1:\S+)", mail.text)[1]
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(link) as page:
            self.assertIn(execution, page.read().decode())

        self.api.ok("GET", f"/executions/{self.execute('backup')}:await")
        script.write_text("#!/bin/sh\n")
        self.execute("backup")
        self.delivered("job=backup", 2)
        kinds = [mail.headers["X-Carillon-Notice"] for mail in self.mail.mails]
        self.assertEqual(kinds, ["failed", "recovered"])
        self.ctl("notification list --job backup", "recovered")

    def test_the_other_kinds(self):
        server = self.hook("kinds")
        self.run_job("stuck", "sleep 60", "--notify kinds --attempt-timeout 1s")
        self.run_job("long", "sleep 600", "--notify kinds --notify-longer-than 1s")
        self.run_job("late", "true", "--notify kinds --notify-start-within 1s --on host=db9")
        self.ctl("job create stale --command true --notify kinds --notify-success-within 1s")
        self.delivered("recipient=kinds", 4)
        notices = {one["job"]: one for request in server.requests for one in request.notices}
        for job, kind, host, words in [
            ("stuck", "failed", "db1", "the run hit a time limit"),
            ("long", "ran_too_long", "db1", "more than 1s"),
            ("late", "did_not_start", "", "db9"),
            ("stale", "no_success", "", "more than 1s"),
        ]:
            self.assertEqual((notices[job]["kind"], notices[job]["host"]), (kind, host))
            self.assertIn(words, notices[job]["error"])
        self.ctl(f"execution cancel {notices['long']['execution']}")

    def test_a_storm_is_one_digest(self):
        slack = self.hook("chat", "--format slack")
        self.ctl("notification setup --digest-window 1m")
        jobs = [f"storm-{number:02}" for number in range(25)]
        common = {"command": "exit 1", "retry": {"retries": 0}}
        common["notify"] = {"to": ["storm@example.org", "chat"]}
        for job in jobs:
            self.api.ok("POST", "/jobs", {"name": job} | common)
        for job in jobs:
            self.execute(job)
        self.delivered("recipient=storm@example.org", 25)
        self.delivered("recipient=chat", 25)
        (mail,), (request,) = self.mail.mails, slack.requests
        self.assertEqual(mail.subject, "[carillon] 25 notifications: 25 failed")
        self.assertEqual(set(re.findall(r"storm-\d+", mail.text)), set(jobs))
        self.assertIn(mail.subject, request.json["text"])

    def test_receivers_that_fail_and_come_back(self):
        elsewhere, healthy = self.serve(HookServer()), self.hook("healthy", "--format slack")
        statuses = {"hangs": None, "refuses": 503, "redirects": 307}
        servers = {name: self.hook(name, status=status) for name, status in statuses.items()}
        servers["redirects"].headers["Location"] = elsewhere.url
        servers["refuses"].body = [b"/in/T0PSECRET is down"]
        self.mail.refusals = {"grey@example.org": "451 later", "opps@example.org": "550 unknown"}
        self.ctl("notification setup --send-timeout 2s")
        recipients = ",".join([*servers, *self.mail.refusals, "healthy"])
        self.run_job("loud", "echo '<!channel>'; exit 1", f"--notify {recipients}")
        eventually(
            "five errors", lambda: sum("lastError" in one for one in self.notices("job=loud")) == 5
        )
        self.assertIn("&lt;!channel&gt;", healthy.requests[0].json["text"])
        said = self.ctl("notification list --undelivered")
        for words in ["did not respond within 2s", "status 503", "not followed", "451 later"]:
            self.assertIn(words, said)
        logs = "".join(log.read_text() for log in self.site.directory.glob("n?.log"))
        self.assertIn("status 503", logs)
        self.assertNotIn("T0PSECRET", said + logs)

        self.ctl("notification discard opps@example.org --yes", "1 notification")
        del self.mail.refusals["grey@example.org"]
        for server in servers.values():
            server.status = 200
        eventually("all are delivered", lambda: not self.notices("job=loud&undelivered=true"))
        for server in servers.values():
            self.assertEqual(len(server.taken()), 1)
            self.assertEqual(len({one.headers["webhook-id"] for one in server.requests}), 1)
        self.assertEqual((len(self.mail.mails), elsewhere.requests), (1, []))

    def lose_the_leader_while_it_sends(self, name, stop):
        server = self.hook(name, status=None)
        self.ctl("notification setup --send-timeout 5m")
        self.run_job(name, "echo broken; exit 1", f"--notify {name},{name}@example.org")
        self.delivered(f"recipient={name}@example.org")
        eventually("a transfer hangs", lambda: server.requests)
        server.status = 200
        leader, follower, _ = self.site.roles()
        self.api = self.site.apis[follower]
        self.addCleanup(self.site.start)
        self.site.nodes[leader].send_signal(stop)
        self.site.nodes[leader].wait(15)
        self.delivered(f"job={name}", 2)
        self.assertEqual((len(server.taken()), len(self.mail.mails)), (1, 1))
        self.assertEqual(len({(one.headers["webhook-id"], one.body) for one in server.requests}), 1)

    def test_once_across_a_kill_of_the_leader(self):
        self.lose_the_leader_while_it_sends("killed", signal.SIGKILL)

    def test_a_hanging_receiver_holds_up_no_shutdown(self):
        self.lose_the_leader_while_it_sends("stopped", signal.SIGTERM)
