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
TASK = "@task\ndef f(): pass\n"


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
            output = manage("carillon_apply", "--orphan", *flags)
            self.assertRegex(output, r'2 tasks wait for .*@job\(name="app.remind"\).*job rename')
        for id in ids:
            orphan = backend.get_result(id)
            self.assertEqual((orphan.status, orphan.task.module_path), ("READY", "app.remind"))
            orphan.refresh()
            self.assertRaises(InvalidTask, orphan.task.enqueue, 1)
            self.assertRaisesRegex(TaskResultMismatch, "app.remind", app.send.get_result, id)
        self.assertNotIn("remind: created", manage("carillon_apply"))
        self.assert_run(self.deploy(f'@job(name="app.remind")\n{NEW}'), ids)

    def test_an_apply_strands_tasks_only_with_a_flag(self):
        for is_sent in False, True:
            self.name += "x"
            app = self.deploy(OLD)
            with crashing_sender():
                app.remind.enqueue(1)
            if is_sent:
                self.relay()
            self.define(NEW)
            for flags in ["--dry-run"], []:
                with self.assertRaisesRegex(CommandError, "(?s)1 task waits.*--orphan"):
                    manage("carillon_apply", *flags)
            self.assertIn("send: created", manage("carillon_apply", "--no-prune"))
            self.assertRegex(manage("carillon_apply", "--orphan"), "(?s)1 task waits.*deleted")

    def test_an_apply_that_deletes_nothing_does_not_report_a_deletion(self):
        self.deploy(OLD).remind.enqueue(1)
        self.define(NEW)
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
        app = self.deploy(OLD)
        self.start_worker()
        result = self.finished(app.remind.enqueue(1))
        self.define(NEW)
        self.assertNotIn("wait", manage("carillon_apply"))
        self.assertEqual(backend.get_result(result.id).return_value, 1)

    def test_tasks_follow_the_rename_of_their_job(self):
        old = self.deploy(OLD)
        cancelled = old.remind.enqueue(0)
        self.client.cancel(self.execution(cancelled).id)
        ids = self.enqueue_two(old)
        self.cluster.ctl("job", "rename", f"{self.name}.app.remind", f"{self.name}.app.send")
        backend.outbox.cluster._jobs.clear()
        early = old.remind.enqueue(3)
        self.assertEqual(self.execution(early).job, f"{self.name}.app.send")
        self.assertEqual([old.remind.get_result(id).status for id in ids], ["READY"] * 2)
        app = self.deploy(NEW)
        self.assertEqual([app.send.get_result(id).status for id in ids], ["READY"] * 2)
        self.assertEqual(app.send.get_result(cancelled.id).status, "FAILED")
        self.assert_run(app, ids)

    def test_the_execution_of_another_application_is_not_a_result(self):
        self.deploy(OLD)
        for name in "unrelated", f"{self.name}.unrelated":
            self.assertRaises(TaskResultDoesNotExist, backend.get_result, self.begin(name))

    def test_a_dictionary_is_merged_with_the_default_one(self):
        defaults = {"retry": {"retries": 9, "delay": 60}}
        for own, retries, delay in [
            ({"delay": 5}, 9, 5),
            ({"retries": 1}, 1, 60),
            ({"retries": 1, "delay": None}, 1, 0),
        ]:
            self.define(f"@job(retry={own})\n{OLD}", JOBS=defaults)
            [retry] = (one.job.retry for one in backend.jobs())
            self.assertEqual((retry.retries, retry.delay.seconds), (retries, delay))

    def test_naming_the_only_edition_changes_nothing(self):
        self.deploy(OLD)
        for source, options in (OLD, {"EDITION": 2027}), (f"@job(edition=2027)\n{OLD}", {}):
            self.define(source, **options)
            self.assertIn("0 changed", manage("carillon_apply"))


class TimeZones(ProjectCase):
    def setUp(self):
        super().setUp()
        self.enterContext(override_settings(TIME_ZONE="Asia/Tokyo"))

    def declare(self, own=None, options=None, **settings):
        own = own or {"cron": "@yearly"}
        self.define(f"@job(schedules={ {'s': own} }, **{options or {}})\n{TASK}", **settings)

    def zone(self):
        request = api.GetScheduleRequest(schedule=f"{self.name}.app.f/s")
        return self.client.call(api.ScheduleService.GetSchedule, request).zone

    def apply(self):
        manage("carillon_apply")
        return self.zone()

    def store_without_zone(self, own=None):
        """Starts a new project, whose schedule has the cluster's default zone."""
        self.name += "x"
        self.declare(own)
        self.client.apply_jobs(backend.declared_jobs())
        self.assertEqual(self.zone(), "UTC")

    def test_a_schedule_uses_the_projects_zone_unless_the_code_names_one(self):
        dubai, rome = {"cron": "@yearly", "timezone": "Asia/Dubai"}, {"timezone": "Europe/Rome"}
        for own, options, defaults, zone in [
            (None, {}, {}, "Asia/Tokyo"),
            ({"every": "1d"}, {}, {}, "Asia/Tokyo"),
            ({"every": "1mo"}, {}, {}, "Asia/Tokyo"),
            (None, rome, {}, "Europe/Rome"),
            (None, {}, rome, "Europe/Rome"),
            (dubai, {}, rome, "Asia/Dubai"),
        ]:
            self.name += "x"
            self.declare(own, options, JOBS=defaults)
            self.assertEqual(self.apply(), zone)

    def test_a_stored_schedule_leaves_utc_only_if_the_code_says_so(self):
        for own, zone in (None, "UTC"), (None, "Asia/Tokyo"), ({"every": "1d"}, "UTC"):
            self.store_without_zone(own)
            for flags in ["--dry-run"], []:
                with self.assertRaisesRegex(CommandError, 'f/s would move.*timezone="UTC"'):
                    manage("carillon_apply", *flags)
            self.assertEqual(self.zone(), "UTC")
            self.declare(own, {"timezone": zone})
            self.assertEqual(self.apply(), zone)
            self.declare(own)
            self.assertEqual(self.apply(), "Asia/Tokyo")

    def test_an_operators_zone_is_not_replaced_silently(self):
        self.store_without_zone()
        self.cluster.ctl("schedule", "update", f"{self.name}.app.f/s", "--zone", "Europe/Rome")
        self.assertRaisesRegex(CommandError, "from Europe/Rome", self.apply)
        self.assertEqual(self.zone(), "Europe/Rome")

    def test_an_applied_schedule_follows_a_change_of_the_projects_zone(self):
        for first in "UTC", "Etc/UTC":
            self.store_without_zone()
            for zone in first, "Europe/Rome", "UTC", "Asia/Dubai":
                with override_settings(TIME_ZONE=zone):
                    self.assertEqual(self.apply(), zone)

    def test_an_interval_of_hours_can_become_a_cron_schedule(self):
        self.store_without_zone({"every": "999h"})
        self.declare()
        self.assertEqual(self.apply(), "Asia/Tokyo")
