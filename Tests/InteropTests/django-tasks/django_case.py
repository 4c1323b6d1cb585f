"""Configures Django in this process, with a real database and a real cluster."""

import contextlib
import functools
import io
import itertools
import sys
import textwrap
import threading
import types
from unittest import mock

import django
import library_case
import postgres
from django.conf import settings
from django.core.management import call_command
from django.db import connection
from django.tasks import default_task_backend as backend
from django.tasks import signals, task
from django.test import override_settings
from django.utils import timezone
from nodes import eventually

import carillon
from carillon import api
from carillon.django import _tasks, job, manage_connections

_numbers = itertools.count()


def tasks_setting(**options):
    path = "carillon.django.backend.CarillonBackend"
    options = {"NAME": "unit", "TIMEOUT": 30, "JOBS": {"retry": {"delay": 0.01}}, **options}
    return {"default": {"BACKEND": path, "QUEUES": [], "OPTIONS": options}}


settings.configure(
    INSTALLED_APPS=["carillon.django"],
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "postgres"}},
    TASKS=tasks_setting(),
)
django.setup()


def manage(*arguments):
    """Returns the command's output, including its warnings."""
    call_command(*arguments, stdout=(output := io.StringIO()), stderr=output)
    return output.getvalue()


@functools.cache
def start_database():
    postgres.server()
    manage("migrate")


class Case(library_case.Case):
    def finished(self, result):
        eventually("the task's end", lambda: result.refresh() or result.is_finished, 60)
        return result

    def executions(self, result):
        return list(self.client.executions(f'labels.django-task = "{result.id}"'))

    def relay(self):
        backend.outbox.rows.exclude(next_try=None).update(next_try=timezone.now())
        backend.outbox.send_due(threading.Event())


class ProjectCase(Case):
    """Each test has a backend with its own name, and defines its own tasks."""

    def setUp(self):
        super().setUp()
        start_database()
        self.addCleanup(connection.close)
        self.name = f"project{next(_numbers)}"

    def define(self, source, **options):
        """Replaces all tasks with those of `source`, as a deploy does, and returns their module."""
        options = {"NAME": self.name, "ENDPOINTS": self.cluster.addresses, **options}
        self.enterContext(override_settings(TASKS=tasks_setting(**options)))
        for registry in backend._defined, _tasks.job_options, _tasks.key_names:
            self.enterContext(mock.patch.dict(registry, clear=True))
        app = sys.modules["app"] = types.ModuleType("app")
        vars(app).update(task=task, job=job, release=threading.Event(), calls=[])
        exec(textwrap.dedent(source), vars(app))
        self.addCleanup(app.release.set)
        return app

    def deploy(self, source, **options):
        app = self.define(source, **options)
        manage("carillon_apply")
        return app

    def start_worker(self, **options):
        worker = carillon.Worker(self.cluster.addresses, **{"drain_time": 0, **options})
        worker.include(backend.jobs())
        manage_connections(worker)
        (thread := threading.Thread(target=worker.run, daemon=True)).start()
        self.addCleanup(thread.join)
        self.addCleanup(worker.stop)
        return worker

    def execution(self, result, **options):
        [found] = self.executions(result)
        return self.client.execution(found.id, **options)

    def edit(self, function, **fields):
        """Changes a task's job as an operator does, and lets the backend notice that at once."""
        edited = api.Job(name=f"{self.name}.app.{function}", **fields)
        request = api.UpdateJobRequest(job=edited, update_mask={"paths": list(fields)})
        self.client.call(api.JobService.UpdateJob, request)
        backend.outbox.cluster._jobs.clear()

    def record_signals(self):
        seen = []

        def record(task_result, **_):
            seen.append(task_result.status)

        for signal in signals.task_enqueued, signals.task_started, signals.task_finished:
            signal.connect(record, weak=False)
            self.addCleanup(signal.disconnect, record)
        return seen


@contextlib.contextmanager
def crashing_sender():
    """Stores tasks as a process does that dies right after its commit."""
    with mock.patch.object(backend.outbox, "send_on_commit"):
        yield
