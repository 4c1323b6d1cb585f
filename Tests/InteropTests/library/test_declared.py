"""Jobs that code declares, and what an apply keeps of an operator's changes."""

import sys
from unittest import mock

from library_case import Case, guide, run

import carillon
from carillon import _definitions, api

Change = api.ApplyJobsResponse.Item.Change


class Declared(Case):
    def apply(self, definitions, **options):
        jobs = carillon.Jobs(self._testMethodName[:40])
        for name, fields in definitions.items():
            jobs.job(name, **fields)(print)
        return {one.job: Change.Name(one.change) for one in self.client.apply_jobs(jobs, **options)}

    def job(self, name):
        return self.client.call(api.JobService.GetJob, api.GetJobRequest(job=name))

    def schedules(self, job):
        request = api.ListSchedulesRequest(job=job)
        page = self.client.call(api.ScheduleService.ListSchedules, request)
        return {one.name: one for one in page.schedules}

    def ctl(self, line):
        self.cluster.ctl(*line.split())

    def editing(self, *edits):
        """Makes each edit, which is a list of commands, just before one call of ApplyJobs."""
        call, edits = _definitions.call, iter(edits)

        def late(client, method, *arguments, **options):
            for line in next(edits, ()) if method == api.JobService.ApplyJobs else ():
                self.ctl(line)
            return call(client, method, *arguments, **options)

        return mock.patch.object(_definitions, "call", late)

    def test_an_edit_during_an_apply_is_kept_or_reported(self):
        for name, apply in {
            "raced": lambda **fields: self.client.apply_job("raced", **fields),
            "raced-set": lambda **fields: self.apply({"raced-set": fields}),
        }.items():
            apply(retries=1, schedule="@yearly")
            limit = f"job update {name} --concurrency "
            edit = [limit + "2", f"schedule create extra --job {name} --cron @yearly"]
            with self.editing(edit), self.assertNoLogs("carillon"):
                apply(retries=2, schedule="@monthly")
            job = self.job(name)
            self.assertEqual((job.retry, job.concurrency.limit), (api.RetryPolicy(retries=2), 2))
            crons = {key: one.cron for key, one in self.schedules(name).items()}
            self.assertEqual(crons, {"default": "@monthly", "extra": "@yearly"})
            with self.editing([limit + "3"], [limit + "4"]), self.assertLogs("carillon") as logs:
                apply(retries=3)
            self.assertIn("the edit may be lost", logs.output[0])

    def test_the_guide(self):
        self.write(guide("python-jobs"))
        run(sys.executable, "-m", "unittest", "test_reports", cwd=self.folder)
        self.assertEqual(self.spawn(sys.executable, "reports.py", "apply").wait(60), 0)
        weekly = self.schedules("sales-report")["weekly"]
        self.assertEqual((weekly.zone, weekly.payload), ("Europe/Berlin", b'{"days":7}'))
        worker = self.spawn(sys.executable, "reports.py")
        execution = self.client.enqueue("sales-report", {"days": 2})
        self.assertEqual(self.client.result(execution, 60), "the last 2 days")
        worker.terminate()
        self.assertEqual(worker.wait(60), 0)

    def test_apply_job_resets_only_what_code_had_set(self):
        many = {f"a,b.é{number}": "x" for number in range(30)}
        self.client.ensure_job("kept", retries=0, timeout=9, schedule="@yearly", labels=many)
        self.ctl("job update kept --concurrency 2 --notify ops@example.org --lost-limit 7")
        self.ctl("job update kept --attempt-timeout 1h")
        job = self.client.apply_job("kept", timeout=9)
        self.assertEqual((job.retry.retries, job.schedule, dict(job.labels)), (3, "", {}))
        self.assertEqual((job.concurrency.limit, job.retry.lost_limit), (2, 7))
        self.assertEqual((job.notify.to, job.timeouts.attempt.seconds), (["ops@example.org"], 9))
        job = self.client.apply_job("kept", replace=True)
        self.assertEqual((job.concurrency.limit, job.notify.to), (0, []))

    def test_an_edition_and_its_keys_leave_with_the_code(self):
        jobs = carillon.Jobs("editions", edition=2027)
        jobs.job("modern")(print)
        jobs.job("classic", edition=0)(print)
        self.assertEqual([one.after.edition for one in self.client.apply_jobs(jobs)], [2027, 0])
        for options in {}, {"replace": True}:
            self.client.apply_job("keys", command="x", edition=2027, stop_on_error=False)
            job = self.client.apply_job("keys", command="x", **options)
            self.assertFalse(job.HasField("edition") or job.HasField("stop_on_error"))
        self.ctl("job update keys --edition 2027")
        self.assertEqual(self.client.apply_job("keys", command="y").edition, 2027)

    def test_apply_job_names_the_options_that_it_keeps_from_an_earlier_library(self):
        old = api.Job(name="earlier", handler="earlier", schedule="@yearly")
        self.client.call(api.JobService.ApplyJobs, api.ApplyJobsRequest(jobs=[old]))
        with self.assertLogs("carillon") as logs:
            self.client.apply_job("earlier")
        self.assertIn("does not set (schedule)", "".join(logs.output))
        self.assertIn("set-by-code", self.job("earlier").labels)

    def test_a_job_can_have_the_maximum_number_of_labels(self):
        labels = {f"label-{number}": "x" for number in range(64)}
        self.client.ensure_job("labelled", labels=labels, schedule="@yearly")
        for wanted in labels, {"label-0": "x"}, labels:
            with self.assertLogs("carillon") as logs:
                job = self.client.apply_job("labelled", labels=wanted)
            self.assertEqual((dict(job.labels), job.schedule), (wanted, ""))
            self.assertIn("all its options are replaced", "".join(logs.output))

    def test_defaults_do_not_become_settings(self):
        steps = [{"name": "a", "command": "true"}]
        kinds = {}, {"command": "true"}, {"steps": steps}, {"schedule": "@reboot"}, {}
        for options in kinds:
            versions = {
                self.client.apply_job("kinds", replace=replace, **options).version
                for replace in (False, False, True)
            }
            self.assertEqual(len(versions), 1, options)

    def test_an_apply_removes_what_left_the_code_and_keeps_additions(self):
        yearly = {"cron": "@yearly", "payload": [1]}
        schedules = {"a": yearly, "b": yearly, "c": {"interval": {"every": 1, "unit": "year"}}}
        first = {"schedules": schedules, "schedule": "@yearly", "timezone": "Asia/Tokyo"}
        old = {"stays": {"retries": 9, **first}, "leaves": {}}
        self.assertEqual(self.apply(old), {"stays": "CREATED", "leaves": "CREATED"})
        self.ctl("job update stays --concurrency 2")
        self.ctl("job disable stays")
        self.ctl("schedule create extra --job stays --cron @yearly")
        self.ctl("schedule update stays/a --jitter 1m")
        self.ctl("schedule pause stays/a")
        self.assertEqual(self.apply(old), {"stays": "UNCHANGED", "leaves": "UNCHANGED"})
        waiting = self.client.enqueue("leaves")
        self.addCleanup(self.client.cancel, waiting)
        new = {"stays": {"schedules": {"a": {"cron": "@monthly"}}}}
        self.assertEqual(self.apply(new, dry_run=True, prune=False), {"stays": "UPDATED"})
        self.assertEqual(self.apply(new), {"stays": "UPDATED", "leaves": "DELETED"})
        job, found = self.job("stays"), self.schedules("stays")
        self.assertEqual((job.retry.retries, job.concurrency.limit, job.enabled), (3, 2, False))
        self.assertEqual(found.keys(), {"a", "extra"})
        a = found["a"]
        self.assertEqual(
            (a.cron, a.payload, a.zone, a.jitter.seconds), ("@monthly", b"", "UTC", 60)
        )
        self.assertTrue(a.HasField("pause"))
        # A deploy is rolled back while the deleted job still has an execution.
        self.assertEqual(self.apply(old), {"stays": "UPDATED", "leaves": "CREATED"})
        self.assertEqual(self.client.execution(waiting).state, api.Execution.PENDING)

    def test_a_set_takes_over_the_schedule_of_apply_job(self):
        self.client.apply_job("moved", schedule="@yearly")
        self.apply({"moved": {"schedules": {"new": {"cron": "@yearly"}}}})
        self.assertEqual(list(self.schedules("moved")), ["new"])

    def test_a_mistake_changes_nothing(self):
        for cls, text, options in [
            (carillon.InvalidArgument, "schedule wrong/default: ", {"schedule": "often"}),
            (carillon.InvalidArgument, "job wrong: ", {"priority": 77}),
            (TypeError, "did you mean 'cron'", {"schedules": {"a": {"corn": "@daily"}}}),
            (TypeError, "must map names", {"schedules": ["@daily"]}),
            (TypeError, "cannot have a command", {"command": "true"}),
        ]:
            self.assertRaisesRegex(cls, text, self.apply, {"right": {}, "wrong": options})
        self.assertRaises(carillon.NotFound, self.job, "right")
        self.assertRaisesRegex(ValueError, "declares no jobs", self.apply, {})
