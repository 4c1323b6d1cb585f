"""The two editors of a job: the form and the YAML text."""

import json
import random
import re
import time

import random_jobs
from api_names import api_names_on
from browser import PHONE, WIDE, ConsoleTest, overflow, photograph, violations
from nodes import eventually
from playwright.sync_api import expect
from scriptless import Form

FLOW = """\
name: {name}
schedules:
  - {{name: nightly, cron: "30 2 1 1 *", zone: Europe/Berlin}}
steps:
  - {{name: fetch, command: "curl -o in.csv https://ann:s3cr3t@example.org/in.csv"}}
  - {{name: check, needs: [fetch], command: validate in.csv}}
  - {{name: load, needs: [check], command: load in.csv, environment: {{DB_PASSWORD: s3cr3t2}}}}
  - {{name: publish, needs: [load], command: publish --all}}
"""
# Each text has a mistake on the given line. The node finds those in the second half.
MISTAKES = [
    ("name: bad\ncommand: x\n\tqueue: a\n", 3),
    ("name: bad\ncommand: x\n\n# a comment\nretrys: 3\n", 5),
    ("name: bad\ncommand: x\ntimeouts:\n  attempt: soon\n", 4),
    ("edition: 1999\nname: bad\ncommand: x\n", 1),
    ('{"name": "bad",\n "command": "x",\n "priority": "high"}', 3),
    ("name: bad\ncommand: x\ninheritValues: false\n", 3),
    ("name: bad\ncommand: x\npriority: 12\n", 3),
    ("name: bad\ncommand: x\non: 'role = ('\n", 3),
    ("name: bad\ncommand: x\nschedule: 61 * * * *\n", 3),
    (
        "name: bad\ncommand: x\nschedules:\n- cron: '@daily'\n- name: b\n  cron: '@daily'\n  zone: X/Y\n",
        7,
    ),
    ("name: bad\nsteps:\n- name: a\n  command: x\n- name: b\n  command: x\n  needs: [c]\n", 7),
]


class EditorTest(ConsoleTest):
    cookie = ""

    def form(self, path):
        return Form(self.site.api.port, path, cookie=self.cookie)

    def apply(self, text, *flags):
        text = text if isinstance(text, str) else json.dumps(text)
        return self.site.ctl("job", "apply", "-f", "-", *flags, stdin=text)

    def schedules(self, job):
        return {s["name"]: s for s in self.site.get("/schedules", job=job).get("schedules", [])}

    def saves(self, answer, notice="Saved."):
        self.assertEqual(answer.status, 303, answer.text)
        self.assertIn(notice, answer.notice)

    def rejects(self, answer, text, line=None):
        self.assertIn(answer.status, (400, 403, 409), answer.notice)
        self.assertIn(text, answer.text)
        self.assertEqual(answer.wrong_line, line, answer.text)


