"""How fast the console is, and what it costs other clients. Run by tools/soak console."""

import argparse
import contextlib
import functools
import http.client
import http.server
import json
import multiprocessing
import random
import statistics
import sys
import threading
import time

import grpc
from browser import WIDE, chromium, count_lines
from datacenter import Datacenter
from estate_case import MAX_KIBIBYTES, MAX_MILLISECONDS, STARTS, shared_estate
from nodes import eventually, interrupt_on_signals

MOST_MILLISECONDS, MOST_KIBIBYTES = 300, 60
# On two shared cores, the p99 differs by a factor of up to 1.7 between rounds without any users. Pages
# that blocked the event loop would multiply it, because a page takes far longer than an enqueue.
MOST_RATIO = 2
# Browsers report a task of more than 50 ms as a long task, because it delays input noticeably.
MAX_TASK_MILLISECONDS = 50
LINES, LINES_A_SECOND, PEOPLE, ENQUEUES_A_SECOND, ROUNDS = 100_000, 10_000, 50, 200, 4
# A page is usable once it is painted and its last script has come and run.
COST_OF_PAGE = """async () => {
  const files = () => ["navigation", "resource"].flatMap((kind) => performance.getEntriesByType(kind))
    .filter((file) => file.initiatorType !== "fetch");
  const painted = () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime;
  const hasLog = () => !document.getElementById("log") || document.querySelector("#lines pre[style]");
  while (!painted() || !hasLog()) await new Promise((wake) => setTimeout(wake, 1));
  const scripts = files().filter((file) => file.name.includes(".js")).map((file) => file.responseEnd);
  const usable = Math.max(painted(), files()[0].loadEventEnd, window.logReady ?? 0, ...scripts);
  return [usable, files().reduce((sum, file) => sum + file.encodedBodySize, 0)];
}"""
# log.js gives each block of lines a size when it starts.
WATCH_LOG = """new MutationObserver(() => (window.logReady ??= performance.now()))
  .observe(document, { subtree: true, attributeFilter: ["style"] })"""
TRACE_CATEGORIES = ["devtools.timeline", "disabled-by-default-devtools.timeline"]
HAS_ENDED = "() => !document.getElementById('log-state').textContent"
IS_REVEALED = """async () => {
  if (document.querySelector("#lines > .passed")) return false;
  for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  return true;
}"""
# Enqueue's request, by field numbers.
ENQUEUE = b"\x0a\x06steady"


class BlankPage(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(b"<!doctype html>.")

    def log_message(self, *_):
        pass


@functools.cache
def blank_url():
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), BlankPage)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}/"


def open_in_new_profile(url, estate=None):
    with chromium().new_context(viewport=WIDE) as context:
        if estate:
            estate.sign_in(context, "admin")
        page = context.new_page()
        page.add_init_script(WATCH_LOG)
        page.goto(url)
        return page.evaluate(COST_OF_PAGE)


def first_view(url, estate=None):
    """Returns how many milliseconds later than a blank page the page is usable, and its KiB. The blank
    page measures what the browser needs for a new profile, on this machine and at this moment."""
    delays = []
    for _ in range(7):
        blank, _ = open_in_new_profile(blank_url())
        usable, size = open_in_new_profile(url, estate)
        delays.append(usable - blank)
    return statistics.median(delays), size / 1024


def task_times(events):
    """Returns the CPU milliseconds of each task on the page's thread. Unlike the time between frames,
    they do not include waiting for a core that the nodes or the handler are using."""
    thread = next((e["pid"], e["tid"]) for e in events if e["name"] == "FireAnimationFrame")
    events = [e for e in events if (e["pid"], e["tid"]) == thread]
    # Playwright records network traffic, which adds a long task at the end of the log's huge
    # response. A user's browser does not do that work.
    recorded = [
        e["ts"]
        for e in events
        if e["name"] == "ResourceFinish" and e["args"]["data"]["decodedBodyLength"] > 2**20
    ]
    return [
        task["tdur"] / 1000
        for task in events
        if task["name"] == "RunTask" and "tdur" in task
        if not any(0 <= end - task["ts"] <= task["dur"] for end in recorded)
    ]


