"""What an acknowledgement covers, the weekly summary, and advice that works."""

from nodes import eventually
from notice_case import NoticeCase


class Trust(NoticeCase):
    def mails(self, text, count=1):
        def found():
            mails = [mail for mail in self.mail.mails if text in mail.subject]
            return len(mails) >= count and mails

        return eventually(f"{count} mails about {text}", found, 60)

    def test_new_output_ends_an_acknowledgement_and_is_summarized(self):
        # The new line is too far from the end to be in the excerpt of the log.
        command = "date; echo {}; seq 100; exit 2"
        self.run_job("raid", command.format("no spare"), "--notify raid@example.org")
        self.mails("raid failed")
        self.ctl("incident acknowledge job/raid --note ordered")
        self.ctl("run raid --wait", status=1)
        self.ctl(
            "job update raid --description x --command 'date; echo array BROKEN; seq 100; exit 2'"
        )
        self.ctl("run raid --wait", status=1)
        first, second = self.mails("raid failed", 2)
        self.assertRegex(second.text, r"New output: +array BROKEN\n[A-Z]")
        self.assertIn("worse than when it was acknowledged", second.text)
        self.assertEqual(first.headers["References"], second.headers["References"])
        self.assertTrue(first.headers["References"])

        self.ctl("incident acknowledge job/raid --note replacing")
        self.addCleanup(self.ctl, "notification setup --no-operators --no-weekly-summary")
        self.ctl("notification setup --operators boss@example.org --weekly-summary", "weekly")
        (summary,) = self.mails("Weekly summary")
        self.assertEqual(summary.recipients, ["boss@example.org"])
        self.assertEqual(summary.headers["X-Carillon-Notice"], "summary")
        self.assertIn("raid: 3 of 3", summary.text)
        self.assertRegex(summary.text, r"- job/raid, since .*replacing")
        self.ctl("job delete raid --yes")

    def test_a_reminder_does_not_advise_requeueing_a_deleted_run(self):
        run = self.run_job("gone", "false", "--notify gone@example.org --notify-remind-every 3s")
        self.addCleanup(self.ctl, "job delete gone --yes")
        self.assertIn(f"execution requeue {run}", self.mails("gone failed")[0].text)
        self.api.ok("DELETE", f"/executions/{run}")
        eventually("other advice", lambda: "no longer stored" in self.mail.mails[-1].text, 60)
        self.assertNotIn("requeue", self.mail.mails[-1].text)

    def test_a_run_that_cron_missed_is_named_with_its_time_and_host(self):
        flags = "--notify cron@example.org --notify-start-within 1s --schedule '*/5 * * * * *'"
        self.ctl(f"job create left --watched --command true --on db2 {flags}")
        self.addCleanup(self.ctl, "job delete left --yes")
        text = self.mails("left did not start")[0].text
        self.assertRegex(text, r'scheduled for 20[-0-9]+ [:0-9]+ UTC \(host = "db2"\)')