class Editors(EditorTest):
    def look(self, name):
        self.assertEqual(api_names_on(self.page), [])
        for variant, scheme, size in (
            ("phone", "light", PHONE),
            ("dark", "dark", WIDE),
            ("light", "light", WIDE),
        ):
            self.page.emulate_media(color_scheme=scheme)
            self.page.set_viewport_size(size)
            photograph(self.page, f"{name}-{variant}")
            self.assertEqual((violations(self.page), overflow(self.page)), ([], 0))

    def test_opening_either_editor_and_saving_changes_nothing(self):
        self.enterContext(self.site.accepting_recipients())
        jobs = [random_jobs.job(random.Random(seed), f"seed-{seed}") for seed in range(40)]
        names = [job["name"] for job in jobs]
        self.apply(jobs)

        def state():
            versions = {name: self.site.get(f"/jobs/{name}")["version"] for name in names}
            return versions, self.site.ctl("job", "export", *names)

        before = state()
        for name in names:
            with self.subTest(name):
                form, text = self.form(f"/jobs/{name}/edit"), self.form(f"/jobs/{name}/yaml")
                heavy = "fairnessWeight: 7 # heavy\n" + text.fields["yaml"]
                preview = text.submit(yaml=heavy, _preview="1")
                self.assertEqual(
                    re.findall(r"<(?:ins|del)>(.*)", preview.html), ["+ fairnessWeight: 7"]
                )
                self.assertNotIn(random_jobs.PASSWORD, form.html + text.html + preview.html)
                self.assertEqual(form.submit(_preview="switch").location, f"/jobs/{name}/yaml")
                self.saves(form.submit(), "No changes")
                self.saves(text.submit(), "No changes")
                # A real change sends the whole job to the node, with its passwords restored.
                self.saves(text.submit(yaml=heavy))
                self.saves(self.form(f"/jobs/{name}/yaml").replace("fairnessWeight: 7\n", ""))
        self.assertEqual(state(), ({n: str(int(v) + 2) for n, v in before[0].items()}, before[1]))

    def test_a_text_means_the_same_as_in_job_apply(self):
        self.enterContext(self.site.accepting_recipients())
        texts = [
            FLOW.format(name="NAME"),
            "name: NAME\ncommand: x\ntarget: {wave: 2}\ntimeout: 90s\n",
        ]
        texts += [json.dumps(random_jobs.job(random.Random(s), "NAME")) for s in range(100, 106)]
        for number, text in enumerate(texts):
            self.apply(text.replace("NAME", f"file-{number}"))
            new = self.form("/jobs/-/new/yaml")
            self.saves(new.submit(yaml=text.replace("NAME", f"typed-{number}")), "Created.")
            file, typed = (
                self.site.ctl("job", "export", f"{k}-{number}") for k in ("file", "typed")
            )
            self.assertEqual(typed.replace("typed-", "file-", 1), file)
        for query, output in ("", "json"), ("?format=yaml", "yaml"):
            exported = self.site.ctl("job", "export", "file-1", "-o", output)
            self.assertEqual(self.form(f"/jobs/file-1/export{query}").html, exported)
            hidden = self.form(f"/jobs/file-0/export{query}").html
            self.assertNotIn("s3cr3t", hidden)
            self.assertRaisesRegex(
                AssertionError, "passwordsAreHidden: unknown", self.apply, hidden
            )
        for text, line in MISTAKES:
            with self.subTest(text):
                with self.assertRaises(AssertionError) as refusal:
                    self.apply(text)
                said = re.search(
                    r"error: standard input, line (\d+)[^:]*: (.*)", str(refusal.exception)
                )
                self.assertEqual(int(said[1]), line)
                self.rejects(new.submit(yaml=text), f"Line {line}: {said[2].split('  (')[0]}", line)
        self.assertFalse(self.site.has("/jobs/bad"))

    def test_hidden_passwords_survive_and_reach_no_page(self):
        self.apply(FLOW.format(name="private"))
        text = self.form("/jobs/private/yaml")
        preview = text.replace("load in.csv", "load --fast", _preview="1")
        self.assertRegex(preview.text, r"- +command: load in.csv\n\+ +command: load --fast")
        moved = text.replace("publish --all", "publish ***")
        line = text.fields["yaml"].partition("publish --all")[0].count("\n") + 1
        self.rejects(moved, "enter the actual value", line)
        self.assertIn("enter the actual value", text.replace("example.org", "other.test").text)
        self.assertNotIn("s3cr3t", text.html + preview.html + moved.html)
        self.saves(text.replace("load", "store"))
        steps = self.site.get("/jobs/private")["steps"]
        self.assertIn("ann:s3cr3t@", steps[0]["command"])
        self.assertEqual(
            (steps[2]["name"], steps[2]["environment"]), ("store", {"DB_PASSWORD": "s3cr3t2"})
        )

        listed = [{"cron": "@yearly", "payload": {"pin": "s3cr3t3"}}]
        schema = random_jobs.SCHEMA
        self.apply({"name": "pin", "command": "x", "payloadSchema": schema, "schedules": listed})
        text = self.form("/jobs/pin/yaml")
        for rule in "maxLength: 2", "pattern: a+", "enum: [a]":
            answer = text.replace("writeOnly: true", rule, _preview="1")
            self.assertNotIn("s3cr3t", answer.html)
            self.assertTrue(answer.wrong_line, answer.text)

    def test_the_text_edits_only_its_own_job_and_version(self):
        self.apply("name: mine\ncommand: one\n")
        text = self.form("/jobs/mine/yaml")
        self.rejects(text.replace("mine", "report"), "the name must stay mine", 1)
        self.rejects(text.replace("one\n", "one\n---\nname: two\ncommand: x\n"), "one job", 4)
        self.rejects(text.submit(yaml=" \n"), "defines no job")
        self.rejects(self.form("/jobs/-/new/yaml").replace("my-job", "mine"), "already exists", 1)
        self.site.ctl("job", "update", "mine", "--description", "theirs")
        self.saves(text.submit(), "No changes")
        stale = text.replace("one", "two")
        self.rejects(stale, "Another user changed this")
        self.assertIn("- description: theirs", stale.text)
        self.assertEqual(self.site.get("/jobs/mine")["command"], "one")
        self.saves(stale.submit())
        self.saves(stale.submit(), "No changes")
        job = self.site.get("/jobs/mine")
        self.assertEqual(job["command"], "two")

    def test_a_save_keeps_the_switches_that_a_job_states(self) -> None:
        stated = {"mayMove": True, "stopOnError": False, "sshHosts": True}
        step = {"name": "a", "command": "one", "repeatOnChange": False}
        self.apply({"name": "stated", "steps": [step]} | stated)
        self.saves(self.form("/jobs/stated/edit").submit(**{"steps[0].command": "two"}))
        self.saves(self.form("/jobs/stated/yaml").replace("two", "three"))
        job = self.site.get("/jobs/stated")
        self.assertEqual({key: job.get(key) for key in stated}, stated)
        self.assertEqual(job["steps"], [step | {"command": "three"}])
        self.saves(self.form("/jobs/stated/edit").submit(stop_on_error=""))
        self.assertNotIn("stopOnError", self.site.get("/jobs/stated"))

    def test_a_cleanup_step_must_say_what_it_undoes(self) -> None:
        steps = [{"name": "a", "command": "true"}, {"name": "b", "command": "true", "needs": ["a"]}]
        self.apply({"name": "tidied", "steps": steps})
        refused = self.form("/jobs/tidied/edit").submit(**{"steps[1].when": "ALWAYS"})
        self.assertEqual(refused.status, 400, refused.text)
        self.saves(refused.submit(**{"steps[1].undoes": "a"}))
        self.assertEqual(self.site.get("/jobs/tidied")["steps"][1]["undoes"], ["a"])

    def test_a_save_keeps_stops_owners_and_modules(self):
        listed = [{"name": name, "cron": "0 3 1 1 *"} for name in ("gone", "kept")]
        file = {"name": "owned", "command": "one", "schedules": listed}
        self.apply(file, "--owner", "billing")
        self.site.ctl("schedule", "pause", "owned/kept")
        self.site.ctl("job", "disable", "owned")
        kept, text = self.schedules("owned")["kept"], self.form("/jobs/owned/yaml")
        self.assertIn("overwrites changes that you make here", text.text)
        self.assertIn(
            "owned/gone will be deleted", text.replace("gone", "added", _preview="1").text
        )
        self.saves(text.replace("gone", "added"))
        self.saves(self.form("/jobs/owned/yaml").replace("enabled: false\n", ""), "stays disabled")
        after = self.schedules("owned")
        self.assertEqual(sorted(after), ["added", "kept"])
        self.assertEqual((after["kept"]["id"], after["kept"]["pause"]), (kept["id"], kept["pause"]))
        self.apply(file, "--owner", "billing", "--yes")
        job = self.site.get("/jobs/owned")
        self.assertEqual((job["enabled"], job["owner"]), (False, "billing"))

        for name in "create-vm", "register-dns":
            text, before = self.form(f"/jobs/{name}/yaml"), self.site.get(f"/jobs/{name}")
            self.assertIn("until a deployment of datacenter", text.text)
            self.saves(text.submit(yaml=text.fields["yaml"] + "priority: 2\n"))
            job = self.site.get(f"/jobs/{name}")
            changed = {key for key in job | before if job.get(key) != before.get(key)}
            self.assertEqual(changed - {"version", "updateTime", "updatedAt"}, {"priority"})

    def test_huge_texts_are_rejected_quickly(self):
        bomb = "x-0: &a0 [x]\n" + "".join(
            f"x-{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 10)}]\n" for n in range(1, 12)
        )
        start, new = "name: huge\ncommand: x\n", self.form("/jobs/-/new/yaml")
        for text, message in [
            (bomb + start + "config: *a11\n", "counting each alias as a copy"),
            (start + "config: " + "[" * 100_000, "levels deep"),
            (start + "#" * 600_000, "the text exceeds"),
            (start + "\n" * 20_000, "the text exceeds"),
            (json.dumps({"name": "huge", "steps": [{}] * 5_000}), "at most 100 steps"),
        ]:
            began = time.monotonic()
            self.assertIn(message, new.submit(yaml=text).text)
            self.assertLess(time.monotonic() - began, 10)

    def test_the_form_edits_the_only_schedule_and_lists_several(self):
        only = {
            "name": "nightly",
            "cron": "17 3 1 1 *",
            "zone": "Asia/Tokyo",
            "payload": {"mode": "dry"},
        }
        self.apply({"name": "timed", "command": "true", "schedules": [only]})
        self.site.ctl("schedule", "pause", "timed/nightly")
        before, form = self.schedules("timed")["nightly"], self.form("/jobs/timed/edit")
        self.assertEqual(
            (form.fields["schedule"], form.fields["zone"]), (only["cron"], only["zone"])
        )
        command = "clusterctl schedule update timed/nightly --cron '0 5 1 1 *'"
        self.assertIn(command, form.submit(schedule="0 5 1 1 *", _preview="1").text)
        self.assertEqual(form.submit(schedule="61 * * * *", command="false").status, 400)
        self.assertEqual(self.site.get("/jobs/timed")["command"], "true")
        self.saves(form.submit(schedule="0 5 1 1 *", description="moved"))
        [after] = self.schedules("timed").values()
        self.assertEqual(after["cron"], "0 5 1 1 *")
        for key in "id", "zone", "payload", "pause":
            self.assertEqual(after[key], before[key])
        self.rejects(form.submit(schedule="0 6 1 1 *"), "Another user changed this")

        form = self.form("/jobs/timed/edit")
        self.site.schedule("timed", "weekly")
        self.rejects(form.submit(schedule="0 7 1 1 *"), "Another user changed this")
        self.assertRegex(self.form("/jobs/timed/edit").text, "nightly.*paused.*weekly.*Add another")
        self.site.ctl("schedule", "delete", "timed/weekly", "--yes")
        self.saves(self.form("/jobs/timed/edit").submit(schedule=""))
        self.assertEqual(self.schedules("timed"), {})

    def test_a_flow_is_edited_in_both_tabs(self):
        self.apply(FLOW.format(name="ingest"))
        self.open("/jobs/ingest/edit")
        self.look("flow-form")
        self.assertLessEqual(
            self.page.evaluate("() => document.documentElement.scrollHeight"), 1600
        )
        expect(self.main.locator(".step-card[open]")).to_have_count(0)
        self.assertNotIn("edition", self.page.content().lower())
        graph = self.main.locator("#step-graph")
        hidden = graph.locator(".flow").evaluate("(box) => box.scrollWidth - box.clientWidth")
        self.assertEqual((graph.locator(".step").count(), hidden), (4, 0))
        graph.get_by_text("publish", exact=True).click()
        self.main.locator("#step-3-when").select_option(label="Always")
        self.sees("step publish counts as undoing all steps", "repeats the completed steps")
        self.press("YAML")
        self.is_refused("unsaved changes")
        expect(self.main.locator(".step-card[open] #step-3-when")).to_have_value("ALWAYS")
        self.look("flow-form-unsaved")
        self.press("Discard and switch", "Form", "YAML")

        area, marked = self.field("Definition"), self.main.locator("#gutter .failed")
        text = area.input_value()
        area.fill(text + "\n" * 9 + "priority: [\n")
        expect(marked).to_have_count(1)
        expect(graph.locator(".step")).to_have_count(4)
        area.fill(text + "\n" * 9 + "priority: 12\n")
        line = text.count("\n") + 10
        expect(marked).to_have_text(str(line))
        self.control(f"Line {line}").click()
        self.look("yaml-error")
        self.page.keyboard.type("priority: 2")
        expect(self.main.locator("#changes ins")).to_have_text(["+ priority: 2"])
        expect(marked).to_have_count(0)
        self.look("yaml-changes")
        self.press("Form")
        self.is_refused("unsaved changes")
        self.press("Save")
        self.assertEqual(self.site.get("/jobs/ingest")["priority"], 2)

        for path in "new", "new-flow":
            self.open(f"/jobs/-/{path}")
            self.press("YAML", "Form", "YAML")
            area.fill(area.input_value().replace("my-job", path))
            self.assertEqual(self.press_twice("Create"), f"{self.site.url}/jobs/{path}")


