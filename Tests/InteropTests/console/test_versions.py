"""The versions of a job, and what a failed execution's page says about them."""

from browser import ConsoleTest


class Versions(ConsoleTest):
    def test_a_failure_leads_to_the_edit_and_to_a_rollback(self):
        site = self.site
        site.ctl("job", "create", "dump", "--command", "true", "--env", "API_TOKEN=hunter2")
        site.enqueue("dump", "COMPLETED")
        broken = "PGPASSWORD=hunter4 false '<b>x</b>'"
        site.ctl("job", "update", "dump", "--command", broken, "--env", "API_TOKEN=hunter3")
        failed = site.enqueue("dump", "FAILED")
        shown = "true → PGPASSWORD=*** false '<b>x</b>'"
        self.assertIn(f"command: {shown}", site.ctl("job", "history", "dump"))
        self.assertIn(f"changed command: {shown}", site.ctl("execution", "get", failed))

        self.open(f"/executions/{failed}")
        self.sees("Changes since the last success", shown)
        self.assertNotIn("hunter", self.page.content())
        self.press("All versions")
        self.sees(shown, "a hidden value changed")
        self.assertNotIn("hunter", self.page.content())
        self.press("Roll back…")
        self.sees("→ true")
        self.assertNotIn("hunter", self.page.content())
        self.press("Roll back")
        self.sees("Rolled back to 1")
        self.assertEqual(site.get("/jobs/dump")["command"], "true")
        self.assertEqual(site.get(f"/executions/{failed}")["command"], broken)

        self.assertIn("would be", site.ctl("job", "rollback", "dump", "--to", "2", "--dry-run"))
        self.assertIn("now at version 4", site.ctl("job", "rollback", "dump", "--to", "2"))
