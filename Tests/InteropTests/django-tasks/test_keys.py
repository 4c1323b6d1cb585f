"""A call has the same keys however it is spelled, and deduplication never mixes up results."""

import json
import threading
from datetime import timedelta
from unittest import mock

from django.core.management import CommandError
from django.tasks import default_task_backend as backend
from django.tasks.exceptions import InvalidTask
from django.utils import timezone
from django_case import ProjectCase, crashing_sender, manage
from nodes import eventually

from carillon import api
from carillon.django import Deduplicated, job
from carillon.django.models import DeduplicatedTask

WRAP = """
import functools
def wrap(function):
    return functools.wraps(function)(lambda *args, **kwargs: function(*args, **kwargs))
"""
ONE_KEY = "deduplication_key=[]"
#: A signature, a key, and groups of calls. Two calls have the same key if and only if they are in one group.
KEYS = [
    ("a, b=2", "/args/0", [["7", "a=7", "'7', 3", "b=1, a=7"], ["8"], ["a=9"]]),
    ("a, b=2", "/kwargs/b", [["1", "1, 2", "1, b=2"], ["1, 3", "b=3, a=0"]]),
    ("a, /, *, b=2", "a", [["1", "1, b=5"], ["2"]]),
    ("a, *, b=2", "b", [["1", "2, b=2"], ["1, b=3"]]),
    ("a, *rest", "/args/2", [["1, 2, 3", "0, 0, 3, 4"], ["1, 2, 4"]]),
    ("a, *rest", "rest", [["1, 2", "2, 2"], ["1"], ["1, 2, 3"]]),
    ("a, **more", "x", [["1, x=1", "a=2, x=1"], ["1, x=2"]]),
    ("context, a", "/args/0", [["1", "a=1"], ["2"]]),
    ("a", "/args/0/id", [["{'id': 1}", "a={'id': 1, 'x': 2}"], ["{'id': 2}"]]),
    (
        "a",
        "a",
        [["{'x': 1, 2: 2}", "a={'2': 2, 'x': 1}"], ["[1]", "(1,)"], ["'é' * 200"], ["'\\0'"]],
    ),
    ("a, b, c=0", ["b", "a"], [["1, 2", "b=2, a='1', c=5"], ["2, 1"], ["'1,2', ''"]]),
    ("a=1, b=(1,), *c, **d", "*", [["", "1", "b=[1]"], ["True"], ["'1'"], ["1, [1], 2"], ["c=2"]]),
    ("a, b=object()", "*", [["'x' * 999", "a='x' * 999"], ["'x' * 998"], ["1"], ["1, None"]]),
]


def payload_of(execution):
    return json.loads(execution.payload)


