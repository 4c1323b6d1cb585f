"""Walks the descriptors of all methods. A field without a case fails; `cases.py` has the kinds.

CARILLON_FIELDS, a regular expression over `METHOD:PATH`, selects cases."""

import json
import os
import re
import subprocess
import tempfile
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from nodes import BIN, eventually
from samples import one_in

from . import (  # noqa: F401, they add their cases
    cases_calendars,
    cases_consumers,
    cases_events,
    cases_executions,
    cases_hosts,
    cases_issuers,
    cases_notices,
    cases_plans,
    cases_pools,
    cases_secrets,
    cases_silences,
    cases_teams,
)
from .api import METHODS, Refused, leaves
from .cases import CASES, Repeats, Sent, Tested, Warns
from .node import node
from .trial import Trials, warnings
from .world import YEARLY, World, in_days

TESTS = Path(__file__).parents[2]
MANUAL = (TESTS.parent / "docs/reference/grpc.md").read_text()
SELECTED = re.compile(os.environ.get("CARILLON_FIELDS", ""))
# The deleted keys, each with a part of the advice in its error.
DELETED = {
    "inherit_values": "`inputs`",
    "strict_outputs": "`inputs`",
    "repeat_on_change": "on the steps",
    "cleanup_scope": "`undoes: none`",
    "interruption_uses_retry": "`onLost: fail`",
    "exact_integers": "`Number",
    "retry_scope": "`retries`",
    "scheduled_dead_letters": "`catchUp: each`",
}


def objections_to(cases):
    found = []
    with node() as api:
        trials = Trials(api)
        for name, path, field, case in cases:
            try:
                objection = trials.objection(name, path, field, case)
            except Refused as refusal:
                objection = f"its scene is refused: {refusal}"
            found += [f"{name}:{path}: {objection}"] if objection else []
    return found