def follow_fast_log(site):
    """Returns the CPU milliseconds of the page's tasks, and the lines that it showed per second."""
    execution, start = site.print_lines(LINES, rate=LINES_A_SECOND, width=60, stops=[0])
    with chromium().new_context(viewport=WIDE, timezone_id="Europe/Berlin") as context:
        page = context.new_page()
        page.goto(f"{site.url}/executions/{execution}")
        page.locator("#log-state", has_text="Following").wait_for()
        chromium().start_tracing(page=page, categories=TRACE_CATEGORIES)
        began = time.monotonic()
        start.touch()
        # Polling takes the page's time, so it begins only after the last line is written.
        site.get(f"/executions/{execution}:await")
        eventually("the end of the log", lambda: page.evaluate(HAS_ENDED), 180)
        rate = LINES / (time.monotonic() - began)
        eventually("the hidden lines", lambda: page.evaluate(IS_REVEALED))
        trace = json.loads(chromium().stop_tracing())
        assert count_lines(page) == LINES, f"the page has {count_lines(page)} of {LINES} lines"
    return task_times(trace["traceEvents"]), rate


def browse(port, paths, seed, stop, statuses):
    """One person: refreshes a page as live.js does, and moves on about every ten seconds."""
    chance = random.Random(seed)
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    path, tag, pause = None, None, chance.random()
    while not stop.wait(pause):
        headers = {"Accept-Encoding": "gzip"}
        if path is None or chance.random() < 0.1:
            path = chance.choice(paths)
        else:
            headers |= {"Carillon-Refresh": "1"} | ({"If-None-Match": tag} if tag else {})
        try:
            connection.request("GET", path, headers=headers)
            response = connection.getresponse()
            response.read()
        except (OSError, http.client.HTTPException) as error:
            return statuses.append(repr(error))
        statuses.append(response.status)
        tag, pause = response.headers["ETag"], 1


def crowd(ports, paths, pipe):
    """A process of its own. Each seed from the pipe begins a round, and the next message ends it."""
    while True:
        seed, stop, statuses = pipe.recv(), threading.Event(), []
        people = [
            threading.Thread(
                target=browse,
                args=(ports[person % len(ports)], paths, seed * PEOPLE + person, stop, statuses),
            )
            for person in range(PEOPLE)
        ]
        for person in people:
            person.start()
        # Until everybody has a first page.
        eventually("the first pages", lambda statuses=statuses: len(statuses) >= 2 * PEOPLE, 60)
        pipe.send(None)
        pipe.recv()
        stop.set()
        for person in people:
            person.join()
        pipe.send(statuses)


def enqueue_steadily(enqueue, seconds):
    """The milliseconds of each call. None waits for the one before, so a stall counts in full."""
    latencies, calls, began = [], [], time.perf_counter()
    for number in range(int(seconds * ENQUEUES_A_SECOND)):
        time.sleep(max(0, began + number / ENQUEUES_A_SECOND - time.perf_counter()))
        sent = time.perf_counter()
        calls.append(enqueue.future(ENQUEUE, timeout=30))
        calls[-1].add_done_callback(
            lambda _, sent=sent: latencies.append((time.perf_counter() - sent) * 1000)
        )
    for call in calls:
        call.result()
    return latencies


def p99(latencies):
    return statistics.quantiles(latencies, n=100)[98]


