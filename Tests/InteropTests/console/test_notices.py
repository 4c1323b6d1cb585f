"""The settings, channels and backlog of notifications, and incidents and silences."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from browser import PHONE, WIDE, ConsoleTest, clutter, overflow, photograph, violations
from datacenter import next_week
from nodes import eventually
from playwright.sync_api import expect


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.bodies.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response_only(204)
        self.end_headers()


class Notices(ConsoleTest):
    def test_the_life_of_a_channel(self):
        server = self.enterContext(HTTPServer(("127.0.0.1", 0), Receiver))
        server.bodies = []
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.tolerate(400)
        self.open("/notices/channels/-/new")
        channel = {"Name": "pager", "Webhook URL": f"http://127.0.0.1:{server.server_port}"}
        self.fill(channel)
        self.press("Create")
        self.sees("is not an allowed host")
        expect(self.field("Webhook URL")).to_have_attribute("aria-invalid", "true")
        self.open("/notices/-/settings")
        hosts = "Allowed webhook hosts"
        self.fill({hosts: "127.0.0.1/in"})
        self.press("Save")
        expect(self.field(hosts)).to_have_attribute("aria-invalid", "true")
        self.fill({hosts: "127.0.0.1"})
        self.press("Save")
        self.open("/notices/channels/-/new")
        self.fill(channel)
        self.press("Create", "Send test…", "Send")
        self.is_told("Test notification delivered")
        self.assertEqual(len(server.bodies), 1)
        self.open("/notices/channels/pager/delete")
        self.press("Delete")
        self.assertFalse(self.site.has("/noticeChannels/pager"))

    def test_an_admin_declares_that_there_are_no_operators_until_some_are_named(self):
        self.tolerate(400)
        self.addCleanup(self.site.ctl, "notification", "setup", "--operators", "")
        self.open("/notices/-/settings")
        self.field("This cluster has no operators").check()
        self.sees("notification setup --no-operators")
        self.press("Save")
        self.assertTrue(self.site.get("/noticeSettings")["noOperators"])
        self.open("/notices/-/settings")
        self.fill({"Operators": "boss@example.org"})
        self.press("Save")
        self.sees("cannot notify 'boss@example.org'")
        with self.site.accepting_recipients():
            self.open("/notices/-/settings")
            self.fill({"Operators": "ops"})
            self.press("Save")
        self.assertNotIn("noOperators", self.site.get("/noticeSettings"))

    def test_discarding_what_cannot_be_delivered(self):
        notify = {"to": ["opps@example.org"], "successWithin": "1s"}
        with self.site.accepting_recipients():
            self.site.post("/jobs", name="idle", handler="idle", notify=notify)
        self.open("/notices?undelivered=true")
        self.sees("No recent success", "Not delivered to opps@example.org")
        self.press("Retry…", "Retry")
        self.is_told("Retrying undelivered")
        self.press("Discard…", "Discard")
        self.is_told("1 notification discarded")

    def test_an_incident_is_acknowledged_and_its_job_silenced(self):
        with self.site.accepting_recipients():
            self.site.job("leaky", "complain.sh", notify={"to": ["plumber@example.org"]})
        self.addCleanup(self.site.post, "/notices:discard", recipient="plumber@example.org")
        self.addCleanup(self.site.ctl, "job", "delete", "leaky", "--yes")
        self.site.enqueue("leaky", "FAILED", payload="dripping")
        self.open("/incidents")
        self.press("Acknowledge…", within=self.row("leaky"))
        self.fill({"Note": "a seal is ordered"})
        self.site.enqueue("leaky", "FAILED", payload="flooding")
        self.tolerate(400)
        self.press("Acknowledge")
        self.sees("The problem has changed")
        self.assertNotIn("acknowledgeTime", self.site.get("/incidents?job=leaky")["incidents"][0])
        self.press("Acknowledge")
        self.sees("Acknowledged", "a seal is ordered", within=self.row("leaky"))
        self.press("Silence…", within=self.row("leaky"))
        self.fill({"Until": next_week()[:16], "Note": "until it arrives"})
        self.press("Silence")
        self.open("/jobs/leaky")
        self.sees("Silenced until", "until it arrives")
        self.press("End silence…", "End silence")
        self.assertFalse(self.site.get("/silences").get("silences"))


class SharedIncidents(ConsoleTest):
    def strand(self, job, total):
        """Runs a job that needs the absent host, and waits until the host's incident counts it."""
        notify = "--notify", "rack@example.org", "--notify-start-within", "1s"
        with self.site.accepting_recipients():
            self.site.ctl("job", "create", job, "--command", "true", "--on", "host=db7", *notify)
        self.site.enqueue(job)

        def counts():
            incidents = self.site.get("/incidents", host="db7").get("incidents", [])
            return [one.get("jobCount") for one in incidents if one["id"] == "hosts/db7"]

        eventually("the shared incident", lambda: counts() == [total], 60)

    def test_the_incident_of_a_host_is_acknowledged_from_a_job_and_shown_on_the_overview(self):
        self.site.add_worker("w7", "--label", "host=db7").stop()
        self.strand("dump", 1)
        self.open("/jobs/dump")
        self.press("Acknowledge…")
        self.sees("Affects dump")
        self.fill({"Note": "a power supply is ordered"})
        self.strand("vacuum", 2)
        self.tolerate(400)
        self.press("Acknowledge")
        self.sees("The problem has changed", "Affects dump, vacuum")
        self.press("Acknowledge")

        self.open("/")
        row = self.row("db7", "#alerts").first
        self.sees("Acknowledged", "a power supply is ordered", within=row)
        expect(self.control("Remove…", row)).to_be_hidden()
        self.assertEqual(violations(self.page) + clutter(self.page), [])
        remove = self.action("Remove…", row)
        for size in PHONE, WIDE:
            self.page.set_viewport_size(size)
            expect(remove).to_be_visible()
            self.assertEqual(overflow(self.page), 0)
            photograph(self.page, f"absent-host-{size['width']}")
        self.press("Silence…", within=row)
        self.fill({"Until": next_week()[:16], "Note": "until Monday"})
        self.press("Silence")
        self.sees("Silenced until", "until Monday", within=row)