class Fields(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.api = cls.enterClassContext(node())
        cls.fields = [(name, *leaf) for name, method in METHODS.items() for leaf in leaves(method)]

    def selected(self):
        return [one for one in self.fields if SELECTED.search(f"{one[0]}:{one[1]}")]

    def test_each_field_has_a_case_and_each_case_a_field(self):
        fields = {f"{name}:{path}" for name, path, _, kind in self.fields if not kind}
        cases = {f"{name}:{path}" for name in CASES for path in CASES[name]}
        self.assertGreater(len(fields), 700)
        self.assertEqual(" ".join(sorted(fields - cases)), "", "these fields need a case")
        self.assertEqual(" ".join(sorted(cases - fields)), "", "these cases have no field")

    def test_fields_do_what_their_cases_say(self):
        sent = [
            (name, path, field, case)
            for name, path, field, _ in self.selected()
            if isinstance(case := CASES.get(name, {}).get(path), Sent)
        ]
        # A node of a debug build gets slow with thousands of jobs and workers, so each takes a share.
        shares = [sent[start : start + 100] for start in range(0, len(sent), 100)]
        # A sample has whole shares, so each case finds the same records as in a full run.
        shares = one_in(4, shares)
        with ThreadPoolExecutor(2) as pool:
            objections = [one for found in pool.map(objections_to, shares) for one in found]
        self.assertEqual(len(objections), 0, "\n" + "\n".join(objections))

    def test_values_without_a_version_and_deleted_keys_are_refused(self):
        trials, deleted = Trials(self.api), set()
        for name, path, field, kind in self.fields:
            if kind in ("refused", "deleted"):
                with self.subTest(f"{name}:{path}"):
                    code, message = trials.refusal(name, path, field)
                    self.assertIn(field.name, message)
                    if kind == "refused":
                        self.assertEqual(code, "UNIMPLEMENTED", message)
                        continue
                    self.assertEqual(code, "INVALID_ARGUMENT", message)
                    self.assertRegex(message, f"{field.name} was removed. .*{DELETED[field.name]}")
                    deleted.add(field.name)
        self.assertEqual(deleted, set(DELETED))

    def test_a_mask_cannot_name_a_deleted_key(self):
        with self.assertRaisesRegex(Refused, "INVALID_ARGUMENT.*job.strict_outputs was removed"):
            self.api("UpdateJob", job={"name": World(self.api).job}, update_mask="strictOutputs")

    def test_a_reserved_field_number_is_refused(self):
        # The queue "q" with field 12, which was `aging`.
        with self.assertRaisesRegex(Refused, "does not recognize queue: field 12"):
            self.api.send("UpdateQueue", b"\x0a\x07\x0a\x01q\x62\x02\x08\x01")

    def test_the_only_edition_changes_nothing(self):
        w = World(self.api)
        stored = self.api("GetJob", job=w.job)
        for edition in 0, 2027:
            answer = self.api("UpdateJob", job=w.definition(edition=edition))
            self.assertEqual((answer["version"], answer.get("edition")), (stored["version"], 2027))
            self.api("RunCommand", command="true", edition=edition, validate_only=True)
        with self.assertRaisesRegex(Refused, "INVALID_ARGUMENT.*edition"):
            self.api("UpdateJob", job=w.definition(edition=2026))
        with self.assertRaisesRegex(Refused, "INVALID_ARGUMENT.*edition"):
            self.api("RunCommand", command="true", edition=2026, validate_only=True)

    def test_named_tests_exist(self):
        named = {one.test for all in CASES.values() for one in all.values() if type(one) is Tested}
        for test in sorted(named):
            with self.subTest(test):
                file, function = test.split(":")
                pattern = rf"(@Test(?:(?!func ).)*func |def (?=test_)){function}\("
                (path,) = [*TESTS.glob(file), *TESTS.glob(f"*/{file}")]
                self.assertTrue(re.search(pattern, path.read_text(), re.DOTALL))

    def test_the_manual_lists_fields_without_effect(self):
        for name, path, field, _ in self.fields:
            if isinstance(CASES.get(name, {}).get(path), Repeats | Warns):
                word = "returned" if "returned." in path else field.name
                self.assertRegex(MANUAL, rf"`[\w.]*\b{word}`", f"{name}:{path}")

    def test_a_poll_keeps_its_count_and_wait(self):
        w = World(self.api)
        began = time.monotonic()
        self.assertEqual(self.api("LeaseExecutions", session=w.session, wait="0.2s"), {})
        self.assertTrue(0.2 <= time.monotonic() - began < 20)
        for _ in range(3):
            w.enqueue()
        self.assertEqual(len(self.api("LeaseExecutions", session=w.session, count=2)["leases"]), 2)

    def test_a_stream_keeps_its_credit(self):
        w = World(self.api)
        for _ in range(3):
            w.enqueue()
        send, answers = self.api.converse("Work")
        self.addCleanup(send, None)
        send({"hello": w.hello()})
        next(answers)
        send({"credit": {"count": 2}})
        self.assertEqual([list(next(answers)) for _ in range(2)], [["lease"]] * 2)
        w.enqueue()
        self.assertEqual([one["state"] for one in w.executions()].count("RUNNING"), 2)

    def test_a_beat_reports_a_problem(self):
        send, answers = self.api.converse("Work")
        self.addCleanup(send, None)
        send({"hello": World(self.api).hello()})
        session = next(answers)["welcome"]["session"]
        for sent, shown in ("no\x1b disk", "no disk"), ("x" * 600, "x" * 512), ("", None):
            send({"sequence": 1, "beat": {"problem": sent}})
            next(answers)
            workers = {one["id"]: one for one in self.api("ListWorkers")["workers"]}
            self.assertEqual(workers[session].get("problem"), shown)

    def test_a_result_names_what_its_report_created(self):
        w = World(self.api)
        w.enqueue()
        send, answers = self.api.converse("Work")
        self.addCleanup(send, None)
        send({"hello": w.hello()})
        next(answers)
        send({"credit": {"count": 1}})
        lease = next(answers)["lease"]
        report = {key: lease[key] for key in ("execution", "token")}
        send({"sequence": 1, "complete": report | {"events": [{"name": f"{w.name}.made"}]}})
        self.assertEqual(next(answers)["results"]["results"][0]["created"], [w.events()[0]["id"]])

    def test_a_call_that_waits_returns_the_ended_execution(self):
        w = World(self.api)
        assert w.job and w.session

        def complete():
            w.end(eventually("an execution", w.executions)[0]["id"], completes=True)

        threading.Thread(target=complete).start()
        answer = self.api("ExecuteJob", job=w.job, wait=True)
        self.assertEqual(answer["state"], "COMPLETED")

    def test_a_batch_warns_once_of_each_field_and_keeps_equal_keys(self):
        w = World(self.api)
        item = {"job": w.job, "dedup_key": "k", "deduplication": {"conflict": "REFUSE"}}
        answers = self.api("EnqueueBatch", requests=[item | {"start_by_time": in_days(-1)}] * 3)
        first, second, third = answers["responses"]
        self.assertRegex(first["warnings"][0], "^start_by_time .*this item and 2 more")
        self.assertRegex(
            second["warnings"][0], "^deduplication.conflict REFUSE .*this item and 1 more"
        )
        self.assertEqual((third["disposition"], third.get("warnings")), ("KEPT", None))

    def test_fields_that_lack_their_companion_are_rejected(self):
        w = World(self.api)
        schedule = {"id": self.api("GetSchedule", schedule=w.schedule)["id"]}
        renamed = {"schedule": schedule | {"name": "other"}, "update_mask": "name"}
        moved = {"schedule": schedule | {"job": w.other_job}, "update_mask": "job"}
        retyped = {"selection": {"ids": [w.failed]}, "content_type": "a/b"}
        keyless = {"job": w.job, "deduplication": {"conflict": "KEEP"}}
        before = w.executions()
        for name, request, field in [
            ("ExecuteJob", {"job": w.job, "wait": True, "validate_only": True}, "wait"),
            ("UpdateSchedule", renamed, "schedule.name"),
            ("UpdateSchedule", moved, "schedule.job"),
            ("RequeueExecutions", retyped, "content_type"),
        ]:
            with self.subTest(name, field=field):
                self.assert_has_no_effect(field, name, **request)
        self.assertEqual(len(w.executions()), len(before))
        keyless["delay"] = "3600s"
        answers = [self.api("Enqueue", **keyless) for _ in range(2)]
        self.assertEqual([one["disposition"] for one in answers], ["CREATED", "KEPT"])

    def assert_has_no_effect(self, field, method, /, **request):
        with self.assertRaises(Refused) as caught:
            self.api(method, **request)
        code, message = caught.exception.args
        self.assertEqual(
            (code, message.split(":")[0]), ("INVALID_ARGUMENT", f"{field} has no effect")
        )

    def test_a_job_cannot_get_a_field_without_effect(self):
        for field, mask, fields in [
            (
                "concurrency.key_pointer",
                "concurrency.keyPointer",
                {"concurrency": {"key_pointer": "/a"}},
            ),
            ("retry.max_delay", "retry.maxDelay", {"retry": {"delay": "61s", "max_delay": "60s"}}),
            ("approval", None, {"approval": {}}),
            ("shell", "shell", {"shell": "/bin/bash"}),
            ("may_move", "mayMove", {"may_move": False}),
        ]:
            with self.subTest(field):
                w = World(self.api)
                job = w.definition(**fields)
                self.assert_has_no_effect(f"job.{field}", "CreateJob", job=job)
                self.assert_has_no_effect(f"jobs[0].{field}", "ApplyJobs", jobs=[job])
                assert w.job
                self.assert_has_no_effect(f"job.{field}", "UpdateJob", job=job)
                if mask:
                    self.assert_has_no_effect(
                        f"job.{field}", "UpdateJob", job=job, update_mask=mask
                    )
                self.assertEqual(warnings(self.api("UpdateJob", job=job, update_mask="labels")), [])

    def test_a_masked_update_is_judged_with_the_stored_fields(self):
        w = World(self.api)
        self.api("CreateJob", job=w.definition(concurrency={"limit_per_key": 1}))
        job = {"name": w.name, "concurrency": {"key_pointer": "/a"}}
        answer = self.api("UpdateJob", job=job, update_mask="concurrency.keyPointer")
        self.assertEqual((answer["concurrency"]["key_pointer"], warnings(answer)), ("/a", []))

    def test_a_stored_job_keeps_a_field_without_effect_until_it_changes(self):
        name = World(self.api).job
        slower = {"name": name, "retry": {"delay": "40000s"}}
        found = warnings(self.api("UpdateJob", job=slower, update_mask="retry.delay"))
        job = self.api("GetJob", job=name) | {"description": "new"}
        found += warnings(self.api("UpdateJob", job=job))
        found += warnings(self.api("ApplyJobs", jobs=[job]))
        found += warnings(self.api("UpdateJob", job=job, update_mask="description"))
        self.assertEqual([one.split()[0] for one in found], ["retry.max_delay"] * 3)
        job["retry"]["max_delay"] = "37000s"
        self.assert_has_no_effect("job.retry.max_delay", "UpdateJob", job=job)

    def test_a_retry_delay_may_equal_its_maximum_or_exceed_the_default(self):
        for delay, maximum in ("60s", "60s"), ("600s", "300s"):
            job = World(self.api).definition(retry={"delay": delay, "max_delay": maximum})
            self.assertEqual(warnings(self.api("CreateJob", job=job)), [])

    def test_an_update_of_only_the_name_and_a_resumed_session_warn(self):
        w = World(self.api)
        for name, request, field in [
            ("UpdateJob", {"job": {"name": w.job}, "update_mask": "name"}, "name"),
            ("OpenSession", {"hello": {"session": w.session, "capacity": 1}}, "capacity"),
        ]:
            with self.subTest(name):
                self.assertIn(f"{field} has no effect", warnings(self.api.send(name, request))[0])

    def test_what_only_attempts_use_is_rejected_beside_steps_unless_it_is_a_default(self):
        step, name = World(self.api).job, World(self.api).name
        self.api("CreatePool", pool={"name": name, "units": 1})
        job = {"name": name, "steps": [{"name": step}], "retry": {"retries": 1}}
        self.assert_has_no_effect("job.retry.retries", "CreateJob", job=job)
        found = warnings(self.api("CreateJob", job=job | {"retry": {"retries": 3}}))
        found += warnings(self.api("Enqueue", job=name, pools=[{"pool": name}]))
        self.assertEqual([one.split()[0] for one in found], ["retry.retries"])

    def test_clusterctl_locates_a_field_without_effect(self):
        name = World(self.api).name
        file = f"name: {name}\nhandler: a.sh\nmayMove: true\n"
        self.assertRegex(
            self.clusterctl("job apply -f -", given=file)[1],
            "line 3: mayMove: the field has no effect: the job has no steps",
        )
        manifest = f"name: {name}\ncapabilities:\n  jobs:\n    handlers:\n"
        manifest += f"      - name: {name}\n        command: id\n        maxOverrun: 1m\n"
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "module.yaml").write_text(manifest)
            self.assertRegex(self.clusterctl("module validate", folder)[0], ":7:.*no handler")
            self.assertRegex(
                self.clusterctl("module apply", folder)[1], "(?s)(?=.*\\b7\\b).*no handler"
            )

    def test_an_update_warns_only_of_what_its_mask_names(self):
        job = {"name": World(self.api).job, "target": {"mode": "ONE", "wave": 2}}
        self.assertNotIn("warnings", self.api("UpdateJob", job=job, update_mask="labels"))

    def test_only_a_sandbox_can_be_denied_the_network(self):
        job = b"\x0a\x03net\x2a\x01h" + b"\xc2\x01\x02\x40\x00"
        with self.assertRaisesRegex(Refused, "job.resources.network has no effect"):
            self.api.send("CreateJob", b"\x0a" + bytes([len(job)]) + job)
        name = World(self.api).name
        item = {"name": name, "command": "id", "resources": {"network": False}}
        manifest = {"name": name, "capabilities": {"jobs": {"handlers": [item]}}}
        create = f"job create {name} --command id --no-network"
        self.assertIn("resources.network has no effect", self.clusterctl(create)[1])
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "module.json").write_text(json.dumps(manifest))
            self.assertIn("network has no effect", self.clusterctl("module apply", folder)[1])
        self.assertIn("created", self.clusterctl(f"{create} --isolation sandbox")[0])

    def test_a_run_that_would_go_wrong_is_not_started(self):
        w, flow, remote = World(self.api), World(self.api).name, World(self.api).name
        self.api("CreateJob", job={"name": flow, "steps": [{"name": w.job}]})
        self.api("CreateJob", job={"name": remote, "command": "id", "launcher": "ssh"})
        everywhere, typo = {"mode": "ALL"}, {"required": "host = typo1 OR host = typo2"}
        cases = [
            ("target is unsafe", {"job": remote, "target": everywhere}),
            ("target.wave has no effect", {"job": w.job, "target": {"wave": 2}}),
            ("stop_after is unsafe", {"job": w.job, "target": everywhere | {"stop_after": 1}}),
            ("no host is named 'typo1'", {"job": w.job, "target": everywhere, "placement": typo}),
        ]
        cases += [
            ("excludes no host", {"job": w.job, "placement": {"required": selector}})
            for selector in ("host != typo", "NOT group.typo = true", "NOT (a = b OR host = typo)")
        ]
        calls = [(method, *case) for case in cases for method in ("Enqueue", "ExecuteJob")]
        calls += [
            ("EnqueueBatch", error, {"requests": [{"job": w.job}, one]}) for error, one in cases
        ]
        for error, one in cases[2:]:
            options = {key: value for key, value in one.items() if key != "job"}
            calls.append(("RunCommand", error, options | {"command": "id"}))
        calls.append(("Enqueue", "retry has no effect", {"job": flow, "retry": {"retries": 0}}))
        for method, error, request in calls:
            with self.subTest(method, error=error), self.assertRaisesRegex(Refused, error):
                self.api(method, **request)
        self.assertEqual(w.executions(), [])
        self.api("Enqueue", job=w.job, placement=typo)

    def test_a_filter_that_cannot_be_read_requeues_nothing(self):
        w = World(self.api)
        answer = self.api(
            "RequeueExecutions", selection={"ids": [w.failed], "filter": "colour = 1"}
        )
        self.assertEqual(answer["items"][0]["error"]["reason"], "EXECUTION_NOT_SELECTED")
        self.assertIn("colour", answer["warnings"][0])
        self.assertEqual(len(w.executions()), 1)

    def test_a_worker_learns_why_it_is_to_end_an_attempt(self):
        w = World(self.api)
        self.api("CancelExecution", execution=w.lease["execution"], reason="wrong rack")
        cancels = self.api("KeepAlive", session=w.session)["cancels"]
        self.assertEqual([one["reason"] for one in cancels], ["cancelled: wrong rack"])

    def test_a_renewal_names_the_running_attempts_whose_leases_have_ended(self):
        w = World(self.api)
        lease = {"execution": w.lease["execution"], "token": w.lease["token"]}

        def cancels(**more):
            answer = self.api("KeepAlive", session=w.session, held=[lease | more])
            return [(one["token"], one["void"]) for one in answer.get("cancels", [])]

        self.assertEqual(cancels(), [])
        self.api("CompleteExecution", session=w.session, complete=lease)
        self.assertEqual((cancels(), cancels(ended=True)), ([(lease["token"], True)], []))

    def test_a_handler_that_cannot_run_warns(self):
        w = World(self.api)
        for module, handler, words in [
            (w.module, "a.sh", None),
            (w.module, "b.sh", "which is not in the bundle"),
            (w.module, "a.sh --all", "takes no arguments"),
            ("", "/bin/true", "must be a relative path"),
        ]:
            job = w.definition(module=module, handler=handler)
            for name, request in [("CreateJob", {"job": job}), ("ApplyJobs", {"jobs": [job]})]:
                with self.subTest(name, handler=handler):
                    found = warnings(self.api(name, **request, validate_only=True))
                    self.assertEqual([words in one for one in found], [True] if words else [])

    def test_an_unknown_zone_is_rejected_without_a_schedule_too(self):
        w = World(self.api)
        self.assertEqual(warnings(self.api("CreateJob", job=w.definition(zone="Europe/Oslo"))), [])
        job = w.definition(zone="Mars/X")
        for name, request in [
            ("CreateJob", {"job": job | {"name": w.name + "b"}}),
            ("UpdateJob", {"job": job}),
            ("ApplyJobs", {"jobs": [job]}),
        ]:
            with self.subTest(name), self.assertRaisesRegex(Refused, "INVALID_ARGUMENT.*Mars/X"):
                self.api(name, **request)

    def test_a_job_that_passes_to_another_owner_warns(self):
        jobs = [World(self.api).definition()]
        for owner, is_dry, count in [
            ("a", False, 0),
            ("", False, 0),
            ("b", True, 1),
            ("b", False, 1),
        ]:
            found = warnings(self.api("ApplyJobs", jobs=jobs, owner=owner, validate_only=is_dry))
            self.assertEqual(["changes from 'a' to 'b'" in one for one in found], [True] * count)

    def test_the_answer_to_a_creation_has_the_next_run(self):
        job = World(self.api).definition(schedule="H 2 29 2 *", zone="Asia/Tokyo")
        made = self.api("CreateJob", job=job)
        stored = eventually(
            "a next run", lambda: self.api("GetJob", job=job["name"]).get("next_run_time")
        )
        self.assertEqual(made["next_run_time"], stored)

    def test_a_huge_text_is_refused_by_name(self):
        huge = "x" * 70_000
        for name, request, field in [
            ("GetJob", {"job": huge}, "job"),
            ("Enqueue", {"job": huge}, "job"),
            ("EnqueueBatch", {"requests": [{"job": huge}]}, "requests.job"),
            ("Work", {"hello": {"isolation": [huge]}}, "hello.isolation"),
        ]:
            with (
                self.subTest(name),
                self.assertRaisesRegex(Refused, f"{field}: the value is 70000 bytes long"),
            ):
                self.api.send(name, request)

    def test_clusterctl_prints_warnings_on_standard_error(self):
        name = World(self.api).name
        command = [BIN / "clusterctl", "job", "create", name, "--handler", "/bin/true"]
        environment = os.environ | {"CARILLON_ENDPOINTS": self.api.address}
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
        self.assertRegex(done.stderr, "^warning: .* must be a relative path .*--command.\n$")
        self.assertNotIn("warning", done.stdout)

    def clusterctl(self, line, *more, given=None, api=None):
        """Its standard output and its standard error."""
        environment = os.environ | {"CARILLON_ENDPOINTS": (api or self.api).address}
        command = [BIN / "clusterctl", *line.split(), *more]
        done = subprocess.run(
            command, env=environment, input=given, capture_output=True, text=True, check=False
        )
        return done.stdout, done.stderr

    def test_a_single_run_in_the_past_is_rejected_unless_it_is_stored(self):
        job = World(self.api).job
        past = {"job": job, "name": "a", "at_time": in_days(-1)}
        stored = past | {"at_time": time.strftime("%FT%TZ", time.gmtime(time.time() + 3))}
        made = self.api("CreateSchedule", schedule=stored)
        for method, request in [
            ("CreateSchedule", {"schedule": past | {"name": "b"}}),
            ("UpdateSchedule", {"schedule": past}),
            ("ApplyJobs", {"jobs": [{"name": job, "command": "true"}], "schedules": [past]}),
        ]:
            with self.subTest(method), self.assertRaisesRegex(Refused, "would never run"):
                self.api(method, **request)
        time.sleep(3)
        for name in {}, {"id": made["id"]}, {"job": "", "name": f"{job}/a"}:
            self.api("UpdateSchedule", schedule=stored | name)

    def test_past_times_and_idle_limits_of_a_schedule_warn(self):
        for fields, expected in [
            ({"at_time": in_days(2)}, []),
            ({"end_time": in_days(-1)}, ["end_time"]),
            ({"buffer_limit": 5}, ["buffer_limit"]),
            ({"buffer_limit": 5, "overlap": "BUFFER_ALL"}, []),
            ({"catch_up_limit": 5}, ["catch_up_limit"]),
            ({"catch_up_limit": 5, "catch_up": "EACH"}, []),
        ]:
            with self.subTest(fields):
                plain = {"job": World(self.api).job, "name": "a"}
                timing = {} if "at_time" in fields else {"cron": YEARLY}
                self.api("CreateSchedule", schedule=plain | {"cron": YEARLY})
                for answer in [
                    self.api("CreateSchedule", schedule=plain | timing | fields | {"name": "b"}),
                    self.api("UpdateSchedule", schedule=plain | timing | fields),
                ]:
                    self.assertEqual([one.split()[0] for one in warnings(answer)], expected)

    def test_a_past_start_by_time_warns(self):
        for days, expected in [(-1, ["start_by_time"]), (2, [])]:
            item = {"job": World(self.api).job, "start_by_time": in_days(days)}
            for answer in [self.api("Enqueue", **item), self.api("EnqueueBatch", requests=[item])]:
                self.assertEqual([one.split()[0] for one in warnings(answer)], expected)

    def test_the_range_of_a_setting_has_units(self):
        for setting, words in [
            ("session_ttl=0s", "use 1s or more"),
            ("session_ttl=1h", "1h is out of range: must be between 1s and 10m"),
            ("chain_depth=1001", "1001 is out of range: must be between 1 and 1000"),
        ]:
            self.assertIn(words, self.clusterctl(f"settings set {setting}")[1])

    def test_a_new_owner_is_an_update_and_finds_the_job(self):
        job = World(self.api).job
        file = self.clusterctl(f"job export {job}")[0]
        for flags, words in [
            ("--dry-run", "+ owner: team"),
            ("", f"job {job} updated: owner"),
            ("", "0 updated"),
        ]:
            printed = self.clusterctl(f"job apply -f - --owner team {flags}", given=file)[0]
            self.assertIn(words, printed)
        listed = self.clusterctl("job list -o name --filter", 'owner = "team"')[0]
        self.assertEqual(listed.split(), [job])

    def test_the_list_of_jobs_shows_schedules_of_any_name(self):
        job = World(self.api).job
        for name in "ab":
            self.api("CreateSchedule", schedule={"job": job, "name": name, "cron": YEARLY})
        self.assertIn(f"{YEARLY} (+1)", self.clusterctl("job list --filter", f'name = "{job}"')[0])

    def test_the_doctor_names_a_silent_worker_that_keeps_an_attempt(self):
        with node() as api:
            w = World(api)
            self.clusterctl(f"job update {w.job} --without-contact 1h", api=api)
            assert w.lease
            self.assertNotIn("silent workers", self.clusterctl("doctor", api=api)[0])
            self.clusterctl("settings set session_ttl=1s", api=api)
            eventually(
                "a finding", lambda: "silent workers" in self.clusterctl("doctor", api=api)[0]
            )