class Keys(ProjectCase):
    def test_keys_do_not_depend_on_the_spelling_of_the_call(self):
        source = WRAP
        for number, (signature, key, _) in enumerate(KEYS):
            options = f"concurrency_key={key!r}, fairness_key={key!r}"
            if key[0] == "/":
                options = (
                    f"concurrency_per_key=1, concurrency_pointer={key!r}, fairness_pointer={key!r}"
                )
            for name, decorator in ("plain", ""), ("wrapped", "@wrap\n"):
                source += f"@job({options})\n@task(takes_context={'context' in signature})\n"
                source += f"{decorator}def {name}{number}({signature}): pass\n"
        app = self.deploy(source)
        self.assertEqual([one for one in backend.check() if one.id != "carillon.W004"], [])
        for number, (signature, key, groups) in enumerate(KEYS):
            for name in f"plain{number}", f"wrapped{number}":
                with self.subTest(name=name, signature=signature, key=key):
                    found = [{self.keys(app, name, call) for call in group} for group in groups]
                    self.assertEqual([len(keys) for keys in found], [1] * len(groups))
                    self.assertEqual(len(set().union(*found) - {""}), len(groups))

    def keys(self, app, name, call):
        result = eval(f"{name}.enqueue({call})", vars(app))
        execution = self.execution(result)
        self.assertEqual(execution.fairness_key, execution.concurrency_key)
        # The keys travel beside the payload, which stays as the caller has spelled it.
        sent = json.loads(json.dumps({"args": result.args, "kwargs": result.kwargs}))
        self.assertEqual(payload_of(execution), sent)
        return execution.concurrency_key

    def test_calls_with_one_key_do_not_overlap(self):
        app = self.deploy("""
            @job(concurrency_key="account")
            @task
            def sync(account):
                calls.append(account)
                release.wait(60)
        """)
        results = app.sync.enqueue(7), app.sync.enqueue(account=7), app.sync.enqueue(account=8)
        self.start_worker()
        eventually("both accounts", lambda: sorted(app.calls) == [7, 8])
        self.assertEqual([app.sync.get_result(one.id).status for one in results].count("READY"), 1)
        app.release.set()
        self.assertEqual({self.finished(one).status for one in results}, {"SUCCESSFUL"})

    def test_the_keys_follow_an_operators_pointers(self):
        app = self.deploy("@job(concurrency_key='a')\n@task\ndef f(a, b): pass")
        with crashing_sender():
            stored = app.f.enqueue(1, 2)
        self.edit("f", concurrency={"limit_per_key": 1, "key_pointer": "/kwargs/b"})
        self.relay()
        for result in stored, app.f.enqueue(1, 2):
            self.assertEqual(self.execution(result).concurrency_key, "2")

    def test_a_worker_without_the_function_sends_the_keys_of_the_caller(self):
        app = self.deploy("@job(concurrency_key='a')\n@task\ndef f(a): pass")
        with crashing_sender():
            result = app.f.enqueue(1)
        self.define("")
        self.relay()
        self.assertEqual(self.execution(result).concurrency_key, "1")

    def test_rate_keys_and_labels_are_found_in_every_spelling(self):
        app = self.deploy("""
            @job(rate={"permits": 1, "period": 3600, "key_pointer": "/kwargs/b"},
                 indexed_labels=[{"key": "first", "pointer": "/args/0"}])
            @task
            def f(a, b="x", c=0):
                return a, b, c
        """)
        self.start_worker()
        started = [self.finished(one) for one in (app.f.enqueue(1, "y", 3), app.f.enqueue(a=2))]
        self.assertEqual([one.return_value for one in started], [[1, "y", 3], [2, "x", 0]])
        limited = app.f.enqueue(4, b="y"), app.f.enqueue(5, "x")
        self.finished(app.f.enqueue(6, "z"))
        self.assertEqual([app.f.get_result(one.id).status for one in limited], ["READY"] * 2)
        found = self.client.executions('labels.first = "2"', job=f"{self.name}.app.f")
        self.assertEqual([one.id for one in found], [self.execution(started[1]).id])

    def test_a_replacement_brings_its_own_concurrency_key(self):
        app = self.deploy("""
            @job(deduplication={"conflict": "replace"}, deduplication_key="a", concurrency_key="b")
            @task
            def f(a, b): pass
        """)
        app.f.enqueue(1, "old")
        self.assertEqual(self.execution(app.f.enqueue(1, "new")).concurrency_key, "new")

    def test_a_scheduled_run_has_the_keys_of_an_equal_call(self):
        app = self.deploy(
            """
            @job(concurrency_key="b", deduplication={"conflict": "keep"}, schedules={
                name: {"cron": "@yearly", "payload": {"args": [name]}} for name in "xy"})
            @task
            def f(a, b=5):
                return a, b
            """
        )
        self.assertEqual(backend.check(), [])
        for name in "xy":
            request = api.TriggerScheduleRequest(schedule=f"{self.name}.app.f/{name}")
            self.client.call(api.ScheduleService.TriggerSchedule, request)
        duplicate = app.f.enqueue(a="x")
        runs = self.client.executions(job=f"{self.name}.app.f")
        self.assertEqual([self.client.execution(one.id).concurrency_key for one in runs], ["5"] * 2)
        self.start_worker()
        self.assertEqual(self.finished(duplicate).return_value, ["x", 5])

    def test_the_checks_find_keys_that_do_not_work(self):
        keep = 'deduplication={"conflict": "keep"}'
        daily = 'schedules={"s": {"cron": "@daily", "payload": {"args": [1]}}}'
        tenant = {"JOBS": {"fairness_pointer": "/kwargs/tenant"}}
        for options, function, settings, ids in [
            ('concurrency_pointer="/account"', "def f(account)", {}, ["E003"]),
            ('concurrency_pointer="/kwargs/b"', "@wrap\ndef f(a)", {}, ["W001"]),
            ('concurrency_pointer="/args/1"', "def f(a, *, b)", {}, ["E003"]),
            ('concurrency_pointer="/args"', "def f(a)", {}, ["E003"]),
            ('fairness_pointer="/kwargs/a"', "def f(a, /)", {}, ["E003"]),
            ('rate={"permits": 1, "key_pointer": "/args/00"}', "def f(a)", {}, ["E003"]),
            ('deduplication={"key_pointer": "/args"}', "def f(a)", {}, []),
            ('concurrency_key="b"', "def f(a)", {}, ["E002"]),
            ('deduplication_key="b"', "@wrap\ndef f(a, b)", {}, ["W004"]),
            ('concurrency_key=["b", "c"]', "@wrap\ndef f(a, b, *, c)", {}, ["W004"]),
            ('deduplication_key="c"', "@wrap\ndef f(a, b, *, c)", {}, []),
            ('deduplication_key="*"', "@wrap\ndef f(a, b)", {}, []),
            (keep, "def f()", {}, []),
            (keep, "def f(a)", {}, []),
            (f"{keep}, deduplication_key=[]", "def f(a)", {}, []),
            (f'{daily}, concurrency_key="a"', "def f(a)", {}, []),
            (f'{daily}, concurrency_key="a"', "@wrap\ndef f(a)", {}, ["W003"]),
            ("", "def f(a)", tenant, ["E003"]),
            ("", "def g(tenant): pass\n@task\ndef f(a)", tenant, []),
        ]:
            with self.subTest(options=options, function=function, settings=settings):
                self.define(f"{WRAP}\n@job({options})\n@task\n{function}: pass", **settings)
                self.assertEqual(
                    [one.id for one in backend.check()], [f"carillon.{i}" for i in ids]
                )
        app = self.define("@job(deduplication_key='b')\n@task\ndef f(a): pass")
        self.assertRaisesRegex(CommandError, r"'b' is not one of .*\(a\)", manage, "check")
        self.assertRaises(InvalidTask, app.f.enqueue, 1)
        for options in {"concurrency_key": 0}, {"fairness_key": "a", "fairness_pointer": "/args/0"}:
            self.assertRaises(TypeError, job, **options)