def enqueues_beside_people(site, ids, seconds):
    """The latencies of each round alone and beside the people, and what those were answered."""
    paths = ["/", "/", "/executions", "/executions?filter=dead_letter%3Dtrue", "/jobs"]
    paths += ["/jobs/report", "/schedules", "/schedules/report/nightly", "/queues", "/workers"]
    paths += ["/cluster", f"/executions/{ids['failed']}", f"/executions/{ids['running']}"]
    ports = [api.port for api in site.apis.values()]
    # No worker serves it: starting 200 processes a second would be all that is measured.
    site.post("/jobs", name="steady", handler="none", queue="steady")
    processes = multiprocessing.get_context("spawn")
    pipe, other_end = processes.Pipe()
    people = processes.Process(target=crowd, args=(ports, paths, other_end), daemon=True)
    people.start()
    other_end.close()
    alone, beside, statuses = [], [], []
    leader = site.nodes[site.leader()].address
    with grpc.insecure_channel(leader) as channel, contextlib.ExitStack() as stack:
        stack.callback(people.terminate)
        enqueue = channel.unary_unary("/carillon.v1.ExecutionService/Enqueue")
        enqueue_steadily(enqueue, 2)
        for seed in range(ROUNDS):
            alone.append(enqueue_steadily(enqueue, seconds))
            pipe.send(seed)
            pipe.recv()
            beside.append(enqueue_steadily(enqueue, seconds))
            pipe.send(None)
            statuses += pipe.recv()
    return alone, beside, statuses


def estate_is_within_budget():
    """Asks for each page three times, and opens the ten slowest in the browser."""
    estate = shared_estate()
    walk = estate.walk("admin")
    answered = {
        page.address: statistics.median(walk.fetch(page.address).milliseconds for _ in range(3))
        for page in walk.pages(*STARTS, each=2)
    }
    print(
        f"the slowest of {len(answered)} pages of the estate, with an empty cache (at most "
        f"{MAX_MILLISECONDS} ms and {MAX_KIBIBYTES} KiB):"
    )
    within = []
    for address in sorted(answered, key=answered.get, reverse=True)[:10]:
        usable, size = first_view(estate.url + address, estate)
        within += [usable <= MAX_MILLISECONDS, size <= MAX_KIBIBYTES]
        print(
            f"  answered after {answered[address]:.0f} ms, usable {usable:.0f} ms after a blank page, "
            f"{size:.1f} KiB: {address}"
        )
    return all(within)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=10)
    seconds = parser.parse_args().seconds
    interrupt_on_signals()
    within = []
    with Datacenter() as site:
        ids = site.fill()
        for name, path in ("the overview", "/"), ("an execution", f"/executions/{ids['failed']}"):
            usable, size = first_view(site.url + path)
            within += [usable <= MOST_MILLISECONDS, size <= MOST_KIBIBYTES]
            print(
                f"{name}, with an empty cache: usable {usable:.0f} ms after a blank page (at most "
                f"{MOST_MILLISECONDS}), {size:.1f} KiB compressed (at most {MOST_KIBIBYTES})"
            )

        tasks, rate = follow_fast_log(site)
        within += [max(tasks) <= MAX_TASK_MILLISECONDS, rate >= 0.9 * LINES_A_SECOND]
        print(
            f"a followed log at {rate:,.0f} lines a second (of {LINES_A_SECOND:,}): the longest of "
            f"{len(tasks)} tasks took {max(tasks):.0f} ms of CPU time (at most "
            f"{MAX_TASK_MILLISECONDS}), and all took {sum(tasks) / 1000:.1f} s"
        )

        alone, beside, statuses = enqueues_beside_people(site, ids, seconds)
        for name, rounds in ("alone", alone), (f"beside {PEOPLE} people", beside):
            each = ", ".join(f"{p99(latencies):.2f}" for latencies in rounds)
            print(
                f"{ENQUEUES_A_SECOND} enqueues a second {name}: median "
                f"{statistics.median(sum(rounds, [])):.2f} ms, p99 {p99(sum(rounds, [])):.2f} ms "
                f"(by round: {each})"
            )
        ratio = statistics.median(p99(b) / p99(a) for a, b in zip(alone, beside, strict=True))
        failed = [status for status in statuses if status not in (200, 304)]
        within += [ratio <= MOST_RATIO, not failed]
        print(
            f"the people raise the p99 to {ratio:.2f} times (at most {MOST_RATIO}); of their "
            f"{len(statuses)} requests {len(failed)} failed",
            *set(failed),
        )
    return 0 if estate_is_within_budget() and all(within) else 1


if __name__ == "__main__":
    sys.exit(main())
