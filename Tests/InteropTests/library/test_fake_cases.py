"""One table of cases for the fake clients of both libraries, and for a real node through each library."""

import itertools
import time

from both_libraries import BothCase, Refused

from carillon.api.tables import RANGES

DUPLICATE = "ALREADY_EXISTS", "DUPLICATE_EXECUTION", ""
NAMES = (f"case-{number}" for number in itertools.count())


def invalid(field):
    return "INVALID_ARGUMENT", "FIELD_INVALID", field


def rule(conflict, **fields):
    return {"deduplication": {"conflict": conflict, **fields}}


def single(conflict, **fields):
    return rule(conflict, key="all", **fields)


def submit(payload, expected, **options):
    """`expected` is an error, or the disposition with the execution's number in order of appearance."""
    return "submit", payload, options, expected


def work(expected, **script):
    """`expected` lists the payloads that the handler gets, and the dispositions of its own requests."""
    return "work", script, expected


def twice(second, **options):
    return [submit(1, "CREATED 0", **options), submit(2, second, **options)]


def keys(pointer, *pairs):
    return rule("keep", key_pointer=pointer), [submit(*pair) for pair in pairs]


HOUR = {"window": "1h"}
# Each case has the options of a job, and steps that end with their expected outcome.
CASES = {
    "no rule": ({}, twice("CREATED 1")),
    "a key without a rule": ({}, [*twice("KEPT 0", dedup_key="a"), submit(3, "CREATED 1", dedup_key="b")]),
    "the default key is the payload": (rule("keep"), [
        submit({"a": 1, "b": [{"c": 1, "d": 2}]}, "CREATED 0"), submit({"b": [{"d": 2, "c": 1}], "a": 1}, "KEPT 0"),
        submit([1, 2], "CREATED 1"), submit([2, 1], "CREATED 2"), submit(1, "CREATED 3"), submit("1", "CREATED 4"),
        submit(None, "CREATED 5"), submit({}, "KEPT 5")]),
    "also for a request's rule": ({}, [
        submit(1, "CREATED 0", **rule("replace")), submit(1, "REPLACED 0", **rule("replace")),
        submit(2, "CREATED 1", **rule("replace")), submit(1, "CREATED 2")]),
    "a request's pointer beats a constant key": (
        single("keep"), [submit([1], "CREATED 0"), submit([2], "CREATED 1", **rule("keep", key_pointer="/0"))]),
    "a constant key covers the job": (single("keep"), [*twice("KEPT 0"), ("payload", 0, 1)]),
    "an empty rule": ({"deduplication": {}}, twice("CREATED 1")),
    "the end frees the key": (single("keep"), [*twice("KEPT 0"), work([1]), submit(3, "CREATED 1")]),
    "so does a cancellation": (single("keep"), [submit(1, "CREATED 0"), ("cancel", 0, None), submit(2, "CREATED 1")]),
    "replace": (single("replace"), [*twice("REPLACED 0"), ("payload", 0, 2), work([2])]),
    "after replaces what waits": (single("after"), twice("REPLACED 0")),
    "refuse": (single("refuse"), twice(DUPLICATE)),
    "debounce": (single("debounce", **HOUR), [*twice("DEBOUNCED 0"), ("payload", 0, 2)]),
    "a window outlasts its execution": (
        single("throttle", **HOUR), [*twice("THROTTLED 0"), ("cancel", 0, None), submit(3, "THROTTLED 0")]),
    "a window closes": (
        single("throttle", window="1ms"),
        [submit(1, "CREATED 0"), ("sleep", None), submit(2, "KEPT 0"), ("cancel", 0, None), submit(3, "CREATED 1")]),
    "a request's own rule": ({}, twice("REPLACED 0", dedup_key="a", **rule("replace"))),
    "a request overrides the job": (single("keep"), twice(DUPLICATE, **rule("refuse"))),
    "a request inherits the window": (single("throttle", **HOUR), twice("DEBOUNCED 0", **rule("debounce"))),
    "a request drops the window": (single("debounce", **HOUR), twice("KEPT 0", **rule("keep"))),
    "a request's pointer": ({}, [submit([7], "CREATED 0", dedup_key="7"), submit([7], "KEPT 0", **rule("keep", key_pointer="/0"))]),
    "a key beats the pointer": (
        rule("keep", key_pointer="/0"), [submit([1], "CREATED 0"), submit([1], "CREATED 1", dedup_key="a")]),
    "a number is its text": keys(
        "/id", ({"id": 7}, "CREATED 0"), ({"id": "7"}, "KEPT 0"), ({"id": 8}, "CREATED 1"),
        ({"id": 0}, "CREATED 2"), ({"id": 0}, "KEPT 2"), ({"id": False}, "CREATED 3"), ({"id": "false"}, "KEPT 3")),
    "a missing key drops nothing": keys(
        "/id", *((one, f"CREATED {n}") for n, one in enumerate([{}, {"id": None}, {"id": ""}, 5] * 2))),
    "a key may be nested, and an object": keys(
        "/a~1b/0", ({"a/b": [{"n": 1}]}, "CREATED 0"), ({"a/b": [{"n": 1}, 2]}, "KEPT 0"), ({"a/b": [{"n": 2}]}, "CREATED 1")),
    "other hosts are not replaced": (
        single("replace"), [submit(1, "CREATED 0"), submit(2, "AFTER 1", on="db1"), submit(3, "REPLACED 1", on="db1")]),
    "a running execution keeps": (
        single("replace"), [submit(1, "CREATED 0"), work([1, "KEPT"], inside=[[2, {}]])]),
    "after runs once more": (
        single("after"), [submit(1, "CREATED 0"), work([1, "AFTER", "REPLACED", 3], inside=[[2, {}], [3, {}]])]),
    "a snoozed execution holds its key": (
        single("after"), [submit(1, "CREATED 0"), work([1], snooze=True), submit(2, "AFTER 1"), work([]),
                        ("cancel", 0, None), work([2])]),
    "a follow-up takes its cause's key": (
        single("keep"), [submit(1, "CREATED 0"), work([1, 2], follow_ups=[[2, {}], [3, {}]])]),
    "a batch keeps the first": (single("keep"), [("many", [1, 2], {}, [0, 0]), ("payload", 0, 1)]),
    "a batch replaces with the last": (single("replace"), [("many", [1, 2], {}, [0, 0]), ("payload", 0, 2)]),
    "a refused batch creates nothing": (
        rule("refuse", key_pointer="/0"),
        [submit([1], "CREATED 0"), ("many", [[2], [1]], {}, DUPLICATE), submit([2], "CREATED 1")]),
    "incomplete requests": ({}, [
        submit(1, invalid("deduplication.key"), dedup_key="a", **single("keep")),
        submit(1, invalid("deduplication.key"), **single("keep", key_pointer="/a")),
        submit(1, invalid("deduplication.window"), dedup_key="a", **rule("debounce")),
        submit(1, invalid("deduplication.window"), dedup_key="a", **rule("keep", **HOUR)),
        submit(1, invalid("deduplication.key_pointer"), dedup_key="a", **rule("keep", key_pointer="/a")),
        submit(1, invalid("deduplication.key_pointer"), **rule("keep", key_pointer="a")),
        submit(1, invalid("delay"), delay=1, not_before="2040-01-01T00:00Z"),
        submit(1, invalid("children[0].priority"), children=[{"job": "case-0", "priority": 10}]),
        ("many", [1], {"priority": 10}, invalid("requests[0].priority")),
        submit(1, "CREATED 0"),
    ]),
    "idempotency": ({}, [
        submit(1, "CREATED 0", idempotency_key="KEY"), submit(1, "CREATED 0", idempotency_key="KEY"),
        submit(2, ("INVALID_ARGUMENT", "IDEMPOTENCY_KEY_REUSED", ""), idempotency_key="KEY"),
    ]),
}  # fmt: skip
# What else a message needs, for a field to be valid.
COMPANIONS = {
    "deduplication.window": {"conflict": "throttle"},
    "rate.burst": {"permits": 1},
    "rate.period": {"permits": 1},
}
# Where a message is in its request.
PREFIXES = {"Job": "jobs[0].", "Schedule": "schedules[0].", "EnqueueRequest": ""}
PREFIXES |= {"EventDraft": "events[0].", "Consumer": "consumer."}
TEXTS = "description", "key", "_key", "_pointer"


