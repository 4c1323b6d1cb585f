import asyncio
import contextlib
import io
import json
import runpy
import sys
import threading

from library_case import Case
from nodes import eventually

import carillon
from carillon import api

BOTH_WAYS = """
import inspect
from carillon_handler import Child, Context, Event

def run(context: Context):
    print("printed")
    shared = set(dir(context)) - {"labels", "enqueue", "mask"}
    members = {name: getattr(context, name) for name in shared if name[0] != "_"}
    members.update(Child=Child, Event=Event)
    shape = {k: str(inspect.signature(v)) if callable(v) else type(v).__name__ for k, v in members.items()}
    return [context.payload, context.config, context.attempt, context.due.year > 2000, shape]
"""


class Unprintable(Exception):
    def __str__(self):
        raise ValueError


def throw(error):
    raise error


class Handlers(Case):
    maxDiff = None

    def test_one_function_runs_both_ways(self):
        (self.folder / "both.py").write_text(BOTH_WAYS)
        job = {"name": "both", "handler": "both.py#run", "config": {"a": 1}}
        manifest = {"name": "ways", "capabilities": {"jobs": {"handlers": [job]}}}
        (self.folder / "module.json").write_text(json.dumps(manifest))
        printed = self.cluster.ctl(
            "module", "run", self.folder, "both", "--payload", "[7]", "-o", "json"
        )
        self.work({"both": runpy.run_path(self.folder / "both.py")["run"]})
        ended = self.ended(self.begin("both", [7], config={"a": 1}))
        self.assertEqual(ended.logs, "printed\n")
        self.assertEqual(json.loads(ended.result), json.loads(printed)["result"])

    def test_the_scheduled_time_has_the_offset_of_its_schedule(self):
        seen = []
        self.work({"dated": lambda c: seen.append(c.due.isoformat())})
        self.client.ensure_job("dated", schedule="30 0 1 3 *", timezone="Europe/Berlin")
        days = "--from", "2025-03-01", "--until", "2025-03-02"
        self.cluster.ctl("schedule", "backfill", "dated/default", *days, "--yes")
        self.assertEqual(seen, ["2025-03-01T00:30:00+01:00"])

    def test_invalid_items_reach_no_handler_and_use_up_no_slot(self):
        seen = []
        handlers = {"list": lambda c: [7, 8, 1, 9, 0], "small": lambda c: seen.append(c.payload)}
        self.work(handlers, concurrency=1)
        self.client.ensure_job("list")
        self.client.ensure_job("small", payload_schema={"maximum": 1})
        steps = [{"name": "list"}, {"name": "small", "for_each": "/results/list"}]
        self.ended(self.begin("checked-items", {}, steps=steps))
        self.assertEqual(seen, [1, 0])
        failed = self.client.executions("job = small AND state = FAILED")
        self.assertEqual([one.attempt for one in failed if "invalid item" in one.error], [1] * 3)

    def test_a_step_gets_its_host_its_item_and_the_results_of_all_items(self):
        handlers = {"item": lambda c: [c.host, c.item], "gather": lambda c: c.results}
        self.work(handlers, labels={"host": "db1"})
        for name in handlers:
            self.client.ensure_job(name)
        steps = [{"name": "item", "for_each": "/payload"}, {"name": "gather", "needs": ["item"]}]
        self.ended(self.begin("fan-out", ["5", 5], steps=steps))
        [gathered] = self.client.executions("job = gather")
        self.assertEqual(self.client.result(gathered.id, 20), {"item": [["db1", "5"], ["db1", 5]]})

    def test_a_listener_of_a_module(self):
        (self.folder / "hear.py").write_text("def run(context): pass")
        listener = {"name": "hear", "event": "bell.rang", "handler": "hear.py#run"}
        manifest = {"name": "ears", "capabilities": {"events": {"listeners": [listener]}}}
        (self.folder / "module.json").write_text(json.dumps(manifest))
        self.cluster.ctl("module", "apply", self.folder)
        self.client.publish("bell.rang", 3)
        [waiting] = self.client.executions("module = ears")
        worker = carillon.Worker(self.cluster.addresses)
        worker.handler("hear.py#run", module="ears")(
            lambda c: worker.stop() or [c.event.name, c.payload]
        )
        threading.Thread(target=worker.run, daemon=True).start()
        self.assertEqual(self.client.result(waiting.id, 20), ["bell.rang", 3])

    def test_each_mistake_ends_only_its_attempt(self):
        release = threading.Event()
        self.addCleanup(release.set)
        mistakes = {
            "KeyError: 'n'": lambda c: {}["n"],
            "exited with code 3": lambda c: sys.exit(3),
            "KeyboardInterrupt": lambda c: throw(KeyboardInterrupt()),
            "Unprintable": lambda c: throw(Unprintable()),
            "a\ufffd?b": lambda c: throw(OSError("a\0\udc80b" * 30_000)),
            "as JSON: Object of type set": lambda c: {1},
            "a.b cannot be encoded as JSON": lambda c: c.emit("a.b", float("nan")),
            "limit of 1 MiB": lambda c: "x" * (5 << 20),
            "at most 1000 events": lambda c: [c.emit("a.b") for _ in range(1001)],
            "events[0].key": lambda c: c.emit("a.b", key="k" * 999),
            "no secret": lambda c: c.secret("other"),
        }
        self.work(
            {
                "wrong": lambda c: mistakes[c.payload](c),
                "block": lambda c: release.wait(),
                "fine": lambda c: 1,
            },
            concurrency=1,
        )
        with self.assertLogs("carillon") as logs:
            blocked = self.ended(self.begin("block", timeouts={"attempt": 1, "max_overrun": 0}))
            eventually("a warning", lambda: "still running" in str(logs.output))
        self.assertEqual(blocked.state, api.Execution.TIMEOUT)
        for words in mistakes:
            self.assertIn(words, self.ended(self.begin("wrong", words)).error)
        fine = self.ended(self.begin("fine"))
        self.assertEqual(
            (fine.result, fine.attempts[0].session), (b"1", blocked.attempts[0].session)
        )

    def test_secrets_stay_in_the_worker(self):
        def leak(context):
            value = context.secret("db")
            print(value[:3], end="")
            print(value[3:], "pin 4711 password=abc")
            events = {"name": (value,), "payload": ("a", [value]), "key": ("a",)}
            if context.payload in events:
                key = value if context.payload == "key" else ""
                context.emit(*events[context.payload], key=key)
            return (
                throw(ValueError(value))
                if context.payload == "error"
                else [context.payload and value]
            )

        self.cluster.ctl("secret", "set", "db", stdin="hunter-two")
        own_output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.work({"leak": leak})
        ended = self.ended(
            self.begin("leak", "", secrets=[{"name": "db"}], masking={"rules": [r"(?<=pin )\d+"]})
        )
        self.assertEqual((ended.result, ended.logs), (b'[""]', "*** pin *** password=***\n"))
        self.assertEqual(own_output.getvalue(), ended.logs)
        self.client.apply_job("leak", secrets=[{"name": "db"}], retries=1, retry={"delay": 0.01})
        for part in "name", "payload", "key", "result":
            failed = self.ended(self.begin("leak", part))
            self.assertIn(f"{part} contains the value of one of the job's secrets", failed.error)
            self.assertEqual(len(failed.attempts), 1)
            self.assertNotIn("hunter", str(failed))
        failed = self.ended(self.begin("leak", "error"))
        self.assertIn("ValueError: ***", failed.logs)
        self.assertNotIn("hunter", str(failed))

    def test_a_long_log_is_whole(self):
        lines = [f"{n} ä" for n in range(3000)] + ["", "€" * 6000]
        self.work({"talk": lambda context: [*map(context.log, lines)] and None})
        ended = self.ended(self.begin("talk"))
        self.assertEqual(ended.logs.replace("€\n€", "€€").splitlines(), lines)

    def test_limits_of_logs(self):
        self.work({"flood": lambda context: context.log("first\n" + "line\n" * 1000 + "last")})
        cut, failed = (
            self.ended(
                self.begin(
                    how.lower(), handler="flood", logs={"limit_bytes": 1024, "overflow": how}
                )
            )
            for how in ("TRUNCATE", "FAIL")
        )
        self.assertEqual(cut.state, api.Execution.COMPLETED)
        self.assertEqual(cut.log_dropped_bytes, 5 * (1000 - cut.logs.count("line")))
        gap = f"{cut.log_dropped_bytes} bytes of output were omitted"
        self.assertRegex(cut.logs, rf"^first\n(line\n)+{gap}.*\n(line\n)+last$")
        self.assertLessEqual(max(cut.log_bytes, failed.log_bytes), 1024)
        self.assertEqual(failed.attempts[0].reason, "OUTPUT_LIMIT")

    def test_an_endless_line_keeps_its_beginning_and_no_part_of_a_secret(self):
        def dots(context):
            for piece in "a" * 2000 + " ghp_", "Z" * 36, " more", "\n":
                print(piece, end="")
            print("done")

        own_output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.work({"dots": dots})
        logs = self.ended(self.begin("dots", logs={"limit_bytes": 1024})).logs
        self.assertRegex(logs, r"(?s)^a{500}.*were omitted[^Z]*done$")
        self.assertRegex(own_output.getvalue(), r"^a{2000}[^Z]*done$")

    def test_requests_for_retries(self):
        def ask(context):
            getattr(context, context.payload[0])(*context.payload[1:])
            raise OSError("busy")

        self.work({"ask": ask})
        self.assertEqual(
            self.ended(self.begin("ask", ["no_retry"], retry={"retries": 3})).attempt, 1
        )
        for request, outcome in (["retry_after", 600], "FAILED"), (["snooze", 600], "SNOOZED"):
            id = self.begin("ask", request)
            found = eventually(
                "a delay",
                lambda id=id: (one := self.client.execution(id)).state == one.DELAYED and one,
            )
            self.assertEqual(api.Attempt.Outcome.Name(found.attempts[0].outcome), outcome)
            self.assertGreater(found.waiting.until_time.seconds - found.create_time.seconds, 590)

    def test_a_snooze_warns_that_it_drops_the_follow_ups(self):
        def drop(context):
            context.enqueue("drop")
            context.snooze(600)
            return context.payload and throw(OSError())

        self.work({"drop": drop})
        for throws in False, True:
            id = self.begin("drop", throws)
            eventually(
                "the warning",
                lambda id=id: "follow-ups are dropped" in self.cluster.ctl("execution", "logs", id),
            )

    def test_an_unusable_result_is_not_retried(self):
        cases = {
            "1 MiB": lambda c: "x" * (2 << 20),
            "JSON": lambda c: {1},
            "never-created": lambda c: c.enqueue("never-created"),
            "priority": lambda c: c.enqueue("unusable", priority=77),
        }
        self.work({"unusable": lambda c: cases[c.payload](c)})
        for words in cases:
            ended = self.ended(self.begin("unusable", words, retry={"retries": 3}))
            self.assertEqual((ended.state, len(ended.attempts)), (ended.FAILED, 1))
            self.assertIn(words, ended.error)

    def test_a_result_that_cannot_be_stored_fails_without_a_retry_or_follow_ups(self):
        def nested(depth):
            return json.loads("[" * depth + "]" * depth)

        cases = [
            (float("nan"), None, "it is NaN"),
            ({"a": [1, -float("inf")]}, None, "/a/1 is -Infinity"),
            (nested(65), None, "/0" * 64 + " is nested more than 64 levels deep"),
            ([nested(63)] * 2, [nested(63)] * 2, ""),
            ({float("nan"): "Infinity", 1: (2,)}, {"NaN": "Infinity", "1": [2]}, ""),
            ({"\ud83c": "\udc80a\ud83c\udf89"}, {"\ufffd": "\ufffda🎉"}, ""),
        ]
        self.work({"lossy": lambda c: c.enqueue("after-lossy") or cases[c.payload][0]})
        self.client.ensure_job("after-lossy")
        self.client.apply_job("lossy", retries=1)
        for index, (_, result, problem) in enumerate(cases):
            id = self.begin("lossy", index)
            if problem:
                ended = self.ended(id)
                self.assertTrue(ended.error.endswith(f"as JSON: {problem}"), ended.error)
                self.assertEqual(len(ended.attempts), 1)
            else:
                self.assertEqual(self.client.result(id, 30), result)
        self.assertEqual(len(list(self.client.executions(job="after-lossy"))), 3)

    def test_only_a_completed_attempt_creates_its_follow_ups(self):
        def first(context):
            context.enqueue("second", [context.last_error, context.labels], priority=2)
            return context.attempt > 1 or throw(OSError("busy"))

        self.work({"first": first, "second": lambda c: c.payload})
        self.client.apply_job("first", retries=1, retry={"delay": 0.01})
        self.client.apply_job("second")
        self.client.result(self.client.enqueue("first", labels={"a": "b"}), 30)
        [second] = self.client.executions(job="second")
        self.assertEqual(self.client.result(second.id, 30), ["busy", {"a": "b"}])

    def test_a_completion_waits_for_a_full_queue(self):
        runs = []
        self.cluster.ctl("queue", "update", "narrow", "--depth-limit", "1")
        blocker = self.begin("unserved", queue="narrow")
        self.work({"filler": lambda c: runs.append(c.enqueue("unserved"))})
        with self.assertLogs("carillon") as logs:
            id = self.begin("filler", retry={"retries": 2})
            eventually("the warning", lambda: "narrow" in str(logs.output))
        self.assertIn("narrow", self.client.execution(id).report_error)
        self.client.cancel(blocker)
        self.assertEqual((self.ended(id).state, len(runs)), (api.Execution.COMPLETED, 1))

    def test_a_snooze_does_not_bring_the_last_attempt_closer(self):
        seen = []

        def run(context):
            seen.append(context.is_last_attempt)
            return context.snooze(1) if context.attempt == 1 else throw(OSError())

        self.work({"last": run})
        self.ended(self.begin("last", retry={"retries": 1, "delay": 0.01}))
        self.assertEqual(seen, [False, False, True])

    def test_a_hold(self):
        self.work({"spare": lambda context: context.hold(600, "job")})
        self.begin("spare")
        eventually(
            "the hold",
            lambda: self.client.call(api.QueueService.ListHolds, api.ListHoldsRequest()).holds,
        )

    def test_steps_and_pages_of_children(self):
        self.work(
            {
                "part": lambda c: c.payload,
                "sum": lambda c: [c.step, c.results, sum(one.result for one in c.children)],
            }
        )
        self.client.ensure_job("part")
        self.client.ensure_job("sum")
        parent = self.client.enqueue("sum", children=[{"job": "part", "payload": b"2"}] * 120)
        self.assertEqual(self.client.result(parent, 60), [None, {}, 240])
        self.client.ensure_job("flow", steps=[{"name": "part"}, {"name": "sum", "needs": ["part"]}])
        flow = self.ended(self.client.enqueue("flow", 5))
        [step] = self.client.executions(f"parent = {flow.id}", job="sum")
        self.assertEqual(self.client.result(step.id), ["sum", {"part": 5}, 5])

    def test_coroutines_on_the_programs_loop(self):
        worker, loops = carillon.Worker(self.cluster.addresses), []

        @worker.handler("nap")
        async def nap(context):
            loops.append(asyncio.get_running_loop())
            context.progress(50, "half")
            return await asyncio.sleep(context.payload or sys.exit(), "rested")

        def use():
            self.assertIn("exited", self.ended(self.begin("nap", 0)).error)
            id = self.begin("nap", 600)
            eventually("progress", lambda: self.client.execution(id).progress.message == "half")
            self.client.cancel(id)
            self.assertIn("CancelledError", self.ended(id).logs)
            last = self.begin("nap", 0.5)
            eventually("its start", lambda: len(loops) == 3)
            return last

        async def main():
            serving = asyncio.create_task(worker.serve())
            last = await asyncio.to_thread(use)
            serving.cancel()
            await asyncio.wait([serving])
            self.assertEqual(set(loops), {asyncio.get_running_loop()})
            self.assertEqual(self.client.result(last, 10), "rested")

        asyncio.run(main())
