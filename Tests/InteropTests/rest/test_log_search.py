"""SearchLogs and `clusterctl logs --search`, compared with a search of the downloaded logs."""

import json
import random
import re
import unittest
from urllib.parse import urlencode

from nodes import BIN, eventually
from rest_api import RestCluster

TALKER = r"""
import os, random, sys
words = ["disk", "Disk full", "di\033[1;31msk\033[0m", "Größe", "GRÖSSE", "οδος", "ΟΔΟΣ", "a.*b",
         "10%\r20%", "磁盘", "\0", "ok", "ok", "ok", "ok", "ok", "ok", "ok"]
rng = random.Random(os.environ["CARILLON_ATTEMPT"] + sys.argv[1])
for number in range(int(sys.argv[1])):
    print(number, *rng.choices(words, k=2), file=rng.choice([sys.stdout, sys.stderr]))
print("x" * 20_000, "disk at the end of a long line")
sys.exit(os.environ["CARILLON_ATTEMPT"] == "1" and sys.argv[1] == "31")
"""


def key(run, line):
    return run, line["execution"], line["attempt"], int(line.get("offset", 0))


def contains(line, text, match_case):
    fold = str if match_case else str.casefold
    states = re.sub(r"\x1b\[[0-9;]*m", "", line.get("text", "")).split("\r")
    return any(fold(text) in fold(state) for state in states)


