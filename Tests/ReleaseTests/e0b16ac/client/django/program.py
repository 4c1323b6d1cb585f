"""A program written for the Django backend of 0.6.0. CARILLON_ENDPOINTS names a fresh node.

usage: program.py LABEL LIBRARY RELEASED

LIBRARY and RELEASED are directories with the package `carillon`: the one to test, and that of this release.
LABEL begins the name of each check.
"""

import atexit
import io
import os
import socket
import subprocess
import sys
from datetime import timedelta
from pathlib import Path

HERE = Path(__file__).resolve().parent
label, library, released = sys.argv[1:]
sys.path[:0] = [library, str(HERE.parent)]
os.environ |= {"DJANGO_SETTINGS_MODULE": "settings", "PYTHONPATH": f"{library}:{HERE}"}

import django  # noqa: E402

django.setup()
from django.core.management import call_command  # noqa: E402
from django.db import transaction  # noqa: E402
from django.tasks.exceptions import TaskResultDoesNotExist  # noqa: E402
from django.utils import timezone  # noqa: E402
from shop.tasks import charge, count, flaky  # noqa: E402
from verdict import check, end, same, until  # noqa: E402

import carillon  # noqa: E402
from carillon import api  # noqa: E402

client = carillon.Client(timeout=120)
EARLIER_DEPLOY = """
import django
django.setup()
from django.core.management import call_command
from shop.tasks import charge
call_command("migrate", verbosity=0)
print(charge.enqueue(5, currency="CHF").id)
"""


def finished(result, status="SUCCESSFUL"):
    until(lambda: result.refresh() or result.is_finished, "the task finishes", 120)
    same(result.status, status, f"the status ({result.errors})")
    return result


def job(name):
    return client.call(api.JobService.GetJob, api.GetJobRequest(job=name))


# The release's library creates the database, and stores a task in it while the cluster is unreachable.
with socket.socket() as closed:
    closed.bind(("127.0.0.1", 0))
    unsent = subprocess.check_output([sys.executable, "-c", EARLIER_DEPLOY], text=True, env=os.environ | {
        "PYTHONPATH": f"{released}:{HERE}", "ENQUEUE_TIMEOUT": "0.1",
        "CARILLON_ENDPOINTS": f"127.0.0.1:{closed.getsockname()[1]}"}).strip()


@check(f"{label}: migrate keeps an unsent task, and carillon_apply creates the jobs")
def _():
    call_command("migrate", verbosity=0)
    call_command("carillon_unsent", stdout=(output := io.StringIO()))
    assert unsent in output.getvalue(), "carillon_unsent does not list the task"
    call_command("carillon_apply", stdout=io.StringIO())
    found = job("mysite.shop.tasks.count")
    same((found.owner, found.retry.retries, found.timeouts.attempt.seconds), ("mysite", 2, 600))
    same(job("mysite.shop.tasks.former_name").retry.retries, 1)


with open("worker.log", "wb") as log:
    worker = subprocess.Popen([sys.executable, "-m", "django", "carillon_worker", "--concurrency", "4",
                               "--drain-time", "1"], stdout=log, stderr=log)
atexit.register(worker.kill)


@check(f"{label}: a task is sent after the commit, and a rollback discards it")
def _():
    with transaction.atomic():
        discarded = charge.enqueue(1)
        transaction.set_rollback(True)
    with transaction.atomic():
        result = charge.enqueue(42)
    same(finished(result).return_value, {"charged": "42 EUR", "job": "mysite.shop.tasks.charge"})
    same((charge.get_result(result.id).args, result.attempts), ([42], 1))
    try:
        charge.get_result(discarded.id)
    except TaskResultDoesNotExist:
        return
    raise AssertionError("the discarded task has a result")


@check(f"{label}: an async task runs on request and from its schedule")
def _():
    same(finished(count.enqueue(above=6)).return_value, 7)
    request = api.TriggerScheduleRequest(schedule="mysite.shop.tasks.count/leap")
    client.call(api.ScheduleService.TriggerSchedule, request)
    found = client.executions('job = "mysite.shop.tasks.count"')
    same(sorted(client.result(one.id, timeout=120) for one in found), [7, 101])


@check(f"{label}: a task is retried, and a final failure has its exception")
def _():
    recovers, fails = flaky.enqueue(1), flaky.enqueue(2)
    same(finished(recovers).return_value, 2)
    same(finished(fails, "FAILED").errors[-1].exception_class, ValueError)


@check(f"{label}: run_after delays a task")
def _():
    result = charge.using(run_after=timezone.now() + timedelta(hours=1), priority=100).enqueue(3)
    same(charge.get_result(result.id).status, "READY")
    same(len(list(client.executions("state = DELAYED"))), 1, "delayed executions")


@check(f"{label}: the worker sends and runs the task that the release's library had stored")
def _():
    same(finished(charge.get_result(unsent)).return_value["charged"], "5 CHF")


@check(f"{label}: the worker stops on SIGTERM")
def _():
    worker.terminate()
    same(worker.wait(120), 0, "the exit status")


end()
