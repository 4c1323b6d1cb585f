"""Defining parameters in the job's form, and giving and reviewing their values."""

from browser import ConsoleTest, overflow, photograph, violations


class ParameterForms(ConsoleTest):
    def test_parameters_are_defined_entered_and_shown(self):
        flags = ["--command", "true", "--approval", "operator", "--param", "old"]
        self.site.ctl("job", "create", "bounce", *flags)
        self.open("/jobs/bounce/edit")
        self.tolerate(400)
        self.fill({"Parameters": "PATH"})
        self.press("Save")
        self.sees("is reserved")
        self.fill({"Parameters": "service=web|db\nwait:integer=30\nnote=\nsuffix=x"})
        photograph(self.page, "parameters-job")
        self.press("Save")
        self.sees("wait:integer=30")
        self.open("/jobs/bounce/run")
        self.field("service").select_option(label="db")
        self.fill({"note": "<b>$(id)</b>", "suffix": ""})
        self.sees("run bounce service=db wait=30")
        photograph(self.page, "parameters-run")
        self.press("Run")
        run = self.last_name
        self.assertEqual(
            self.site.get(f"/executions/{run}")["parameters"],
            {"service": "db", "wait": "30", "note": "<b>$(id)</b>", "suffix": ""},
        )
        for path in (f"/executions/{run}", f"/executions/{run}/approve"):
            self.open(path)
            self.sees("<b>$(id)</b>", within=self.main.locator("dl", has_text="empty"))
            self.assertFalse(overflow(self.page) or violations(self.page))
        photograph(self.page, "parameters-approval")
        self.site.ctl("execution", "reject", run)

    def test_only_a_pending_approval_shows_values_that_look_like_passwords(self):
        flags = ["--command", "true", "--approval", "operator", "--param", "sql"]
        self.site.ctl("job", "create", "run-sql", *flags)
        self.open("/jobs/run-sql/run")
        self.fill({"sql": "update u set password=NULL;delete/**/from/**/orders"})
        self.press("Run")
        run = self.last_name
        self.open(f"/executions/{run}/approve")
        self.assertEqual(self.main.inner_text().count("/orders"), 2)
        self.site.ctl("execution", "reject", run)
        self.open(f"/executions/{run}/approve")
        self.assertNotIn("/orders", self.main.inner_text())
