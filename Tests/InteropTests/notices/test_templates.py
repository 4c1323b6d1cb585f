"""Headers, the supplied body templates, and the heartbeat."""

import json
import signal
import time

from nodes import BIN, ROOT, eventually
from notice_case import NoticeCase
from receivers import HookServer

TEMPLATES = ROOT / "cluster/templates"


class Templates(NoticeCase):
    def test_the_supplied_templates(self):
        self.ctl("secret set pagerduty/routing-key --no-jobs", given="R0UTING\n")
        self.ctl("secret set ntfy/topic --no-jobs", given="t0pic")
        self.ctl("secret set ntfy/token --no-jobs", given="Bearer tk_1\n")
        # `--template` finds the files only for programs in a checkout or a package.
        is_found = ".build" in BIN.resolve().parts
        flags = "--header 'Tags=a, b' --header-secret Authorization=ntfy/token"
        servers = {}
        for path in TEMPLATES.iterdir():
            template = f"--template {path.stem}" if is_found else f"--body-file {path}"
            servers[path.stem] = self.hook(path.stem, f"{template} {flags}")
        self.assertEqual(len(servers), 5)
        self.ctl("secret get pagerduty/routing-key", "channel pagerduty")
        self.assertNotRegex(self.ctl("notification channel get pagerduty -o json"), "R0UTING|tk_1")

        noisy = r"""yes '"``` @everyone {{secret:ntfy/topic}} and so on and so forth' | head -999; echo last; exit 1"""
        self.run_job("noisy", noisy, f"--notify {','.join(servers)}")
        self.run_job("other", "exit 1", "--notify pagerduty")
        self.delivered("job=noisy", 5)
        for name, server in servers.items():
            self.ctl(f"notification test {name}")
            real, sample = (
                next(one for one in server.requests if text in one.body)
                for text in [b"noisy failed on db1", b"Test notification"]
            )
            self.assertEqual(real.json.keys(), sample.json.keys())
            self.assertEqual(real.headers.get_all("Content-Type"), ["application/json"])
            self.assertEqual(real.headers["Authorization"], "Bearer tk_1")
            self.assertEqual(real.headers["Tags"], "a, b")
            self.assertIn(b"\\nlast", real.body)
            self.assertEqual(real.body.count(b"t0pic"), int(name == "ntfy"))
        discord = servers["discord"].requests[0].json
        self.assertLessEqual(len(discord["content"]), 2000)
        self.assertEqual(discord["content"].count("```"), 2)
        self.assertEqual(list(servers["google-chat"].requests[0].json), ["text"])
        self.assertLess(len(servers["ntfy"].requests[0].json["message"].encode()), 4096)

        self.ctl("job update noisy --command true")
        self.execute("noisy")
        self.delivered("recipient=pagerduty", 3)
        self.delivered("job=noisy", 10)
        events = [one.json for one in servers["pagerduty"].requests]
        self.assertEqual({one["routing_key"] for one in events}, {"R0UTING"})
        cluster = self.api.ok("GET", "/cluster")["cluster"]
        for job, actions in [("noisy", ["trigger", "resolve"]), ("other", ["trigger"])]:
            key = f"carillon-{cluster}/{job}"
            own = [one["event_action"] for one in events if one["dedup_key"] == key]
            self.assertEqual(own, actions)

    def test_mistakes_are_refused(self):
        create = "notification channel create wrong --url http://127.0.0.1:9/ --dry-run"
        for flags, says in [
            ("--body '{\"a\": {{log}}}'", "not valid JSON"),
            ("--body '\"{{sumary}}\"'", "unknown placeholder {{sumary}}"),
            ("--header 'A=b\r\nC: d'", "line breaks"),
            ("--header Host=elsewhere", "cannot be replaced"),
            ("--header a=1 --header-secret A=s", "more than once"),
            ("--format slack --body '{}'", "format"),
        ]:
            self.refused(f"{create} {flags}", says)
        self.refused(f"{create} --body '\"{{{{secret:absent}}}}\"'", "absent")


class WatchedFromOutside(NoticeCase):
    def settings(self):
        return json.loads(self.ctl("notification setup -o json"))

    def test_it_is_sent_only_with_a_quorum_and_its_failures_are_shown(self):
        monitor = self.serve(HookServer(404))
        self.ctl("secret set beat/url --no-jobs", given=monitor.url + "\n")
        self.addCleanup(self.ctl, "notification setup --heartbeat-url-secret '' --timeout 60s")
        self.ctl(
            "notification setup --heartbeat-url-secret beat/url --heartbeat-interval 1s "
            "--disallow 127.0.0.1"
        )
        eventually("a failure", lambda: "404" in self.settings().get("heartbeatError", ""))
        said = self.site.run(BIN / "clusterctl", "doctor", statuses=None).stdout
        self.assertIn("the heartbeat is not being delivered", said)
        self.assertNotIn("T0PSECRET", said + self.ctl("notification setup", "status 404"))
        monitor.status = 200
        eventually("a success", lambda: "heartbeatSuccessTime" in self.settings())
        self.assertFalse(self.settings().get("heartbeatError"))
        self.assertEqual({request.method for request in monitor.requests}, {"GET"})

        followers = [self.site.nodes[name] for name in self.site.roles()[1:]]
        try:
            for node in followers:
                node.send_signal(signal.SIGSTOP)
            # One request may follow an entry that was committed before the stop.
            allowed = len(monitor.requests) + 1
            time.sleep(4)
            self.assertLessEqual(len(monitor.requests), allowed)
        finally:
            for node in followers:
                node.send_signal(signal.SIGCONT)
        eventually("it resumes", lambda: len(monitor.requests) > allowed, 60)
