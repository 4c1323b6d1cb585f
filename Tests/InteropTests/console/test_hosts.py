"""SSH hosts: their form, and the pages of the runs that leave them out."""

from api_names import api_names_on
from browser import ConsoleTest, expect, overflow, photograph, violations
from nodes import HOST

# No worker matches, so nothing connects to the hosts.
NOBODY = "host = nobody"


class Hosts(ConsoleTest):
    def test_the_form_of_a_host_saves_its_allowed_users(self):
        def users():
            return self.site.get("/hosts/db1")["connection"].get("users")

        self.open("/hosts/-/add")
        self.addCleanup(self.site.ctl, "host", "remove", "db1")
        self.fill({"Name": "db1", "Options": f"host={HOST}", "Workers that may connect": NOBODY})
        self.fill({"Allowed users": "postgres, -oX"})
        self.tolerate(400)
        self.press("Save and test")
        self.is_refused("Allowed users", "-oX")
        self.fill({"Allowed users": "postgres, app"})
        self.press("Save and test")
        self.sees("postgres, app")
        self.assertEqual(users(), ["postgres", "app"])
        self.press("Edit…")
        expect(self.field("Allowed users")).to_have_value("postgres, app")
        self.fill({"Allowed users": ""})
        self.press("Save and test")
        self.assertIsNone(users())

    def test_a_run_and_its_preview_name_the_omitted_hosts(self):
        flags = "--with", f"host={HOST}", "--workers", NOBODY, "--no-wait"
        self.site.ctl("host", "add", "web1", *flags)
        self.addCleanup(self.site.ctl, "host", "remove", "web1")
        self.site.post(
            "/jobs", name="uptime", command="true", target={"mode": "ALL"}, sshHosts=False
        )
        omission = "host 'web1' is left out: reached over SSH"
        self.open("/jobs/uptime/run")
        self.sees(omission)
        self.press("Run")
        self.site.wait(self.last_name, "COMPLETED")
        self.page.reload()
        self.sees(omission, "Completed")
        photograph(self.page, "omitted-hosts")
        self.assertFalse(overflow(self.page) or violations(self.page) or api_names_on(self.page))
