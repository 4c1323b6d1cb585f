"""The settings, channels and backlog of notices."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from browser import ConsoleTest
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
        self.fill({"Name": "pager", "Webhook URL": f"http://127.0.0.1:{server.server_port}"})
        self.press("Create", "Send test…", "Send")
        self.is_refused("is not an allowed host")
        self.open("/notices/-/settings")
        hosts = "Allowed webhook hosts"
        self.fill({hosts: "127.0.0.1/in"})
        self.press("Save")
        expect(self.field(hosts)).to_have_attribute("aria-invalid", "true")
        self.fill({hosts: "127.0.0.1"})
        self.press("Save", "Channels", "pager", "Send test…", "Send")
        self.is_told("Test notification delivered")
        self.assertEqual(len(server.bodies), 1)
        self.open("/notices/channels/pager/delete")
        self.press("Delete")
        self.assertFalse(self.site.has("/noticeChannels/pager"))

    def test_discarding_what_cannot_be_delivered(self):
        notify = {"to": ["opps@example.org"], "successWithin": "1s"}
        self.site.post("/jobs", name="idle", handler="idle", notify=notify)
        self.open("/notices?undelivered=true")
        self.sees("No recent success", "Not delivered to opps@example.org")
        self.press("Retry…", "Retry")
        self.is_told("Retrying undelivered")
        self.press("Discard…", "Discard")
        self.is_told("1 notification discarded")
