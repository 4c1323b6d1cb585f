"""The graph of a flow and the grid of its hosts."""

from browser import PHONE, WIDE, ConsoleTest, expect, overflow, photograph, violations


class Flows(ConsoleTest):
    def join(self, host):
        """A worker that is only a session."""
        hello = {"name": host, "labels": {"host": host}, "queues": ["fleet"], "capacity": 1}
        return self.site.post("/sessions", **hello, handlers=[{"name": "patch"}])["welcome"][
            "session"
        ]

    def end(self, session, how, **more):
        [lease] = self.site.post(f"/sessions/{session}:lease", count=1, wait="10s")["leases"]
        report = {"execution": lease["execution"], "token": lease["token"], **more}
        self.site.post(f"/sessions/{session}:{how}", lastGrant=lease["grant"], **{how: report})

    def look(self, name):
        self.assertEqual(violations(self.page), [])
        photograph(self.page, name)
        self.page.set_viewport_size(PHONE)
        self.assertEqual(overflow(self.page), 0)
        photograph(self.page, name + "-phone")
        self.page.set_viewport_size(WIDE)

    def test_a_flow_from_its_form_to_the_hosts_where_it_failed(self):
        self.site.ctl("settings", "set", "session_ttl=5m")
        sessions = [self.join(f"hv{number}") for number in range(1, 5)]
        self.site.post(f"/sessions/{sessions[3]}:close")
        flags = "--handler patch --queue fleet --retries 0 --target 2 --wave 2 --wait-for-host 1s"
        self.site.ctl("job", "create", "patch", *flags.split())
        self.open("/jobs/patch/edit")
        self.field("How many hosts").evaluate("(field) => field.closest('details').open = true")
        self.fill({"How many hosts": "all"})
        self.press("Save")
        self.sees("all matching hosts", "in waves of 2")

        self.open("/jobs/-/new")
        self.unfold("Steps and children")
        self.fill({"Name": "rollout", "Steps": "a=patch:b\nb=patch:a"})
        self.tolerate(400, 422)
        self.press("Create")
        self.sees("dependency cycle")
        steps = (
            'keys=rotate-keys {"password":"s3cr3t7"}\nbackup-database\npatch:keys,backup-database'
        )
        self.fill({"Steps": steps + "\ncheck=rotate-keys:patch,keys"})
        self.press("Create")
        self.assertNotIn("s3cr3t7", self.page.content())
        self.look("job-steps")

        self.press("Run…", "Run")
        self.page.mouse.move(0, 0)
        self.end(sessions[0], "complete")
        self.end(sessions[1], "fail", error="no space on <b>/boot")
        self.sees("hv4", within=self.row("No worker on this host"))
        self.sees("hv2", within=self.row("no space on <b>/boot"))
        expect(self.main.locator(".step.running")).to_contain_text("patch")
        self.look("flow")
        self.end(sessions[2], "complete")
        expect(self.main.locator(".step.failed")).to_contain_text("patch")
        self.page.set_viewport_size(PHONE)
        self.page.reload()
        failed = self.main.locator(".step.failed")
        self.main.locator(".flow").evaluate("(graph) => graph.scrollIntoView()")
        expect(failed).to_be_in_viewport(ratio=1)
        self.page.set_viewport_size(WIDE)

        self.press("hv2", within=self.main.locator(".hosts"))
        self.sees("host hv2 of")
        self.press("View parent")
        self.look("hosts")
        self.press("View parent", "Run failed parts again…")
        self.sees("2 of 4 will run again: patch, check")
        self.press("Run again")
        self.sees("hv1", "hv3", within=self.main.locator(".hosts p", has_text="Reused"))