class Rights(EditorTest):
    def sign_in(self, token):
        self.page = self.profile().new_page()
        self.open("/jobs")
        self.fill({"Token": token})
        self.press("Sign in")
        self.cookie = "; ".join(f"{c['name']}={c['value']}" for c in self.page.context.cookies())

    def test_the_yaml_editor_needs_the_same_role_as_the_form(self):
        site = self.site
        ann = re.search(r"cl_\w+", site.ctl("access", "create-token", "ann"))[0]
        viewer = re.search(r"cl_\w+", site.ctl("access", "grant", "vic", "viewer"))[0]
        admin = re.search(r"cl_\w+", site.ctl("access", "enable"))[0]
        eventually("access control", lambda: site.api.ask("GET", "/jobs").status == 401)
        site.api.headers = {"Authorization": f"Bearer {admin}"}
        site.post("/teams", name="billing", operators=["ann"])

        self.sign_in(ann)
        new = self.form("/jobs/-/new/yaml")
        self.saves(new.replace("my-job", "invoice"), "Created.")
        text = self.form("/jobs/invoice/yaml")
        self.assertEqual(text.replace("module: billing", "module: datacenter").status, 403)
        self.saves(text.replace("hello", "again"))
        self.assertIn(self.form("/jobs/report/yaml").status, (403, 404))
        self.assertNotEqual(new.replace("my-job", "report").status, 303)

        synced = "name: synced\nmodule: billing\nqueue: billing\ncommand: one\n"
        site.ctl("job", "apply", "-f", "-", "--owner", "team/billing", stdin=synced, token=admin)
        text = self.form("/jobs/synced/yaml")
        self.assertIn("overwrites changes that you make here", text.text)
        self.saves(text.replace("one", "two"))
        self.assertEqual(site.get("/jobs/synced")["owner"], "team/billing")

        text = self.form("/jobs/invoice/yaml")
        self.sign_in(viewer)
        self.assertEqual(self.form("/jobs/invoice/yaml").status, 403)
        text.cookie = self.cookie
        self.assertEqual(text.replace("again", "mine").status, 403)
        job = site.get("/jobs/invoice")
        self.assertEqual((job["command"], job["module"]), ("echo again", "billing"))
        self.assertEqual(site.get("/jobs/report")["handler"], "report.sh")
