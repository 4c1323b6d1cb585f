"""An option has the same meaning as a flag of clusterctl, in a job file, in Python and in Node.js."""

import itertools
import json
import re
import shlex
from datetime import timedelta

from both_libraries import BothCase, Refused
from nodes import ROOT

import carillon
from carillon import api
from carillon._declared import without_record
from carillon.api.tables import ALIASES

TIME = "2040-03-28T02:30:00.123456+01:00"
STEP = {"name": "a", "command": "true"}
# The flags of `job create`, or a job file's keys if there is no flag, and the same as options.
JOBS = [
    ("--attempt-timeout 10m --total-timeout 1h30m", {"timeout": "10m", "total_timeout": "1h30m"}),
    ("--attempt-timeout 90s --kill-grace 1.5s", {"timeout": 90, "kill_grace": 1.5}),
    ("--start-within 1w --finish-within '1d 2h'", {"start_within": "1w", "finish_within": "1d 2h"}),
    ("--progress-timeout 5min --kill-grace 0", {"progress_timeout": "5min", "kill_grace": "0"}),
    ("--without-contact 6h --max-overrun 0s", {"without_contact": "6h", "max_overrun": 0}),
    ("--max-overrun 1m500ms --retries 0", {"max_overrun": "1m500ms", "retries": 0}),
    ("--attempt-timeout 90m", {"timeout": "1.5h"}),
    ("--rate 10/m --notify a@example.org", {"rate": "10/m", "notify": "a@example.org"}),
    ("--rate 100/5m --notify a@b.org,c@d.org", {"rate": "100/5m", "notify": "a@b.org, c@d.org"}),
    ("--rate 1/ms --notify a@b.org,c@d.org", {"rate": "1/ms", "notify": ["a@b.org", "c@d.org"]}),
    ("--notify a@b.org --notify-on ran-too-long", {"notify": {"to": "a@b.org", "on": "ran-too-long"}}),
    ("--schedule @yearly --zone Asia/Tokyo", {"schedule": "@yearly", "timezone": "Asia/Tokyo"}),
    ("--schedule @reboot", {"schedule": "@reboot"}),
    (
        "--concurrency 4 --concurrency-per-key 1 --concurrency-pointer /a",
        {"concurrency_per_key": 1, "concurrency_pointer": "/a", "concurrency": 4},
    ),
    ("--on db1 --target all", {"on": "db1", "target": "all"}),
    ("--on 'db1, db2' --target 3", {"on": "db1, db2", "target": 3}),
    ("--on a --on r=b --on 'x != y' --on c", {"on": ["a", "r=b", "x != y", "c"]}),
    ("--on 'rack = b4' --target one", {"on": "rack = b4", "target": "one"}),
    ("--target all --wave 25%", {"target": {"mode": "all", "wave": "25%"}}),
    ("--target all --wave 2", {"target": {"mode": "all", "wave": 2}}),
    (
        "--memory 512MiB --file-size 1g --scratch-size 4096 --cpu-time 1500ms",
        {
            "resources": {"memory_bytes": "512MiB", "file_bytes": "1g", "scratch_bytes": 4096}
            | {"cpu_milliseconds": 1500}
        },
    ),
    ("--cpu-time 90s", {"resources": {"cpu_milliseconds": "90s"}}),
    ("--log-size '20 KiB'", {"logs": {"limit_bytes": "20 KiB"}}),
    ("--on-duplicate after --approval admin", {"deduplication": "after", "approval": "admin"}),
    (
        "--secret a --secret b=B --secret c=file:C --secret d=fd:5 --secret e=env:E",
        {"secrets": ["a", "b=B", "c=file:C", "d=fd:5", "e=env:E"]},
    ),
    ("--pool spelt=2 --index-label a=/b", {"pools": "spelt=2", "indexed_labels": ["a=/b"]}),
    ("--pool spelt --index-label a", {"pools": ["spelt"], "indexed_labels": "a"}),
    ("--child-policy fail-parent --edition 2027", {"child_policy": "fail-parent", "edition": "2027"}),
    ("--on-lost fail", {"retry": {"on_lost": "fail"}}),
    *(
        ({"steps": steps}, {"steps": steps})
        for undoes in ("all", "none", ["a"])
        for steps in [[{**STEP, "on": "db1"}, {**STEP, "name": "b", "when": "failure", "undoes": undoes}]]
    ),
]  # fmt: skip
WINDOW = {"cron": "0 1 * * *", "span": "2h", "timezone": "Asia/Tokyo"}
SCHEDULES = [
    ("--every 300s", {"every": 300}),
    ("--every 5m", {"interval": {"every": 300}}),
    ("--every 1h30m --jitter 1m", {"every": "1h30m", "jitter": "1m"}),
    ("--every 1d --zone Asia/Tokyo", {"every": "1d", "timezone": "Asia/Tokyo"}),
    ("--every 2w --overlap buffer-one", {"interval": "2w", "overlap": "buffer-one"}),
    ("--every 1y", {"interval": {"every": 1, "unit": "year"}}),
    (f"--every 1mo --anchor {TIME}", {"anchor_time": TIME, "every": "1mo"}),
    (f"--at {TIME}", {"at": TIME}),
    ("--cron @yearly --end '2040-01-01 00:00z'", {"cron": "@yearly", "end_time": "2040-01-01 00:00z"}),
    ({"cron": "@yearly", "exclusions": [WINDOW]}, {"cron": "@yearly", "exclusions": [WINDOW]}),
]  # fmt: skip
# A flag, the same option, the values that both reject, and an example that the error shows.
MISTAKES = [
    ("--attempt-timeout", "timeout", ["10", "m", "-1s", "1h30", "10 minutes", "1mo", "١s"], "1h30m"),
    ("--rate", "rate", ["10", 10, "0/s", "10/0s", "10/", "/s", "1/2/s", "1/.5s", "1.5/s"], "100/5m"),
    ("--target", "target", ["some", 0, "1.5"], '"all"'),
    ("--on", "on", [" ", "rack="], "rack=b4"),
    ("--wave", "target.wave", ["0%", "101%", "half"], "25%"),
    ("--memory", "resources.memory_bytes", ["1MB", "1.5GiB", "MiB"], "512MiB"),
    ("--secret", "secrets", ["a=", "=A", "a=fd:x", "a=pipe:A"], "smtp=VARIABLE"),
    ("--pool", "pools", ["spelt=0", "=1"], "database=2"),
    ("--index-label", "indexed_labels", ["a=b"], "customer=/order"),
    ("--edition", "edition", ["newest", "none"], "2027"),
    ("--on-duplicate", "deduplication", ["drop"], "debounce"),
    ("--every", "every", ["300", "0s", "500ms", "1d2h", "0d", 0, 1.5, "often"], "1h30m"),
    ("--at", "at", ["2040-02-30T00:00Z", "2040-01-01T24:00Z", "soon"], "T02:30:00"),
]  # fmt: skip
OWN_FIELDS = "name|id|job|version|(create|update|next_run)_time|health|warning.*|to_be_computed"
NAMES = (f"spelt-{number}" for number in itertools.count())


