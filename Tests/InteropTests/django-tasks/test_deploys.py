"""Options, renames and deletions reach the tasks that are waiting, and none is stranded silently."""

import sys
import tempfile
from pathlib import Path
from unittest import mock

from django.core.management import CommandError, call_command
from django.tasks import default_task_backend as backend
from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist, TaskResultMismatch
from django.test import override_settings
from django_case import ProjectCase, crashing_sender, manage

from carillon import api

OLD = "@task\ndef remind(user): return user\n"
NEW = "@task\ndef send(user): return -user\n"


class Deploys(ProjectCase):
    def enqueue_two(self, app):
        """Returns the IDs of a task that waits in the cluster, and of one that waits in the database."""
        sent = app.remind.enqueue(1)
        with crashing_sender():
            return sent.id, app.remind.enqueue(2).id

    def assert_run(self, app, ids):
        self.relay()
        self.start_worker()
        values = [self.finished(app.send.get_result(id)).return_value for id in ids]
        self.assertEqual(values, [-1, -2])

    def test_an_apply_says_how_many_tasks_it_strands_and_its_advice_works(self):
        ids = self.enqueue_two(self.deploy(OLD))
        app = self.define(NEW)
        for flags in ["--dry-run"], []:
            output = manage("carillon_apply", *flags)
            self.assertRegex(output, r'2 tasks wait for .*@job\(name="app.remind"\).*job rename')
        for id in ids:
            orphan = backend.get_result(id)
            self.assertEqual((orphan.status, orphan.task.module_path), ("READY", "app.remind"))
            orphan.refresh()
            self.assertRaises(InvalidTask, orphan.task.enqueue, 1)
            self.assertRaisesRegex(TaskResultMismatch, "app.remind", app.send.get_result, id)
        self.assertNotIn("remind: created", manage("carillon_apply"))
        self.assert_run(self.deploy(f'@job(name="app.remind")\n{NEW}'), ids)

    def test_edition_2027_strands_tasks_only_with_a_flag(self):
        for before, after, is_sent in (2027, 2027, False), (None, 2027, True), (2027, None, True):
            self.name += "x"
            app = self.deploy(OLD, EDITION=before)
            with crashing_sender():
                app.remind.enqueue(1)
            if is_sent:
                self.relay()
            self.define(NEW, EDITION=after)
            for flags in ["--dry-run"], []:
                with self.assertRaisesRegex(CommandError, "(?s)1 task waits.*--orphan"):
                    manage("carillon_apply", *flags)
            self.assertIn("send: created", manage("carillon_apply", "--no-prune"))
            self.assertRegex(manage("carillon_apply", "--orphan"), "(?s)1 task waits.*deleted")

    def test_an_apply_that_deletes_nothing_does_not_report_a_deletion(self):
        self.deploy(OLD, EDITION=2027).remind.enqueue(1)
        self.define(NEW, EDITION=2027)
        with self.assertLogs("carillon") as logs:
            self.assertRaises(CommandError, manage, "carillon_apply")
            self.assertRaises(CommandError, manage, "carillon_apply", "--dry-run")
            manage("carillon_apply", "--dry-run", "--orphan")
        self.assertIn("has 1 waiting", str(logs.output))
        self.assertNotRegex(str(logs.output), "deleted job|restore")

    def test_an_exit_during_the_import_is_an_error(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        Path(folder, "exiting.py").write_text("import sys\nsys.exit(0)")
        self.enterContext(mock.patch.object(sys, "path", [folder, *sys.path]))
        self.define(OLD, IMPORTS=["exiting"])
        for command in "carillon_worker", "carillon_apply":
            for skip_checks in True, False:
                with self.assertRaisesRegex(ImportError, r"exit\(0\)"):
                    call_command(command, skip_checks=skip_checks)

    def test_a_job_without_waiting_tasks_is_deleted_without_a_flag(self):
        app = self.deploy(OLD, EDITION=2027)
        self.start_worker()
        result = self.finished(app.remind.enqueue(1))
        self.define(NEW, EDITION=2027)
        self.assertNotIn("wait", manage("carillon_apply"))
        self.assertEqual(backend.get_result(result.id).return_value, 1)

    def test_tasks_follow_the_rename_of_their_job(self):
        old = self.deploy(OLD, EDITION=2027)
        cancelled = old.remind.enqueue(0)
        self.client.cancel(self.execution(cancelled).id)
        ids = self.enqueue_two(old)
        self.cluster.ctl("job", "rename", f"{self.name}.app.remind", f"{self.name}.app.send")
        backend.outbox.cluster._jobs.clear()
        early = old.remind.enqueue(3)
        self.assertEqual(self.execution(early).job, f"{self.name}.app.send")
        self.assertEqual([old.remind.get_result(id).status for id in ids], ["READY"] * 2)
        app = self.deploy(NEW, EDITION=2027)
        self.assertEqual([app.send.get_result(id).status for id in ids], ["READY"] * 2)
        self.assertEqual(app.send.get_result(cancelled.id).status, "FAILED")
        self.assert_run(app, ids)

    def test_the_execution_of_another_application_is_not_a_result(self):
        self.deploy(OLD)
        for name in "unrelated", f"{self.name}.unrelated":
            self.assertRaises(TaskResultDoesNotExist, backend.get_result, self.begin(name))

    def test_edition_2027_merges_a_dictionary_with_the_default_one(self):
        defaults = {"retry": {"retries": 9, "delay": 60}}
        for edition, own, retries, delay in [
            (None, {"delay": 5}, 0, 5),
            (2027, {"delay": 5}, 9, 5),
            (2027, {"retries": 1}, 1, 60),
            (2027, {"retries": 1, "delay": None}, 1, 0),
        ]:
            self.define(f"@job(retry={own})\n{OLD}", JOBS=defaults, EDITION=edition)
            [retry] = (one.job.retry for one in backend.jobs())
            self.assertEqual((retry.retries, retry.delay.seconds), (retries, delay))

    @override_settings(TIME_ZONE="Asia/Tokyo")
    def test_schedules_use_the_projects_time_zone_in_edition_2027(self):
        for settings, options, own, zone in [
            ({}, {}, {}, ""),
            ({"EDITION": 2027}, {}, {}, "Asia/Tokyo"),
            ({}, {"edition": 2027}, {}, "Asia/Tokyo"),
            ({"EDITION": 2027}, {"timezone": "Europe/Rome"}, {}, "Europe/Rome"),
            ({"JOBS": {"timezone": "Europe/Rome"}}, {}, {"timezone": "Asia/Dubai"}, "Asia/Dubai"),
            ({}, {}, {"every": "1d"}, ""),
            ({"EDITION": 2027}, {}, {"every": "1d"}, "Asia/Tokyo"),
            ({"EDITION": 2027}, {}, {"every": "1mo"}, "Asia/Tokyo"),
        ]:
            timing = {} if "every" in own else {"cron": "@yearly"}
            options = {"schedules": {"s": {**timing, **own}}, **options}
            self.define(f"@job(**{options})\n@task\ndef f(): pass", **settings)
            self.assertEqual("TIME_ZONE" in manage("carillon_apply"), not zone)
            request = api.GetScheduleRequest(schedule=f"{self.name}.app.f/s")
            found = self.client.call(api.ScheduleService.GetSchedule, request)
            self.assertEqual(found.zone or "UTC", zone or "UTC")
