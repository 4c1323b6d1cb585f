"""What messages say, and what happens when a receiver rejects one."""

import json
import re

from nodes import eventually
from notice_case import NoticeCase


class Content(NoticeCase):
    def states(self, query):
        return sorted((one["job"], one["state"]) for one in self.notices(query))

    def test_a_rejected_message_blocks_no_later_one(self):
        hook, to = self.hook("small"), "picky@example.org"
        self.mail.rejects, hook.max_bytes = "spam", 2000
        self.run_job(
            "crawl", "printf '%03000d\\n' 7; echo spam >&2; exit 2", f"--notify {to},small"
        )
        self.delivered("job=crawl", 2)
        self.assertTrue(all(one["shortened"] for one in self.notices("job=crawl")))
        (full,), (short,) = self.mail.rejected, self.mail.mails
        self.assertRegex(full.text, r"Error: +exit code 2: spam\n")
        self.assertRegex(short.text, r"(?s)exit code 2\n.*rejected.*clusterctl logs ")
        self.assertNotEqual(full.headers["Message-ID"], short.headers["Message-ID"])
        self.assertEqual([request.status for request in hook.requests], [413, 200])

        # The short form still has the job's name.
        self.run_job("spam", "exit 1", f"--notify {to}")
        eventually("it is set aside", lambda: self.states("job=spam") == [("spam", "REJECTED")])
        self.run_job("later", "exit 1", f"--notify {to}")
        self.delivered("job=later")
        self.assertEqual(self.states(f"recipient={to}&undelivered=true"), [("spam", "REJECTED")])
        self.assertEqual(len(self.mail.rejected), 3)
        self.ctl("notification list --undelivered", "554 5.7.1")
        self.mail.rejects = None
        self.ctl("notification retry")
        self.delivered("job=spam")

    def test_skipped_runs_are_explained_and_repeated(self):
        self.ctl(
            "job create hung --command 'sleep 600' --schedule '* * * * * *' "
            "--notify hung@example.org --notify-remind-every 1s"
        )
        self.addCleanup(self.ctl, "notification discard hung@example.org --yes")
        self.addCleanup(self.ctl, "job delete hung --yes --live cancel")
        eventually("a reminder", lambda: len(self.mail.mails) > 1, 60)
        first, second = self.mail.mails[:2]
        self.assertRegex(first.subject, r"^\[carillon\] hung missed scheduled runs[^:]*$")
        self.assertRegex(first.text, r"Command: +sleep 600\n")
        self.assertRegex(first.text, r"Detail: .*skipped because an earlier run had not finished")
        self.assertRegex(first.text, r"Next step: .*clusterctl execution cancel")
        self.assertIn("Reminder: hung missed scheduled runs", second.subject)

    def test_an_absent_host_is_one_mail_whose_command_acknowledges_it(self):
        to = "rack@example.org"
        jobs = [f"far-{number}" for number in range(4)]
        for job in jobs:
            self.ctl(
                f"job create {job} --command true --notify {to} --notify-start-within 1s --on db7"
            )
            self.addCleanup(self.ctl, f"job delete {job} --yes --live cancel")
        # Without a mail server, all of them wait together.
        self.ctl("notification setup --smtp ''")
        for job in jobs:
            self.execute(job)
        eventually("four wait", lambda: len(self.notices(f"recipient={to}")) == 4, 60)
        self.ctl(f"notification setup --smtp smtp://127.0.0.1:{self.mail.port}")
        self.delivered(f"recipient={to}", 4)
        (mail,) = self.mail.mails
        self.assertEqual(mail.subject, "[carillon] Outage of host db7 (4 jobs affected)")
        self.ctl(re.search(r"Acknowledge: clusterctl (.*)", mail.text)[1])
        (incident,) = self.api.ok("GET", "/incidents?host=db7")["incidents"]
        self.assertEqual((incident["note"], incident["jobCount"]), ("TEXT", 4))

    def test_root_gets_a_domain_and_no_secret(self):
        self.ctl("secret set dump/key", given="opensesame")
        create = (
            "job create dump --command 'PGPASSWORD=hunter2 false opensesame pin-1234' "
            r"--secret dump/key --mask 'pin-\d+' --no-mask-defaults --notify root"
        )
        self.refused(create, "--mail-domain")
        self.ctl("notification setup --mail-domain example.org")
        self.ctl(create)
        self.ctl("notification setup --mail-domain ''")
        self.execute("dump")
        eventually("it waits", lambda: self.notices("job=dump"))
        self.assertIn("--mail-domain", self.notices("job=dump")[0]["lastError"])
        self.refused("notification setup --mail-domain @example.org", "invalid email domain")
        self.ctl("notification setup --mail-domain example.org")
        self.delivered("job=dump")
        (mail,) = self.mail.mails
        self.assertEqual(mail.recipients, ["root@example.org"])
        self.assertEqual(mail.subject, "[carillon] dump failed on db1")
        self.assertIn("PGPASSWORD=*** false *** ***", mail.text)
        self.assertNotRegex(mail.text, "hunter2|opensesame|1234\\b")
        self.assertRegex(mail.text, r"User: +\S")

    def test_a_failure_says_what_changed_since_the_last_success(self):
        hook = self.hook("changes")
        self.ctl("secret set sync/key", given="opensesame")
        flags = "--secret sync/key --env API_TOKEN=hunter2 --notify sync@example.org,changes"
        self.ctl(f"job create sync --command true {flags}")
        self.ctl("run sync --wait")
        self.ctl("secret set sync/key", given="abracadabra")
        self.ctl("job update sync --command 'false abracadabra' --set-env API_TOKEN=hunter3")
        self.execute("sync")
        self.delivered("job=sync", 2)
        (mail,), (request,) = self.mail.mails, hook.requests
        self.assertRegex(mail.text, r"Last worked: .* on db1\n")
        self.assertRegex(mail.text, r"Since then: .*changed command: true → false \*\*\*\n")
        self.assertIn("environment.API_TOKEN: a hidden value changed", mail.text)
        self.assertIn("secret sync/key changed: version 1 → 2", mail.text)
        sent = json.loads(request.body)["data"]["notices"][0]["changes"]
        self.assertEqual([one["kind"] for one in sent["changes"]], ["DEFINITION"] * 2 + ["SECRET"])
        self.assertEqual([one["changes"] for one in self.notices("job=sync")], [sent, sent])
        self.assertNotRegex(mail.text + json.dumps(sent), "hunter|opensesame|abracadabra")

    def test_a_failed_flow_is_linked_and_requeued_as_a_whole(self):
        steps = "--step 'a -- true' --step 'b:a -- seq 41 42; false'"
        self.ctl(f"job create two-steps {steps} --retries 0 --notify flow@example.org")
        run = self.execute("two-steps")
        self.delivered("job=two-steps&recipient=flow@example.org")
        (mail,) = [one for one in self.mail.mails if one.recipients == ["flow@example.org"]]
        self.assertRegex(mail.text, f"Link: .*/executions/{run}\n")
        self.assertRegex(mail.text, r"41\n +42")
        self.assertIn(f"'clusterctl execution requeue {run}'", mail.text)
        (listed,) = self.notices("job=two-steps&recipient=flow@example.org")
        self.assertEqual(listed["health"]["execution"], listed["execution"])
        self.assertNotEqual(listed["execution"], run)
        self.ctl("job get two-steps", f"'clusterctl execution requeue {run}'")

    def test_the_job_of_a_step_advises_a_requeue_of_the_failed_flow(self):
        self.ctl("job create piece --command false --retries 0 --notify piece@example.org")
        self.ctl("job create whole --step piece")
        run = self.execute("whole")
        self.delivered("job=piece&recipient=piece@example.org")
        (mail,) = [one for one in self.mail.mails if one.recipients == ["piece@example.org"]]
        self.assertIn(f"'clusterctl execution requeue {run}'", mail.text)
        self.assertNotIn(f"/executions/{run}", mail.text)

    def test_only_the_step_is_repeated_in_a_flow_that_allows_the_failure(self):
        self.ctl("job create optional --step 'a -- false' --retries 0")
        self.ctl("job create tolerant --step 'optional allow-failure'")
        run = self.api.ok("POST", "/jobs/tolerant/execute", {"wait": True})["id"]
        advice = self.ctl("job get optional", "failed in step")
        self.assertEqual(re.findall(r"requeue ([^']*)'", advice), [f"{run} --from STEP"])

    def test_each_output_is_mailed_whole_or_says_what_is_left_out(self):
        flags = "--notify out@example.org --notify-on output"
        for job in [
            "chatty --command 'seq 5000'",
            "flood --command 'seq 100000'",
            "broken --command 'seq 300; exit 2'",
            "shaky --command 'seq 300; exit 2' --notify-after-failures 2",
        ]:
            self.ctl(f"job create {job} {flags}")
        # Without a mail server, all of them wait together.
        self.ctl("notification setup --smtp ''")
        runs = [self.execute("chatty"), self.execute("chatty")]
        self.execute("flood")
        self.execute("broken")
        # A repeated failure belongs to the incident, but one below the threshold has none.
        self.api.ok("GET", f"/executions/{self.execute('broken')}:await")
        self.execute("shaky")
        eventually("five wait", lambda: len(self.notices("recipient=out@example.org")) == 5, 60)
        self.ctl(f"notification setup --smtp smtp://127.0.0.1:{self.mail.port}")
        self.delivered("recipient=out@example.org", 5)

        def output(text):
            (mail,) = [one for one in self.mail.mails if text in one.text]
            return [line.strip() for line in mail.text.split("\nOutput:\n\n")[1].splitlines()]

        for run in runs:
            self.assertEqual(output(run), [str(number) for number in range(1, 5001)])
        for headline in ["broken failed on", "shaky failed and wrote output on"]:
            self.assertEqual(len(output(headline)), 300)
        lines = output("flood wrote output on db1")
        (gap,) = [line for line in lines if not line.isdigit()]
        self.assertEqual((lines[0], lines[-1]), ("1", "100000"))
        shown = sum(len(line) + 1 for line in lines if line.isdigit())
        written = sum(len(str(number)) + 1 for number in range(1, 100001))
        self.assertEqual(shown + int(re.match(r"\[(\d+) bytes omitted", gap)[1]), written)
