"""The console and the REST API behind nginx, under a path."""

import contextlib
import re
import subprocess
import threading
import unittest
from http.server import HTTPServer

from browser import ConsoleTest
from datacenter import module
from nginx import BASE, NAME, NODE_PORT, Proxied
from nodes import BIN, eventually
from playwright.sync_api import expect
from rest_api import API
from test_notices import Receiver
from walk import CONSOLE, Walk


class Paths(unittest.TestCase):
    def test_no_markup_has_an_address_that_is_no_link(self):
        literal = r'(?:href|src|action)="/.*|url\("?/.*'
        files = [*CONSOLE.rglob("*.swift"), *CONSOLE.rglob("*.css")]
        self.assertEqual(
            [(f.name, m) for f in files for m in re.findall(literal, f.read_text())], []
        )

    def test_a_wrong_path_is_refused(self):
        command = [BIN / "clusterd", "check", "--settings-only", "--data", "unused", "--console"]
        done = subprocess.run([*command, "--console-path", "a b"], capture_output=True, text=True)
        self.assertEqual(done.returncode, 78)
        self.assertIn("invalid path 'a b': use a path such as /carillon", done.stderr)


class Proxy(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        cls.site = site = Proxied(cls.enterClassContext(contextlib.ExitStack()))
        cls.token = re.search(r"cl_\w+", site.ctl("access", "enable"))[0]
        site.api.headers["Authorization"] = f"Bearer {cls.token}"
        site.api.add_module("demo")
        site.post("/jobs", name="broken", command="echo no tape; exit 1", schedule="@yearly")
        site.enqueue("broken", "FAILED")

    def profile(self, **options):
        return super().profile(ignore_https_errors=True, **options)

    def sign_in(self, path):
        self.open(path)
        self.fill({"Token": self.token})
        self.press("Sign in")
        expect(self.page).to_have_url(self.site.url + path)

    def walk(self, *port):
        connection = self.enterContext(contextlib.closing(self.site.connect(*port)))
        return Walk(connection, f"__Secure-carillon={self.token}", BASE)

    def test_every_link_stays_under_the_path(self):
        pages = list(self.walk().pages("/"))
        self.assertGreater(len(pages), 40)
        self.assertEqual([(p.status, p.address) for p in pages if p.status >= 400], [])
        links = {link for page in pages for link in page.links}
        self.assertEqual({link for link in links if not link.startswith(BASE + "/")}, set())

    def test_signing_in_a_form_a_key_and_signing_out(self):
        self.sign_in("/jobs?filter=talk")
        cookies = {cookie["name"]: cookie["path"] for cookie in self.page.context.cookies()}
        self.assertEqual((cookies["__Secure-carillon"], set(cookies.values())), (BASE, {BASE}))
        with self.page.expect_response(lambda r: "carillon-refresh" in r.request.headers) as fresh:
            self.open("/jobs/demo-talk/disable")
        self.assertEqual(fresh.value.status, 200)
        self.press("Disable")
        self.is_told("Disabled demo-talk.")
        self.press("Enable…", "Enable")
        expect(self.page).to_have_url(self.site.url + "/jobs/demo-talk")
        self.page.keyboard.type("gq")
        expect(self.page).to_have_url(self.site.url + "/queues")
        self.press("Sign out", within=self.page.get_by_role("banner"))
        expect(self.page).to_have_url(self.site.url + "/sign-in")
        self.assertNotIn("__Secure-carillon", [c["name"] for c in self.page.context.cookies()])

    def test_an_ended_session_comes_back_to_its_page(self):
        self.tolerate(401)
        self.sign_in("/queues")
        self.page.context.clear_cookies()
        self.press("Sign in again", within=self.page)
        self.fill({"Token": self.token})
        self.press("Sign in")
        expect(self.page).to_have_url(self.site.url + "/queues")

    def test_a_line_of_a_log_is_not_held_back(self):
        gate = self.site.directory / "gate"
        script = f"until [ -e {gate} ]; do sleep 0.1; done; echo gate is open; sleep 60"
        self.site.post("/jobs", name="gated", command=script)
        execution = self.site.enqueue("gated", "RUNNING")
        self.addCleanup(self.site.post, f"/executions/{execution}:cancel")
        self.sign_in(f"/executions/{execution}")
        gate.touch()
        self.sees("gate is open", within=self.page.locator("#lines"))

    def test_an_upload(self):
        self.sign_in("/modules/-/apply")
        archive = module("cooling", "1.0.0", [{"name": "fans", "handler": "done.sh"}])[1]
        file = {"name": "cooling.tar", "mimeType": "application/x-tar", "buffer": archive}
        self.field("Archive").set_input_files(file)
        self.sees("Dry run of cooling 1.0.0")

    def test_rest(self):
        api = self.site.api
        self.assertIn(f"<{BASE}/api/v1/jobs?", api.ask("GET", "/jobs?pageSize=1").headers["Link"])
        self.assertEqual(api.ok("GET", "/openapi.json")["servers"], [{"url": BASE}])
        events = self.enterContext(contextlib.closing(api.events("/events:subscribe")))
        self.site.post("/events", name="door.opened")
        self.assertTrue(any("door.opened" in str(event) for event in events))
        for header, value in ("Host", "other.example"), ("Origin", f"https://{NAME}:1"):
            answer = api.ask("POST", "/events", {"name": "door.closed"}, {header: value})
            self.assertEqual((answer.status, answer.message.split(":")[0]), (403, header))

    def test_the_node_without_the_proxy(self):
        API(NODE_PORT, self.site.tls, self.site.api.headers).ok("GET", "/jobs/broken")
        outside = self.walk(NODE_PORT).fetch("/jobs")
        self.assertEqual(outside.status, 404)
        self.assertIn(f"console is at {BASE}/", outside.text)
        address = self.site.ctl("console", "/queues", "--print", token=self.token).strip()
        self.page.goto(address, wait_until="commit")
        expect(self.page).to_have_url(f"https://127.0.0.1:{NODE_PORT}{BASE}/queues")

    def test_the_link_in_a_notice(self):
        server = self.enterContext(HTTPServer(("127.0.0.1", 0), Receiver))
        server.bodies = []
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        site = self.site
        site.api.ok(
            "PUT", "/noticeSettings?updateMask=allowedHosts", {"allowedHosts": ["127.0.0.1"]}
        )
        site.ctl("notification", "setup", "--console-url", site.url, token=self.token)
        site.post("/noticeChannels", name="pager", url=f"http://127.0.0.1:{server.server_port}")
        site.post("/jobs", name="watched", command="exit 1", notify={"to": ["pager"]})
        execution = site.enqueue("watched")
        body = eventually("the notice", lambda: server.bodies)[0].decode()
        self.assertIn(f"{site.url}/executions/{execution}", body)