class LogSearch(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(RestCluster(workers=2)).start()
        cls.apis = list(cls.cluster.apis.values())
        cls.api = cls.apis[0]
        script = cls.cluster.directory / "talk.py"
        script.write_text(TALKER)
        retry = {"retries": 1, "delay": "0.01s"}
        cls.create("plain", command=f"python3 {script} 31", retry=retry)
        steps = [{"name": f"s{n}", "command": f"python3 {script} {n}"} for n in (5, 1100)]
        cls.create("flow", steps=[*steps, {"name": "third", "job": "plain"}])
        cls.runs = {job: [cls.start(job) for _ in range(2)] for job in ("flow", "plain")}

    @classmethod
    def create(cls, name, **fields):
        cls.api.ok("POST", "/jobs", {"name": name, **fields})

    @classmethod
    def start(cls, job, wait=True):
        return cls.api.ok("POST", f"/jobs/{job}/execute", {"wait": wait})["id"]

    def ask(self, api=None, **query):
        return (api or self.api).ask("GET", "/logs:search?" + urlencode(query))

    def pages(self, size=lambda: 1000, token="", **query):
        """Yields the pages of a search, each from another node."""
        for number in range(2000):
            api = self.apis[number % 3]
            answer = self.ask(api, pageSize=(asked := size()), pageToken=token, **query)
            self.assertEqual(answer.status, 200, answer.body)
            page = {"matches": [], "nextPageToken": ""} | answer.json
            self.assertLessEqual(len(page["matches"]), asked)
            self.assertEqual("limit" in page, bool(token := page["nextPageToken"]))
            yield page
            if not token:
                return
        self.fail("the search does not end")

    def found(self, **query):
        return [match for page in self.pages(**query) for match in page["matches"]]

    def texts(self, **query):
        return [match["line"]["text"] for match in self.found(**query)]

    def download(self, run):
        token, lines = "", []
        while True:
            query = urlencode({"parts": "true", "pageSize": 1000, "pageToken": token})
            page = self.api.ok("GET", f"/executions/{run}/logs?{query}")
            lines += [(run, line) for line in page.get("lines", [])]
            if not (token := page.get("nextPageToken")):
                return lines

    def logs(self, *arguments, status=0):
        return self.cluster.run(BIN / "clusterctl", "logs", *arguments, statuses=[status])

    def test_pages_of_any_size_add_up_to_a_search_of_the_downloaded_logs(self):
        rng = random.Random(1)
        listed = self.api.ok("GET", "/jobs/plain/executions")["executions"]
        plain = [line for run in listed for line in self.download(run["id"])]
        flow = [line for run in reversed(self.runs["flow"]) for line in self.download(run)]
        self.assertEqual((len(listed), {line["attempt"] for _, line in plain}), (4, {1, 2}))
        self.assertGreater(sum(contains(line, "GRÖSSE", False) for _, line in flow), 300)
        one = self.runs["flow"][0]
        for scope, lines, largest in (
            ({"job": "plain"}, plain, 9),
            ({"job": "flow"}, flow, 300),
            ({"execution": one}, self.download(one), 200),
        ):
            for text in "disk", "Disk full", "größe", "οδος", "a.*b", "10%", "磁", "a long", "0%2":
                case = rng.random() < 0.3
                with self.subTest(**scope, text=text, case=case):
                    found = self.found(
                        size=lambda largest=largest: rng.randint(1, largest),
                        text=text,
                        matchCase=str(case).lower(),
                        **scope,
                    )
                    self.assertEqual(
                        [key(match["run"], match["line"]) for match in found],
                        [key(run, line) for run, line in lines if contains(line, text, case)],
                    )
                    self.assertTrue(all(contains(match["line"], text, case) for match in found))

    def test_new_and_deleted_runs_cause_no_gap_or_duplicate(self):
        self.create("busy", command="echo hit 1; echo hit 2")
        runs = [self.start("busy") for _ in range(5)][::-1]
        pages = self.pages(size=lambda: 3, text="hit", job="busy")
        first = next(pages)
        self.assertEqual((first["limit"], first["lastRun"]), ("MATCHES", runs[1]))
        self.start("busy")
        for run in runs[1], runs[3]:
            self.api.ok("DELETE", f"/executions/{run}")
        rest = list(pages)
        found = [match["run"] for page in (first, *rest) for match in page["matches"]]
        self.assertEqual(found, [runs[n] for n in (0, 0, 1, 2, 2, 4, 4)])
        self.assertIn(f"run {runs[1]} was not searched completely", rest[0]["warnings"][0])
        self.assertEqual(self.ask(text="hit", execution=runs[1]).status, 404)

    def test_a_growing_log_is_searched_to_its_current_end(self):
        gate = self.cluster.directory / "gate"
        wait = f"until [ -e {gate} ]; do sleep 0.05; done"
        self.create("grows", command=f"seq -f 'hit %g' 2; {wait}; echo hit 3")
        search = {"text": "hit", "execution": self.start("grows", wait=False)}
        eventually("two lines", lambda: self.texts(**search) == ["hit 1", "hit 2"])
        token = self.ask(pageSize=1, **search).json["nextPageToken"]
        gate.touch()
        eventually("the rest", lambda: self.texts(token=token, **search) == ["hit 2", "hit 3"])

    def test_calls_are_limited_in_bytes_and_report_dropped_output(self):
        count = self.cluster.directory / "count"
        lines = f"yes $(printf '%016000d' 0) | head -n $(cat {count})"
        self.create("loud", command=f"{lines}; echo last words")
        count.write_text("400")
        old = self.start("loud")
        count.write_text("1100")
        new = self.start("loud")
        pages = list(self.pages(text="last words", job="loud"))
        self.assertEqual([m["run"] for page in pages for m in page["matches"]], [new, old])
        self.assertIn(pages[0]["limit"], ["BYTES", "TIME"])
        self.assertLess(max(int(page["searchedBytes"]) for page in pages), 19 << 20)
        self.assertEqual(sum(page.get("searchedRuns", 0) for page in pages), 2)
        self.assertIn(f"{new} was not searched completely: some of its output", str(pages))
        full = self.ask(text="000", execution=new, pageSize=1000)
        self.assertEqual(full.json["limit"], "MATCHES")
        self.assertLess(len(full.body), 1_200_000)

        flags, printed = ["loud", "--search", "last words", "--all-runs", "--timeout", "1s"], ""
        flags += ["--continue", pages[0]["nextPageToken"]]
        for _ in range(100):
            done = self.cluster.run(BIN / "clusterctl", "logs", *flags, statuses=[0, 75])
            printed += done.stdout
            if done.returncode == 0:
                break
            flags[6:] = re.search(r"--continue [^ ,]+", done.stderr)[0].split()
        rest = [match["run"] for page in pages[1:] for match in page["matches"]]
        self.assertEqual(re.findall(r"Run (\w+), .*\n.*last words\n", printed), rest)

    def test_a_secret_cannot_be_found(self):
        self.cluster.ctl("secret", "set", "key", stdin="open-sesame")
        self.cluster.ctl("job", "create", "leak", "--secret", "key=K", "--command", "echo is $K")
        self.start("leak")
        self.assertEqual(len(self.texts(text="is ", job="leak")), 1)
        for text in "open-sesame", "is o":
            self.assertEqual(self.texts(text=text, job="leak"), [])

    def test_invalid_requests_are_rejected(self):
        search = {"text": "disk", "job": "plain"}
        token = self.ask(pageSize=1, **search).json["nextPageToken"]
        forged = token.replace(token.split(".")[1], self.runs["flow"][0])
        for field, change in (
            ("text", {"text": ""}),
            ("text", {"text": "é" * 513}),
            ("text", {"text": "two\nlines"}),
            ("job", {"job": ""}),
            ("job", {"execution": self.runs["plain"][0]}),
            ("page_size", {"pageSize": 1001}),
            ("page_token", {"pageToken": "...."}),
            ("page_token", {"pageToken": forged}),
            ("page_token", {"pageToken": token, "text": "ok"}),
            ("page_token", {"pageToken": token, "job": "flow"}),
        ):
            with self.subTest(change):
                answer = self.ask(**search | change)
                self.assertEqual((answer.status, answer.message.split(":")[0]), (400, field))
        self.assertEqual(self.ask(text="disk", job="unknown").status, 404)

    def test_clusterctl_searches_the_latest_run_or_all_runs(self):
        def matches(*flags):
            printed = self.logs("flow", "--search", "DISK", "-o", "json", *flags).stdout
            return [json.loads(line) for line in printed.splitlines()]

        latest = self.found(text="disk", execution=self.runs["flow"][-1])
        self.assertEqual(matches(), latest)
        self.assertEqual(matches("--all-runs"), self.found(text="disk", job="flow"))
        self.assertEqual(matches("--part", "s5"), [m for m in latest if m["line"]["part"] == "s5"])
        self.assertEqual(matches("--match-case"), [])
        self.assertIn("attempt 2 | ", self.logs("plain", "--search", "disk").stdout)
        self.assertIn("--all-runs", self.logs("plain", "--search", "absent").stderr)
        for flags in ["--all-runs"], ["--search", "disk", "--follow"]:
            self.assertIn("--search", self.logs("plain", *flags, status=64).stderr)