class Deduplication(ProjectCase):
    def export(self, rule, options="", **settings):
        source = f"""
            @job(deduplication={rule!r}, {options})
            @task
            def export(account, format="csv"):
                calls.append([account, format])
                return account, format
        """
        return self.deploy(source, **settings)

    def outcome(self, result):
        if self.finished(result).status == "SUCCESSFUL":
            return result.return_value
        return result.errors[-1].exception_class

    def test_only_calls_with_equal_arguments_share_a_result(self):
        one, two, pdf = [1, "csv"], [2, "csv"], [1, "pdf"]
        keep, replace, no = {"conflict": "keep"}, {"conflict": "replace"}, Deduplicated
        cases = [
            (keep, "", [one, two, one, pdf]),
            (keep, ONE_KEY, [one, no, one, no]),
            (None, "deduplication_key='*'", [one, two, one, pdf]),
            ({"key_pointer": "/args/0"}, "", [one, two, one, no]),
            (replace, "deduplication_key='account'", [no, two, no, pdf]),
        ]
        for rule, options, outcomes in cases:
            with self.subTest(rule=rule, options=options):
                app = self.export(rule, options)
                calls = (
                    ([1], {}),
                    ([2], {}),
                    ([], {"format": "csv", "account": 1}),
                    ([1, "pdf"], {}),
                )
                results = [app.export.enqueue(*args, **kwargs) for args, kwargs in calls]
                self.start_worker()
                self.assertEqual(list(map(self.outcome, results)), outcomes)
                ran = {tuple(outcome) for outcome in outcomes if outcome is not no}
                self.assertEqual(sorted(map(tuple, app.calls)), sorted(ran))
                self.assertEqual(app.export.get_result(results[1].id).args, [2])
                self.doCleanups(), self.setUp()

    def test_a_parameters_default_is_a_key(self):
        by_name, by_index = {"key_pointer": "/kwargs/format"}, {"key_pointer": "/args/1"}
        rate = 'rate={"permits": 9, "key_pointer": "/kwargs/format"}'
        for rule, options in [
            (by_name, ""),
            (by_index, ""),
            (by_name, rate),
            (None, "deduplication_key='format'"),
        ]:
            with self.subTest(rule=rule, options=options):
                self.name += "x"
                export = self.export(rule, options).export
                export.enqueue(1), export.enqueue(2)
                export.enqueue(3, format="csv"), export.enqueue(4, "csv")
                self.assertEqual([args[0] for args in self.waiting()], [1])

    def test_an_argument_from_a_decorator_does_not_make_calls_duplicates(self):
        for key, calls, count in [
            ("account", ["1, 'mon'", "2, 'mon'"], 2),
            (["account", "day"], ["1, 'mon'", "2, 'mon'"], 2),
            ("*", ["1", "1, 0", "1, 0"], 2),
            ("account", ["account=1, day='mon'", "account=1", "account=2"], 2),
        ]:
            with self.subTest(key=key, calls=calls):
                self.name += "x"
                app = self.deploy(f"""
                    import functools
                    @job(deduplication_key={key!r})
                    @task
                    @lambda f: functools.wraps(f)(lambda *args, **kwargs: f("c", *args, **kwargs))
                    def export(client, account=0, day=None): pass
                """)
                for call in calls:
                    eval(f"export.enqueue({call})", vars(app))
                self.assertEqual(len(self.waiting()), count)

    def starts(self, now):
        """Returns the number of days until each execution starts, by the format in its payload."""
        found = self.client.executions(job=f"{self.name}.app.export")
        return {
            payload_of(one)["args"][1]: max(
                0, round((one.not_before_time.seconds - now.timestamp()) / 86400)
            )
            for one in (self.client.execution(one.id) for one in found)
        }

    def test_a_call_starts_at_its_own_time(self):
        now = timezone.now()
        for rule in "keep", "throttle", "replace", "after", "debounce":
            window = {"window": 60} if rule in ("throttle", "debounce") else {}
            for key in "'account'", "[]":
                for first, second in (1, 7), (7, 1), (0, 1), (1, 0), (1, -1), (1, 1), (0, -1):
                    with self.subTest(rule=rule, key=key, days=(first, second)):
                        self.name = f"{self.name.partition('-')[0]}-{rule}{len(key)}{first}{second}"
                        options = f"deduplication_key={key}"
                        app = self.export({"conflict": rule, **window}, options)
                        for name, days in ("old", first), ("new", second):
                            run_after = now + timedelta(days) if days else None
                            app.export.using(run_after=run_after).enqueue(1, name)
                        expected = {"old": first, "new": max(second, 0)}
                        if rule not in ("keep", "throttle"):
                            del expected["old"]
                        elif first == expected["new"]:
                            del expected["new"]
                        self.assertEqual(self.starts(now), expected)

    def test_a_running_task_drops_only_an_immediate_replacement(self):
        app = self.deploy("""
            @job(deduplication={"conflict": "replace"}, deduplication_key="account")
            @task
            def export(account, format):
                calls.append(format)
                release.wait(60)
        """)
        now, export = timezone.now(), app.export
        self.start_worker()
        export.enqueue(1, "running")
        eventually("the start", lambda: app.calls)
        export.enqueue(1, "dropped")
        self.assertEqual(self.starts(now), {"running": 0})
        export.using(run_after=now + timedelta(1)).enqueue(1, "later")
        self.assertEqual(self.starts(now), {"running": 0, "later": 1})
        last = export.enqueue(1, "now")
        app.release.set()
        self.finished(last)
        self.assertEqual(app.calls, ["running", "now"])

    def test_a_worker_removes_the_delay_that_a_dead_sender_has_left(self):
        now, export = timezone.now(), self.export({"conflict": "replace"}, ONE_KEY).export
        export.using(run_after=now + timedelta(1)).enqueue(1, "old")
        with mock.patch.object(backend.outbox, "_start_now", side_effect=SystemExit):
            self.assertRaises(SystemExit, export.enqueue, 1, "new")
        self.relay()
        self.assertEqual(self.starts(now), {"new": 0})

    def test_a_final_status_of_a_duplicate_never_changes(self):
        app = self.export({"conflict": "replace"}, ONE_KEY)
        first, _ = app.export.enqueue(1), app.export.enqueue(2)
        self.assertEqual(app.export.get_result(first.id).status, "READY")
        app.export.enqueue(1)
        self.edit("export", deduplication={"conflict": "KEEP", "key": "*"})
        dropped = app.export.get_result(app.export.enqueue(3).id)
        self.assertEqual((dropped.status, dropped.attempts), ("FAILED", 0))
        self.start_worker()
        self.assertEqual(self.outcome(first), [1, "csv"])

    def test_an_operators_rule_without_a_key_compares_the_arguments(self):
        app = self.export({"conflict": "keep"}, ONE_KEY)
        self.edit("export", deduplication={"conflict": "KEEP"})
        later = app.export.using(run_after=timezone.now() + timedelta(hours=1))
        for task in app.export, later:
            task.enqueue(1), task.enqueue(2), task.enqueue(1, "csv")
        self.assertEqual(len(list(self.client.executions(job=f"{self.name}.app.export"))), 4)

    def test_a_duplicate_that_an_earlier_release_recorded_shares_only_a_result_with_its_key(self):
        for rule, options, outcome in (
            ({"conflict": "keep"}, ONE_KEY, Deduplicated),
            ({"key_pointer": "/args/0"}, "", [1, "csv"]),
        ):
            app = self.export(rule, options)
            _, second = app.export.enqueue(1), app.export.enqueue(1)
            DeduplicatedTask.objects.filter(id=second.id).update(payload=None, was_dropped=None)
            self.start_worker()
            self.assertEqual(self.outcome(second), outcome)
            self.doCleanups(), self.setUp()

    def waiting(self):
        found = self.client.executions(job=f"{self.name}.app.export", include_payloads=True)
        return sorted(payload_of(one)["args"] for one in found)

    def test_a_task_that_cannot_be_sent_neither_blocks_nor_replaces_later_ones(self):
        rule = {"conflict": "debounce", "window": 3600}
        app = self.export(rule, "deduplication_key='account'", TIMEOUT=3)
        self.cluster.ctl("queue", "update", self.name, "--depth-limit", "1")
        full = app.export.using(queue_name=self.name)
        full.enqueue(0, "old")
        with self.assertLogs("carillon"):
            old, _ = full.enqueue(1, "old"), full.enqueue(2, "old")
        backend.outbox.rows.update(next_try=timezone.now() + timedelta(minutes=1))
        app.export.enqueue(1, "new"), app.export.enqueue(3, "new")
        self.assertEqual(self.waiting(), [[0, "old"], [1, "new"], [3, "new"]])
        self.cluster.ctl("queue", "update", self.name, "--depth-limit", "9")
        backend.outbox._full_queues.clear()
        self.relay()
        self.assertEqual(self.waiting(), [[0, "old"], [1, "new"], [2, "old"], [3, "new"]])
        self.assertEqual(app.export.get_result(old.id).args, [1, "old"])

    def test_the_task_of_a_dead_sender_does_not_replace_a_later_one(self):
        app = self.export({"conflict": "debounce", "window": 3600}, ONE_KEY)
        with crashing_sender():
            app.export.enqueue(1)
        app.export.enqueue(2)
        self.relay()
        self.assertEqual(self.waiting(), [[2]])

    def test_a_task_does_not_overtake_one_that_a_worker_is_sending(self):
        app = self.export({"conflict": "debounce", "window": 3600}, ONE_KEY)
        with crashing_sender():
            app.export.enqueue(1)
        backend.outbox.rows.update(error="an earlier try has failed")
        self.assertTrue(backend.outbox._claim(backend.outbox.rows.get()))
        app.export.enqueue(2)
        backend.outbox.send_due(threading.Event())
        self.assertEqual(self.waiting(), [])
