"""Defining parameters in the job's form, and giving and reviewing their values."""

from browser import ConsoleTest, expect, overflow, photograph, violations


class ParameterForms(ConsoleTest):
    def add_parameter(self, name, default="", kind="Text"):
        count = self.main.locator(".parameter").count()
        self.control("Add parameter").click()
        row = self.main.locator(".parameter").nth(count)
        row.get_by_label("Parameter name").fill(name)
        row.get_by_label("Type").select_option(label=kind)
        row.get_by_label("Default value").fill(default)

    def test_schedules_and_repeated_runs_have_the_same_fields(self):
        flags = ["--command", "true", "--param", "text", "--param", "mode=*dry|live"]
        self.site.ctl("job", "create", "announce", *flags)
        self.open("/schedules/-/new")
        self.field("Job").select_option("announce")
        self.fill({"Name": "nightly", "text": "one\ntwo"})
        self.assertEqual(violations(self.page), [])
        self.press("Create")
        path = "/schedules/announce/nightly"
        self.assertEqual(self.site.get(path)["payload"], {"text": "one\ntwo"})
        self.open(f"{path}/trigger")
        self.field("mode").select_option(label="live")
        self.press("Run now")
        self.site.wait(self.last_name, "COMPLETED")
        self.open(f"/executions/{self.last_name}/requeue")
        expect(self.field("text")).to_have_value("one\ntwo")
        self.unfold("Change the values")
        self.fill({"text": "three"})
        with self.page.expect_navigation():
            self.field("text").press("Enter")
        again = self.site.get(f"/executions/{self.last_name}")
        self.assertEqual(again["parameters"], {"text": "three", "mode": "live"})

    def test_parameters_are_defined_entered_and_shown(self):
        flags = ["--command", "true", "--approval", "operator", "--param", "old"]
        self.site.ctl("job", "create", "bounce", *flags)
        self.open("/jobs/bounce/edit")
        self.tolerate(400)
        self.fill({"Parameter name": "PATH"})
        self.press("Save")
        self.sees("is reserved")
        self.fill({"Parameter name": "service", "Choices, one per line": "web\ndb"})
        for row in ("wait", "30", "Whole number"), ("spare",), ("note",), ("suffix", "x"):
            self.add_parameter(*row)
        self.control("Remove").nth(2).click()
        expect(self.main.locator(".parameter")).to_have_count(4)
        self.sees("wait:integer=30", "--unset-param old")
        self.assertEqual(violations(self.page), [])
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