def options_with(path, size):
    value = size
    if path.endswith(TEXTS) and "per_key" not in path:
        value = "/" + "é" * ((size - 1) // 2) + "x" * ((size - 1) % 2)
    elif path == "labels":
        value = {f"label-{number}": "x" for number in range(size)}
    outer, _, inner = path.partition(".")
    return {outer: {**COMPANIONS.get(path, {}), inner: value} if inner else value}


def outcome(operation, *arguments):
    try:
        return operation(*arguments)
    except Refused as error:
        return (error.code, error.reason, error.field) if error.code else str(error)


class Cases(BothCase):
    def subjects(self):
        """Yields the four clients, each with a function that gives it a set of jobs."""
        for library in self.libraries():
            yield library.name, library, lambda *values, one=library: one.apply_jobs(*values, {})
        for library in self.libraries(connected=False):
            yield f"fake {library.name}", library, library.fake

    def play(self, library, job, steps):
        ids = []

        def number(execution):
            if execution not in ids:
                ids.append(execution)
            return ids.index(execution)

        def one(payload, options):
            own_key = {"idempotency_key": job} if "idempotency_key" in options else {}
            found = library.submit(job, payload, options | own_key)
            return f"{found['disposition']} {number(found['execution'])}"

        operations = {
            "submit": one,
            "many": lambda *values: list(map(number, library.enqueue_many(job, *values))),
            "payload": lambda index: library.payload(ids[index]),
            "cancel": lambda index: library.cancel(ids[index]),
            "sleep": lambda: time.sleep(0.05),
            "work": lambda script: [
                seen if isinstance(seen, str) else seen[0] for seen in library.work(job, script)
            ],
        }
        return [outcome(operations[name], *values) for name, *values, _ in steps]

    def test_duplicates_have_the_same_fate(self):
        for subject, library, declare in self.subjects():
            for title, (options, steps) in CASES.items():
                with self.subTest(subject, case=title):
                    job = next(NAMES)
                    declare(job, {job: options})
                    self.assertEqual(self.play(library, job, steps), [one[-1] for one in steps])

    def test_the_limits_of_each_range_are_the_same(self):
        for subject, library, declare in self.subjects():
            declare(job := next(NAMES), {job: rule("keep")})
            for message, ranges in RANGES.items():
                for path, (low, high) in ranges.items():
                    sizes = {high: True, high + 1: False} | (
                        {low: True, low - 1: False} if low > 1 else {}
                    )
                    for size, is_valid in sizes.items():
                        with self.subTest(subject, message=message, path=path, size=size):
                            error = self.refusal(library, job, message, options_with(path, size))
                            self.assertEqual(
                                error, None if is_valid else invalid(PREFIXES[message] + path)
                            )

    def refusal(self, library, job, message, options):
        def apply(fields):
            return library.apply_jobs(job, {job: fields}, {"dry_run": True})

        operation = {
            "Job": lambda: apply(options),
            "Schedule": lambda: apply({"schedules": {"s": {"cron": "@yearly", **options}}}),
            "EnqueueRequest": lambda: library.submit(job, 1, options),
            "EventDraft": lambda: library.publish(job, options),
            "Consumer": lambda: library.apply_consumer(next(NAMES), "a", options),
        }[message]
        found = outcome(operation)
        return found if isinstance(found, tuple | str) else None

    def test_an_invalid_job_cannot_be_declared(self):
        for subject, _, declare in self.subjects():
            for options, field in [
                ({"priority": 10}, "priority"),
                (rule("debounce"), "deduplication.window"),
            ]:
                with self.subTest(subject, options=options):
                    found = outcome(declare, "invalid", {"invalid": options})
                    self.assertEqual(found, invalid(f"jobs[0].{field}"))
