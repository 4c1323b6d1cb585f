"""Approval and duplicates: the job's form, the overview, and the forms that decide."""

from browser import ConsoleTest, overflow, photograph, violations


class Approval(ConsoleTest):
    def test_an_approval_is_for_the_payload_that_the_form_has_shown(self):
        self.site.ctl("job", "create", "wipe", "--handler", "h", "--on-duplicate", "after")
        self.open("/jobs/wipe/edit")
        self.main.locator("details").evaluate_all("all => all.forEach(one => one.open = true)")
        self.field("Approval by").select_option("OPERATOR")
        photograph(self.page, "approval-job")
        self.press("Save")
        first = self.site.enqueue("wipe", payload={"disk": "scratch"})
        self.open("/")
        photograph(self.page, "approval-overview")
        self.assertFalse(overflow(self.page) or violations(self.page))
        self.press("Approve…")
        self.sees("scratch")
        self.site.enqueue("wipe", payload={"disk": "database"})
        self.tolerate(400, 409, 412)
        self.press("Approve")
        self.sees("revision 1")
        self.sees("database")
        photograph(self.page, "approval-replaced")
        self.fill({"Note": "<b>checked</b>"})
        self.press("Approve")
        self.open(f"/executions/{first}")
        self.sees("<b>checked</b>")

        second = self.site.enqueue("wipe")
        self.open(f"/executions/{second}")
        photograph(self.page, "approval-execution")
        self.press("Reject…", "Reject")
        self.site.wait(second, "CANCELLED")
