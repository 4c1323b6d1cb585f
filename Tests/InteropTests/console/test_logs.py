"""The log on an execution's page, and pages while nodes die."""

import re
import signal
from itertools import pairwise

from browser import ConsoleTest, count_lines, photograph
from nodes import eventually
from playwright.sync_api import expect

LINES = 100_000
# The number in each of the handler's lines, in the order of the page.
NUMBERS = """() => [...document.querySelectorAll("#lines pre > span:not(.system, .remark)")]
  .map((line) => line.textContent.match(/line (\\d+)/)?.[1]).join(" ")"""
LAST_IS_IN_VIEW = """() => {
  const last = document.querySelector("#lines pre:last-child > :last-child").getBoundingClientRect();
  const log = document.getElementById("log").getBoundingClientRect();
  return last.top >= log.top && last.bottom <= Math.min(log.bottom, innerHeight) + 1;
}"""


class Logs(ConsoleTest):
    def wait_for_lines(self, count, page=None):
        eventually(f"{count} lines", lambda: count_lines(page or self.page) >= count, 120)

    def assert_lines(self, count, page=None):
        self.wait_for_lines(count, page)
        numbers = (page or self.page).evaluate(NUMBERS).split(" ")
        wrong = [(place, found) for place, found in enumerate(numbers) if found != str(place)]
        self.assertEqual((len(numbers), wrong[:5]), (count, []))

    def kill(self, *names):
        self.addCleanup(self.site.start)
        for name in names:
            self.site.nodes[name].kill()

    def test_a_followed_log_outlives_the_leader(self):
        leader, follower, _ = self.site.roles()
        self.site.visit(follower)
        execution, start, rest = self.site.print_lines(LINES, rate=10_000, stops=(0, 90_000))
        self.open(f"/executions/{execution}")
        state = self.page.locator("#log-state")
        expect(state).to_contain_text("Following")
        start.touch()
        self.wait_for_lines(20_000)
        self.kill(leader)
        # However slow the machine is, some lines are written after the leader's death.
        rest.touch()
        self.assertEqual(self.site.wait(execution, "COMPLETED", 120)["attempt"], 1)
        expect(state).to_be_empty(timeout=120_000)
        self.assert_lines(LINES)
        self.assertTrue(self.page.evaluate(LAST_IS_IN_VIEW))

        with self.subTest("opened after its end"):
            self.open(f"/executions/{execution}")
            self.assertTrue(self.page.evaluate(LAST_IS_IN_VIEW))
            self.assert_lines(LINES)
            self.assertTrue(self.page.evaluate(LAST_IS_IN_VIEW))

        with self.subTest("download"):
            written = "".join(f"line {number}\n" for number in range(LINES)).encode()
            with self.page.expect_download() as download:
                self.page.locator("#output a", has_text="Download").click()
            self.assertTrue(download.value.path().read_bytes() == written)

    def test_a_flow_has_one_live_log_with_the_name_of_each_step(self):
        go = self.site.directory / "joint.go"
        wait = f"seq -f 'line %g' 0 299; until [ -e {go} ]; do sleep 0.05; done"
        second = {"name": "second", "needs": ["first"], "command": "seq -f 'line %g' 300 309"}
        self.site.post("/jobs", name="joint", steps=[{"name": "first", "command": wait}, second])
        execution = self.site.enqueue("joint")
        path = f"/executions/{execution}"
        eventually(
            "lines", lambda: "line 299" in str(self.site.get(f"{path}/logs?parts=true&tail=true"))
        )
        self.open(path)
        self.press(re.compile("All steps"))
        expect(self.page.locator("#log-state")).to_contain_text("Following")
        go.touch()
        self.assert_lines(310)
        with self.page.expect_download() as download:
            self.page.locator("#output a", has_text="Download").click()
        lines = [f"{'first' if n < 300 else 'second'} | line {n}" for n in range(310)]
        self.assertEqual(download.value.path().read_text().splitlines(), lines)
        self.page.locator("#lines .part").last.click()
        expect(self.page.locator("#output h2")).to_contain_text("second")

    def test_a_followed_log_goes_on_with_the_next_attempt(self):
        self.site.post("/queues/backups:pause")
        retry = {"retries": 2, "delay": "0.1s"}
        self.site.job("again", "report.sh", queue="backups", retry=retry)
        execution = self.site.enqueue("again")
        self.open(f"/executions/{execution}")
        expect(self.page.locator("#log-state")).to_contain_text("Following")
        self.site.post("/queues/backups:resume")
        self.sees("after 3 attempts")
        expect(self.page.locator("#log-state")).to_be_empty()
        expect(self.page.locator("#lines .remark")).to_have_text(["Attempt 2", "Attempt 3"])
        self.assertEqual(count_lines(self.page), 3 * 10)

    def test_a_link_to_a_line(self):
        (execution,) = self.site.print_lines(9_000)
        self.site.wait(execution, "COMPLETED")
        self.open(f"/executions/{execution}")
        self.wait_for_lines(9_000)
        line = self.page.locator("#lines time").nth(1234)
        line.click()
        link = self.page.url
        self.assertRegex(link, r"#a1:\d+$")
        self.page = self.profile().new_page()
        self.page.goto(link)
        self.wait_for_lines(9_000)
        target = self.page.locator("#lines .target")
        expect(target).to_have_text(re.compile(r"line 1234\s*$"))
        expect(target).to_be_in_viewport()

    def test_a_log_of_16_mib(self):
        # Lines of 1 KiB, and 100 more than the cluster keeps. It omits the middle of the log.
        total = 16 * 1024 + 100
        (execution,) = self.site.print_lines(total, width=1023)
        kept = int(self.site.wait(execution, "COMPLETED", 120)["logBytes"]) // 1024
        self.assertGreater(kept, 16_000)
        self.open(f"/executions/{execution}")
        expect(self.page.locator("#lines pre").last).to_contain_text(f"line {total - 1}")
        expect(self.page.locator("#earlier")).to_have_count(0, timeout=120_000)
        remarks = self.page.locator("#lines :is(.system, .remark)")
        expect(remarks.filter(has_text=re.compile("dropped|omitted"))).to_have_count(1)
        numbers = [int(number) for number in self.page.evaluate(NUMBERS).split()]
        self.assertGreaterEqual(len(numbers), kept)
        gaps = [(last, first) for last, first in pairwise(numbers) if first != last + 1]
        self.assertEqual((numbers[0], len(gaps), numbers[-1]), (0, 1, total - 1), gaps)
        self.assertLess(*gaps[0])

    def test_seven_tabs_follow_and_an_eighth_loads(self):
        tabs = []
        for _ in range(7):
            execution, *gates = self.site.print_lines(30, batch=10, stops=(0, 10, 20))
            tab = self.page.context.new_page()
            tab.goto(f"{self.site.url}/executions/{execution}")
            expect(tab.locator("#log-state")).to_contain_text("Following")
            tabs.append((tab, gates))
        for step in range(3):
            for _, gates in tabs:
                gates[step].touch()
            for tab, _ in tabs:
                self.assert_lines(10 * (step + 1), tab)
            self.open("/jobs")
            self.sees("replay-log")

    def test_a_page_whose_node_dies_links_the_others(self):
        self.tolerate("ERR_")
        leader, own, other = self.site.roles()
        self.site.visit(own)
        path = "/jobs?filter=report"
        self.open(path)
        expect(self.page.locator("#strip data")).to_have_count(2)
        self.kill(own)
        alert = self.page.locator("#connection")
        self.sees("This node is not responding", within=alert)
        self.sees("Writes the capacity report")
        photograph(self.page, "node-lost")
        for name in leader, other:
            link = self.control(name, alert)
            expect(link).to_have_attribute("href", self.site.url_of(name) + path)
        self.press(other, within=alert)
        self.sees("Writes the capacity report")
        self.site.visit(other)

    def test_nodes_that_hang_count_as_down(self):
        leader, own, other = self.site.roles()
        self.site.visit(own)
        self.addCleanup(self.site.start)
        for name in leader, other:
            self.site.nodes[name].send_signal(signal.SIGSTOP)
            self.addCleanup(self.site.nodes[name].send_signal, signal.SIGCONT)
        self.open("/cluster")
        self.sees("1 of 3 up", "cannot reach a quorum", within=self.page.get_by_role("banner"))

    def test_pages_show_without_a_quorum(self):
        self.tolerate(503, 504)
        (execution,) = self.site.print_lines(3)
        leader, own, other = self.site.roles()
        self.site.visit(own)
        self.site.wait(execution, "COMPLETED")
        self.kill(leader, other)
        for path, text in [
            ("/jobs", "Writes the capacity report"),
            (f"/executions/{execution}", "line 2"),
            ("/", "is not responding"),
            ("/cluster", "Down"),
        ]:
            with self.subTest(path):
                self.assertEqual(self.open(path).status, 200)
                self.sees(text)
                self.sees("This node cannot reach a quorum", within=self.page.get_by_role("banner"))
        photograph(self.page, "no-quorum")
