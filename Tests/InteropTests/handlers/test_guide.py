"""The programs of docs/guides/handlers.md, and those that `module init` writes."""

import json
import re
import shlex

from modules import Case, ctl, write
from nodes import ROOT

GUIDE = (ROOT / "docs/guides/handlers.md").read_text()


class GuideTests(Case):
    def setUp(self):
        super().setUp()
        self.files = dict(
            re.findall(r"^`([\w/.]+)`[^\n]*:\n\n```\w+\n(.*?)```", GUIDE, re.M | re.S)
        )
        write(self.folder, self.files)

    def test_every_language_gives_the_same_result_log_and_event(self):
        jobs = json.loads(self.files["module.json"])["capabilities"]["jobs"]["handlers"]
        self.assertEqual([job["name"][-2:] for job in jobs], ["ts", "js", "py", "sh"])
        for job in jobs:
            for sizes, events in (
                ([80, 40], [{"name": "disk.full", "payload": {"total": 120}}]),
                ([1], None),
            ):
                with self.subTest(job=job["name"], sizes=sizes):
                    payload = json.dumps({"sizes": sizes})
                    done = ctl(
                        "module",
                        "run",
                        self.folder,
                        job["name"],
                        "--payload",
                        payload,
                        "-o",
                        "json",
                    )
                    end = json.loads(done.stdout)
                    self.assertEqual(
                        (end["result"], end.get("events")), ({"total": sum(sizes)}, events)
                    )
                    self.assertIn(f"attempt 1: {sum(sizes)} GiB", done.stderr)

    def test_the_transcript_is_what_the_command_prints(self):
        command, printed = re.search(
            r"```console\n\$ clusterctl (.*?)\n(.*?)```", GUIDE, re.S
        ).groups()

        def timeless(text):
            return re.sub(r"[\d:.]{12}|in [\d.]+ m?s", "", text)

        self.assertEqual(
            timeless(ctl(*shlex.split(command), cwd=self.folder).stdout), timeless(printed)
        )

    def test_a_new_module_runs_in_each_language(self):
        for language in ("ts", "python", "sh"):
            with self.subTest(language):
                folder = self.folder / f"My {language}"
                ctl("module", "init", folder, "--language", language)
                end = json.loads(ctl("module", "run", folder, "-o", "json").stdout)
                self.assertEqual(end["result"], {"greeted": "world"})
                self.assertEqual(end["events"][0]["name"], f"my-{language}.greeted")
                listener = (f"my-{language}-on-greeted", "--payload", '{"name":"Ada"}')
                printed = ctl("module", "run", folder, *listener).stdout
                self.assertRegex(printed, rf"my-{language}\.greeted: .*Ada")

    def test_init_overwrites_nothing(self):
        before = (self.folder / "module.json").read_text()
        ctl("module", "init", self.folder, "--language", "sh", status=65)
        self.assertEqual((self.folder / "module.json").read_text(), before)
        self.assertFalse((self.folder / "events").exists())
