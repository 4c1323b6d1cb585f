"""Jobs that code declares, and what an apply keeps of an operator's changes."""

import sys

from library_case import Case, guide, run

from carillon import api


class Declared(Case):
    def job(self, name):
        return self.client.call(api.JobService.GetJob, api.GetJobRequest(job=name))

    def schedules(self, job):
        request = api.ListSchedulesRequest(job=job)
        page = self.client.call(api.ScheduleService.ListSchedules, request)
        return {one.name: one for one in page.schedules}

    def ctl(self, line):
        self.cluster.ctl(*line.split())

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
        self.cluster.accept_recipients()
        self.ctl("job update kept --concurrency 2 --notify ops@example.org --lost-limit 7")
        self.ctl("job update kept --attempt-timeout 1h")
        job = self.client.apply_job("kept", timeout=9)
        self.assertEqual((job.retry.retries, job.schedule, dict(job.labels)), (3, "", {}))
        self.assertEqual((job.concurrency.limit, job.retry.lost_limit), (2, 7))
        self.assertEqual((job.notify.to, job.timeouts.attempt.seconds), (["ops@example.org"], 9))
        job = self.client.apply_job("kept", replace=True)
        self.assertEqual((job.concurrency.limit, job.notify.to), (0, []))

    def test_ensure_job_does_not_count_the_edition_as_a_difference(self):
        self.client.ensure_job("ensured")
        with self.assertNoLogs("carillon"):
            self.client.ensure_job("ensured", edition=2027)

    def test_apply_job_names_the_options_that_it_keeps_from_a_job_without_a_record(self):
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
