"""An attempt lasts as long as its handler, even after a timeout."""

import asyncio
import contextlib
import itertools
import threading
import time
import unittest
from pathlib import Path

from grpc import StatusCode
from library_case import Case
from nodes import eventually

import carillon
from carillon import api
from carillon._masking import Masker
from carillon._work.session import Session

CASES = Path(__file__).with_name("overruns.txt").read_text().strip().split("\n\n")[1:]


class Script:
    """Runs the events of one case of overruns.txt, and answers the worker as a cluster would."""

    def __init__(self, events):
        self.now, self.sent, self.is_full = 0, [], False
        self.session = Session(api.Hello(capacity=1), lambda _: None, lambda _: None)
        self.online()
        lease = api.Lease(token=1, grant=1, logs={"limit_bytes": 1024, "overflow": "FAIL"})
        lease.timeout.seconds, lease.kill_grace.seconds = 20, 2
        lease.progress_timeout.seconds = 5 * ("quiet" in events)
        if "strict" not in events:
            lease.max_overrun.seconds = 30
        self.receive(lease=lease)
        self.attempt = self.session.attempts[1]
        self.attempt.masker, self.attempt.has_started = Masker([], lease.masking), True
        for word in [*events, "70"]:
            while word.isdigit() and self.now < int(word):
                self.exchange()
                self.now += 1
            if not word.isdigit() and word not in ("strict", "quiet"):
                self.session.tick(self.now)
                self.happen(word)

    def receive(self, **message):
        self.session.receive(api.WorkResponse(**message), self.now, self.now)

    def online(self):
        held = list(self.session.hello(self.now).hello.held)
        self.receive(welcome={"session": "s", "ttl": {"seconds": 9}, "still_held": held})

    def happen(self, word):
        attempt, session, now = self.attempt, self.session, self.now

        def end(report):
            session.finished(attempt, attempt.log_failure() or report, now)

        {
            "aware": lambda: setattr(attempt, "can_notice_stop", True),
            "logs": lambda: attempt.write("line\n", 1),
            "floods": lambda: attempt.write("line\n" * 1000, 1),
            "returns": lambda: end(api.WorkRequest(complete={"token": 1})),
            "throws": lambda: end(attempt.failure("FAILED", "")),
            "snoozes": lambda: end(attempt.failure("SNOOZED", "")),
            "timeout": lambda: self.receive(cancel={"token": 1, "reason": "timeout"}),
            "cancel": lambda: self.receive(cancel={"token": 1, "reason": "cancelled"}),
            "void": lambda: self.receive(cancel={"token": 1, "void": True}),
            "drain": lambda: self.receive(drain={"deadline_time": {"seconds": now}}),
            "full": lambda: setattr(self, "is_full", True),
            "sigterm": lambda: session.stop(now, now),
            "offline": lambda: session.closed(carillon.Error(StatusCode.UNAVAILABLE, ""), now),
            "online": self.online,
        }[word]()

    def exchange(self):
        words, is_free = [], False
        self.session.tick(self.now)
        while self.session.is_open and (requests := self.session.messages(self.now)):
            for request in requests:
                kind = request.WhichOneof("message")
                if kind == "beat":
                    self.receive(beat={"confirmed_sequence": request.sequence})
                elif kind == "credit":
                    is_free = request.credit.count > 0
                else:
                    outcome = kind == "fail" and api.Attempt.Outcome.Name(request.fail.outcome)
                    words.append(outcome or ("stop_error" if request.progress.stop_error else kind))
                    error = {"code": 8, "retry_after": {"seconds": 10}} if self.is_full else None
                    self.receive(
                        results={"results": [{"sequence": request.sequence, "error": error}]}
                    )
                    self.is_full = False
            self.session.tick(self.now)
        words += ["free"] * is_free
        self.sent += [str(self.now), *words] if words else []


class Protocol(unittest.TestCase):
    def test_the_cases_of_both_libraries(self):
        for case in CASES:
            name, events, expected = case.splitlines()
            with self.subTest(name):
                self.assertEqual(" ".join(Script(events.split()).sent), expected)


