"""The console of somebody who has only the runner role."""

from browser import ConsoleTest, photograph, violations
from nodes import eventually
from playwright.sync_api import expect


class Runner(ConsoleTest):
    def test_a_runner_starts_and_cancels_a_run_from_a_short_list(self):
        ctl = self.site.ctl
        definition = ["--command", "sleep 300 # unseen-command", "--param", "service=web|db"]
        ctl("job", "create", "restart", "--description", "Restarts a service.", *definition)
        ctl("job", "create", "wipe", "--command", "true")
        token = ctl("access", "grant", "helpdesk", "runner", "--name", "restart*", "-o", "name")
        ctl("access", "enable")
        eventually("access control", lambda: self.site.api.ask("GET", "/jobs").status == 401)

        self.open("/")
        self.fill({"Token": token.strip()})
        self.press("Sign in")
        expect(self.heading).to_have_text("Run a job")
        expect(self.page.get_by_label("Pages").get_by_role("link")).to_have_text(["Run a job"])
        self.sees("Restarts a service.")
        expect(self.main).not_to_contain_text("wipe")
        self.assertEqual(violations(self.page), [])

        self.press("Run…")
        expect(self.main).not_to_contain_text("Priority")
        self.main.get_by_role("combobox").select_option(label="db")
        photograph(self.page, "runner-form")
        self.press("Run")
        self.sees("Running")
        self.assertNotIn("unseen-command", self.page.content())
        photograph(self.page, "runner-execution")
        self.press("Cancel…", "Cancel execution")
        for path in "/jobs/restart", "/":
            self.open(path)
            self.sees("Your recent runs", "Cancelled")
        photograph(self.page, "runner")
