"""A new user sets up an empty cluster in the browser alone."""

import os
import re

from browser import PHONE, WIDE, ConsoleTest, expect, overflow, photograph, violations
from nodes import BIN, Cluster, eventually
from receivers import REMOTE, MailServer, certificate


class FirstHour(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        """Each test starts its own cluster."""

    def start(self, key=True, **options):
        cluster = Cluster(1, "--workers", 2, console=True, key=key, **options)
        self.site = self.enterContext(cluster).start()
        # The page must stop refreshing before its node stops.
        self.addCleanup(self.page.close)
        self.site.url = f"http://127.0.0.1:{cluster.nodes['n1'].console_port}"

    def item(self, title):
        return self.main.locator("#checklist li", has_text=title)

    def look(self, name):
        for scheme, size in ("dark", PHONE), ("light", WIDE):
            self.page.emulate_media(color_scheme=scheme)
            self.page.set_viewport_size(size)
            photograph(self.page, f"{name}-{scheme}")
            self.assertEqual(overflow(self.page), 0)
        self.assertEqual(violations(self.page), [])

    def create_nightly(self):
        self.press("New flow…")
        self.fill({"Name": "nightly"})
        self.control("Add step").click()
        values = {
            "steps[1].name": "upload",
            "steps[1].command": "echo the disk is full >&2; exit 3",
            "steps[0].name": "dump",
            "steps[0].command": "true",
            "schedule": "@every 2s",
            "notify.to": "dba@example.org",
        }
        for name, value in values.items():
            self.main.locator(f"[name='{name}']").fill(value)
        self.press("Create")

    def test_a_scheduled_flow_mails_its_failure(self):
        self.start()
        authority, tls = certificate(self.site.directory)
        server = MailServer(password="open sesame", tls_context=tls)
        self.addCleanup(server.stop)
        self.open("/")
        expect(self.item("To do")).to_have_count(6)
        expect(self.main).not_to_contain_text("key file")
        self.look("checklist")

        self.tolerate(400)
        self.create_nightly()
        self.is_refused("no mail server is configured")
        self.open("/")
        self.press("Set up email…")
        self.unfold("Delivery")
        self.fill(
            {
                "Operators": "ops@example.org",
                "SMTP server": f"smtp://{REMOTE}:{server.port}",
                "Sender address": "carillon@example.org",
                "SMTP user": "carillon",
                "SMTP password": "open sesame",
                "Additional trusted CA certificates": authority.read_text(),
            }
        )
        self.press("Save", "Send")
        self.is_told("Test notification delivered")
        self.open("/")
        self.create_nightly()
        mails = eventually(
            "the failure's mail",
            lambda: [mail for mail in server.mails if "dba@example.org" in mail.recipients],
        )
        self.assertIn("nightly", mails[0].subject)
        self.assertIn("the disk is full", mails[0].text)
        self.assertEqual({login.password for login in server.logins}, {b"open sesame"})

        self.open("/")
        expect(self.item("Done")).to_have_count(2)
        expect(self.row("nightly", "#attention")).to_be_visible()
        self.look("first-failure")
        parts = self.main.locator("#attention, #tiles, #checklist")
        order = parts.evaluate_all("(parts) => parts.map((part) => part.id)")
        self.assertEqual(order, ["attention", "tiles", "checklist"])
        self.page.set_viewport_size(PHONE)
        self.assertLess(self.main.locator("#attention").bounding_box()["y"], PHONE["height"] / 2)

    def test_a_missing_key_file_is_reported_before_a_password_is_typed(self):
        self.start(key=False)
        advice = "no key file is configured", "clusterctl secret key new"
        self.open("/")
        self.sees("SMTP password", *advice, within=self.item("Choose where alerts go"))
        self.look("checklist-without-key")
        self.press("Set up email…")
        self.sees(*advice, within=self.main.locator(".field", has_text="SMTP password").first)
        self.open("/cluster/secrets/-/new")
        self.sees(*advice)

    def test_the_copied_commands_join_a_host_and_take_a_backup(self):
        self.start(tls=True)
        token = re.search(r"cl_\w+", self.site.ctl("access", "enable"))[0]
        self.open("/")
        self.fill({"Token": token})
        self.press("Sign in")
        program, *words = self.item("Take a backup").locator("pre").inner_text().split()
        self.site.run(BIN / program, *words, token=token)

        self.tolerate(400)
        self.press("Add host…")
        self.fill({"Name": "db 1", "Labels": "role=db"})
        self.press("Show join command")
        self.is_refused("1 to 90 letters")
        self.fill({"Name": "db1"})
        self.press("Show join command")
        self.look("join-command")
        command = self.main.locator(".command").last.inner_text()
        own = {"PATH": f"{BIN}:{os.environ['PATH']}", "HOME": str(self.site.directory)}
        self.site.spawn("db1", "sh", "-c", f"exec {command}", environment=own)
        self.open("/")
        self.page.mouse.move(0, 0)
        for title in "Add a second host", "Take a backup":
            self.sees("Done", within=self.item(title))
        self.control("Hide…").click()
        self.page.get_by_label("Hide the setup checklist").check()
        self.open("/")
        expect(self.main.locator("#checklist")).to_be_hidden()

    def test_a_stop_lists_only_the_work_that_it_affects(self):
        self.start()
        for job in "sync", "other":
            flags = "--handler", "absent", "--queue", job, "--schedule", "0 3 * * *"
            self.site.ctl("job", "create", job, *flags)
            self.site.ctl("run", job)
        waiting, runs = "1 waiting execution will not start", "7 scheduled runs in the next 7 days"
        self.site.ctl("consumer", "create", "feed", "--events", "vm.*", "--job", "sync")
        worker = self.site.ctl("worker", "list", "-o", "name").split()[0]
        plans = {
            "/events/-/publish?name=vm.created": ["triggers 1 job", "sync"],
            "/events/-/publish?name=disk.full": ["triggers 0 jobs"],
            f"/workers/{worker}/resume": ["2 waiting executions can start here"],
            "/jobs/sync/disable": [waiting, f"{runs} will be skipped"],
            "/queues/sync/pause": [waiting, f"{runs} will wait"],
            "/queues/sync/resume": ["1 waiting execution can start"],
            "/schedules/sync/default/pause": [f"{runs} will be skipped"],
            "/schedules/sync/default/resume": ["03:00"],
            "/schedules/sync/default/trigger": ["A run is already in progress", "absent"],
            "/freezes/-/new": ["2 waiting executions will not start"],
        }
        for path, texts in plans.items():
            self.open(path)
            self.sees(*texts, within=self.main.locator(".preview"))
        self.look("freeze-plan")
        self.open("/schedules/sync/default/pause")
        expect(self.field("Until")).to_have_value("")
        self.open("/notices")
        self.sees("No mail server is configured")

        hold = """echo '{"hold":{"scope":"job","seconds":600}}' >&4; exit 1"""
        self.site.ctl("job", "create", "limited", "--command", hold)
        self.site.ctl("run", "limited")
        eventually("a hold", lambda: self.site.ctl("hold", "list", "-o", "name").strip())
        self.open("/holds")
        self.press("Release…")
        self.sees("1 waiting execution can start", "limited", within=self.main.locator(".preview"))

        self.tolerate(400)
        self.open("/jobs/-/new?name=tapes&command=true&pools=absent")
        self.press("Create")
        self.is_refused("create it with the Pools page")