class Overruns(Case):
    def begin(self, job, retries=1, **timeouts):
        timeouts = {"attempt": 1, "kill_grace": 0.2} | timeouts
        retry = {"retries": retries, "delay": 0.01}
        return super().begin(job, concurrency=1, retry=retry, timeouts=timeouts)

    def outcomes(self, id):
        return [api.Attempt.Outcome.Name(one.outcome) for one in self.ended(id).attempts]

    def overrunning(self, id):
        return eventually("the overrun", lambda: self.client.execution(id).stop_error)

    def test_no_kind_of_handler_overlaps_its_retry(self):
        marks = {}

        def work(context):
            marks[context.job].append("start")
            time.sleep(2 if context.attempt == 1 else 0)
            marks[context.job].append("end")

        async def shielded(context):
            thread = asyncio.ensure_future(asyncio.to_thread(work, context))
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.shield(thread)
            await thread

        async def blocking(context):
            work(context)

        cases = {
            "plain": (work, ["COMPLETED"]),
            "failing": (lambda c: work(c) or 1 / (c.attempt - 1), ["FAILED", "COMPLETED"]),
            "aware": (lambda c: c.signal and work(c), ["TIMEOUT", "COMPLETED"]),
            "shielded": (shielded, ["TIMEOUT", "COMPLETED"]),
            "blocking": (blocking, ["COMPLETED"]),
        }
        marks = {name: [] for name in cases}
        self.work({name: handler for name, (handler, _) in cases.items()}, share_loop=False)
        for name, id in {name: self.begin(name) for name in cases}.items():
            with self.subTest(name):
                self.assertEqual(self.outcomes(id), cases[name][1])
                self.assertEqual(marks[name], ["start", "end"] * len(cases[name][1]))

    def test_an_overrun_is_visible_and_outlasts_its_leader(self):
        release, calls = threading.Event(), itertools.count()
        self.addCleanup(release.set)
        self.addCleanup(self.cluster.start)

        def slow(context):
            release.wait(60)
            context.log("late")
            context.enqueue("after-overrun")
            return next(calls)

        self.client.ensure_job("after-overrun")
        self.work({"outlasting": slow})
        first, second = self.begin("outlasting"), self.begin("outlasting")
        reason = "timed out after 1 s, but the handler is still running"
        self.assertEqual(self.overrunning(first), reason)
        self.cluster.nodes[self.cluster.leader()].kill()
        self.assertEqual(self.client.execution(second).waiting.reason, api.Waiting.JOB_LIMIT)
        release.set()
        ended = self.ended(first)
        self.assertEqual((ended.result, ended.logs, ended.attempt), (b"0", "late\n", 1))
        self.assertEqual(self.client.result(second, 30), 1)
        self.assertEqual(len(list(self.client.executions(job="after-overrun"))), 2)

    def test_the_bound_and_a_cancellation_end_an_overrun(self):
        release = threading.Event()
        self.addCleanup(release.set)
        self.work({name: lambda c: release.wait(60) for name in ("bounded", "unwanted")})
        bounded, unwanted = self.begin("bounded", 0, max_overrun=1), self.begin("unwanted")
        self.overrunning(unwanted)
        self.client.cancel(unwanted)
        self.assertEqual(self.outcomes(unwanted), ["CANCELLED"])
        self.assertEqual(self.outcomes(bounded), ["TIMEOUT"])
        self.assertEqual(self.ended(bounded).error, "timed out after 1 s")

    def test_a_cancellation_during_the_grace_period_discards_the_result(self):
        release = threading.Event()
        self.addCleanup(release.set)
        self.work({"graced": lambda c: release.wait(60)})
        id = self.begin("graced", kill_grace=60)
        eventually("the timeout", lambda: self.client.execution(id).cancelling)
        self.client.cancel(id)
        release.set()
        ended = self.ended(id)
        self.assertEqual((ended.state, ended.result, ended.attempt), (ended.CANCELLED, b"", 1))
