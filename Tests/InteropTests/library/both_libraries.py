"""One interface to the Python library and the Node.js package, so that a test is written once for both."""

import functools
import json
import logging
import subprocess
import threading
import unittest
from pathlib import Path
from unittest import mock

from library_case import Case
from nodes import ROOT, eventually

import carillon
from carillon import _definitions, api, testing


class Refused(Exception):
    """The library has raised an error. `code` is empty unless the error stands for a node's response."""

    def __init__(self, code, reason, field, message):
        super().__init__(message)
        self.code, self.reason, self.field = code, reason, field


class Python(logging.Handler):
    """The operations. remote.js has the same ones."""

    def __init__(self):
        super().__init__()
        self.client, self.edits, self.logged = None, [], []

    def emit(self, record):
        self.logged.append(record.getMessage())

    def perform(self, name, *values):
        call = _definitions.call

        def late(client, method, *arguments, **options):
            is_write = method.path.endswith(("/ApplyJobs", "/UpdateConsumer"))
            for command in self.edits.pop(0) if is_write and self.edits else ():
                subprocess.run(command, check=True, capture_output=True)
            return call(client, method, *arguments, **options)

        logger = logging.getLogger("carillon")
        try:
            with mock.patch.object(_definitions, "call", late):
                with mock.patch.object(logger, "handlers", [self]):
                    return json.loads(json.dumps(getattr(self, name)(*values)))
        except carillon.Error as error:
            raise Refused(error.code.name, error.reason, error.field, error.message) from error
        except (TypeError, ValueError) as error:
            raise Refused("", "", "", str(error)) from error

    def stop(self):
        if self.client:
            self.client.close()

    def handler(self, context):
        script, self.script = self.script, {}
        self.handled.append([context.payload, context.config])
        for payload, options in script.get("inside", ()):
            self.handled.append(self.submit(context.job, payload, options)["disposition"])
        for payload, options in script.get("follow_ups", ()):
            context.enqueue(context.job, payload, **options)
        if script.get("snooze"):
            context.snooze(3600)

    def declare(self, owner, definitions, edition=None):
        self.jobs = carillon.Jobs(owner, edition=edition)
        for name, options in definitions.items():
            self.jobs.job(name, **options)(self.handler)
        return self.jobs

    def connect(self, endpoints):
        self.endpoints, self.client = endpoints, carillon.Client(endpoints)

    def fake(self, owner, definitions):
        self.client = testing.Client(self.declare(owner, definitions))

    def interfere(self, commands):
        """Runs one list of commands just before each of the next writes."""
        self.edits = commands

    def warnings(self):
        logged, self.logged = self.logged, []
        return logged

    def apply_jobs(self, owner, definitions, options):
        options = dict(options)
        jobs = self.declare(owner, definitions, options.pop("edition", None))
        items = self.client.apply_jobs(jobs, **options)
        return {one.job: one.Change.Name(one.change) for one in items}

    def apply_job(self, name, options):
        return dict(self.client.apply_job(name, **options).labels)

    def apply_consumer(self, name, events, options):
        return dict(self.client.apply_consumer(name, events, **options).labels)

    def submit(self, job, payload, options):
        found = self.client.submit(job, payload, **options)
        return {"execution": found.execution, "disposition": found.disposition}

    def enqueue_many(self, job, payloads, options):
        return self.client.enqueue_many(job, payloads, **options)

    def publish(self, name, options):
        self.client.publish(name, 1, **options)

    def cancel(self, execution):
        self.client.cancel(execution)

    def payload(self, execution):
        return json.loads(self.client.execution(execution).payload)

    def work(self, job, script):
        """Runs the job's executions, and returns what the handler saw. Its first call follows `script`."""
        self.script, self.handled = script, []
        if isinstance(self.client, testing.Client):
            self.client.run_pending()
            return self.handled
        worker = carillon.Worker(self.endpoints, capture_output=False)
        worker.include(self.jobs)
        thread = threading.Thread(target=worker.run, args=[1], daemon=True)
        thread.start()
        busy = {api.Execution.PENDING, api.Execution.RUNNING}
        try:
            eventually(
                "the end of the work",
                lambda: all(one.state not in busy for one in self.client.executions(job=job)),
            )
        finally:
            worker.stop()
            thread.join(30)
        return self.handled


class Node:
    def __init__(self, environment):
        command = "node", Path(__file__).with_name("remote.js"), ROOT / "proto/node"
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        self.process = subprocess.Popen(command, text=True, env=environment, **pipes)

    def perform(self, *operation):
        print(json.dumps(operation), file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline())
        if "error" in answer:
            raise Refused(*answer["error"])
        return answer["value"]

    def stop(self):
        self.process.kill()
        self.process.communicate()


class Library:
    """Each method is an operation of `Python`."""

    def __init__(self, name, driver):
        self.name, self.driver = name, driver

    def __getattr__(self, operation):
        return functools.partial(self.driver.perform, operation)


class BothCase(Case):
    def libraries(self, connected=True):
        drivers = {"python": Python(), "node": Node(self.cluster.client_environment())}
        for driver in drivers.values():
            self.addCleanup(driver.stop)
            if connected:
                driver.perform("connect", self.cluster.addresses)
        return [Library(*pair) for pair in drivers.items()]

    def job(self, name):
        return self.client.call(api.JobService.GetJob, api.GetJobRequest(job=name))

    def schedules(self, job):
        request = api.ListSchedulesRequest(job=job)
        page = self.client.call(api.ScheduleService.ListSchedules, request)
        return {one.name: one for one in page.schedules}


def for_both(test):
    """Runs a test with each library. The test also gets a name that is unique to that run."""

    @functools.wraps(test)
    def run(self: unittest.TestCase):
        for library in self.libraries():
            with self.subTest(library.name):
                words = test.__name__.removeprefix("test_").replace("_", "-")
                test(self, library, f"{library.name}-{words}")

    return run