def definition(message):
    """Returns the message without what differs between two jobs or schedules with the same options."""
    message = without_record(message)
    for field, _ in message.ListFields():
        if re.fullmatch(OWN_FIELDS, field.name):
            message.ClearField(field.name)
    return message


class Spellings(BothCase):
    def setUp(self):
        super().setUp()
        self.cluster.accept_recipients()

    def stored(self, kind, spelling):
        name = next(NAMES)
        if isinstance(spelling, dict):
            keys = (
                spelling
                if kind == "job"
                else {"handler": "h", "schedules": [{"name": "s", **spelling}]}
            )
            self.cluster.ctl("job", "apply", "-f", "-", stdin=json.dumps([{"name": name, **keys}]))
        elif kind == "job":
            self.cluster.ctl("job", "create", name, "--handler", "h", *shlex.split(spelling))
        else:
            self.client.apply_job(name)
            self.cluster.ctl("schedule", "create", "s", "--job", name, *shlex.split(spelling))
        return name

    def test_a_job_is_stored_alike(self):
        self.cluster.ctl("pool", "create", "spelt", "--units", 2)
        libraries = self.libraries()
        for flags, options in JOBS:
            expected = definition(self.job(self.stored("job", flags)))
            for library in libraries:
                with self.subTest(library.name, options=options):
                    handler = {} if "steps" in options else {"handler": "h"}
                    library.apply_job(name := next(NAMES), handler | options)
                    self.assertEqual(definition(self.job(name)), expected)

    def test_a_schedule_is_stored_alike(self):
        libraries = self.libraries()
        for flags, options in SCHEDULES:
            expected = definition(self.schedules(self.stored("schedule", flags))["s"])
            for library in libraries:
                with self.subTest(library.name, options=options):
                    name = next(NAMES)
                    library.apply_jobs(name, {name: {"schedules": {"s": options}}}, {})
                    self.assertEqual(definition(self.schedules(name)["s"]), expected)

    def test_a_mistake_is_rejected_everywhere_with_an_example(self):
        libraries, job = self.libraries(), next(NAMES)
        self.client.apply_job(job)
        for flag, path, values, example in MISTAKES:
            is_schedule = path in ("every", "at")
            command = (
                ("schedule", "create", "s", "--job", job) if is_schedule else ("job", "update", job)
            )
            for value in values:
                with self.subTest(flag, value=value):
                    self.cluster.ctl(*command, f"{flag}={value}", statuses=[64, 65])
                    options = value
                    for key in reversed(("schedules.s." * is_schedule + path).split(".")):
                        options = {key: options}
                    for library in libraries:
                        with self.assertRaisesRegex(Refused, f"(?i)invalid .*{example}"):
                            library.apply_jobs(job, {job: options}, {})

    def test_an_option_cannot_be_given_twice(self):
        for library, options in itertools.product(
            self.libraries(),
            [
                {"on": "a", "placement": {"required": "b = c"}},
                {"max_overrun": 1, "timeouts": {"max_overrun": 2}},
                {"target": {"wave": "5%", "wave_percent": 6}},
                {"schedules": {"s": {"every": 5, "interval": 6}}},
                {"schedules": {"s": {"every": 5, "cron": "@daily"}}},
                {"schedules": {"s": {"every": 5, "zone": "UTC", "timezone": "Asia/Tokyo"}}},
            ],
        ):
            with self.subTest(library.name, options=options):
                with self.assertRaisesRegex(Refused, "only one|cannot be combined"):
                    library.apply_jobs("twice", {"twice": options}, {})

    def test_requests_and_consumers_take_the_same_forms(self):
        for library in self.libraries():
            library.apply_job(name := next(NAMES), {})
            options = {"not_before": TIME, "on": "db1", "timeout": "1h30m"}
            found = self.client.execution(library.submit(name, 1, options)["execution"])
            self.assertEqual(found.not_before_time.ToJsonString(), "2040-03-28T01:30:00.123456Z")
            self.assertEqual(found.placement.required, 'host = "db1"')
            library.apply_consumer(name, "a.*", {"lagging_after": "1h30m", "filter": "key = a"})
            request = api.GetConsumerRequest(consumer=name)
            found = self.client.call(api.ConsumerService.GetConsumer, request)
            self.assertEqual(
                (found.lagging_after.seconds, found.filter.predicate), (5400, "key = a")
            )

    def test_python_takes_texts_for_waits_and_timedeltas_for_intervals(self):
        client = self.enterContext(carillon.Client(self.cluster.addresses, timeout="1m"))
        jobs = carillon.Jobs(name := next(NAMES))
        jobs.job(name, schedules={"s": {"every": timedelta(days=1)}})(print)
        client.apply_jobs(jobs, call_timeout="30s")
        self.assertEqual(
            self.schedules(name)["s"].interval, api.Interval(every=86400, unit="SECOND")
        )
        with self.assertRaisesRegex(TimeoutError, "within 0.05 s"):
            client.wait(client.enqueue(name, delay="1h"), "50ms")

    def test_the_libraries_have_every_short_key_of_job_files(self):
        source = (ROOT / "Sources/1-Values/Messages/JobKeys.swift").read_text()
        tables = re.findall(r"(\w+)\.typeName: \[(.*?)\]", source, re.DOTALL)
        self.assertGreaterEqual(len(tables), 4)
        for message, table in tables:
            known = {*ALIASES[message], *getattr(api, message).DESCRIPTOR.fields_by_name}
            for key in re.findall(r'"(\w+)":', table):
                self.assertIn(re.sub("[A-Z]", r"_\g<0>", key).lower(), known)
