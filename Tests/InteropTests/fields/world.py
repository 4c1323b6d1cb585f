"""The records that a request is about. Each is made when it is first asked for."""

import hashlib
import io
import itertools
import json
import tarfile
import time
from functools import cached_property

from nodes import eventually

from .api import Refused, encoded

YEARLY = "0 2 29 2 *"
NUMBERS = itertools.count(10_000)


def in_days(days):
    return time.strftime("%Y-%m-%dT00:00:00Z", time.gmtime(time.time() + days * 86_400))


def bundle(text):
    """An archive with the handler `a.sh`, as the fields of its upload."""
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as archive:
        entry = tarfile.TarInfo("a.sh")
        entry.size = len(text)
        archive.addfile(entry, io.BytesIO(text.encode()))
    data = data.getvalue()
    return {"hash": hashlib.sha256(data).hexdigest(), "size": len(data), "data": encoded(data)}


class World:
    """Its job, queue, worker, module and principal have the same name, which no other world has."""

    def __init__(self, api, is_shared=False):
        # Whether both requests of a trial see this world, with the same ids and times.
        self.is_shared = is_shared
        self.api, self.name = api, f"w{next(NUMBERS)}w"

    def attempt(self, method, /, **request):
        """The answer, or the code of the refusal."""
        try:
            return self.api.send(method, request)
        except Refused as refusal:
            return refusal.args[0]

    def definition(self, **more):
        retry = {"retries": 2, "delay": "3600s", "max_delay": "36000s"}
        return {"name": self.name, "handler": "a.sh", "queue": self.name, "retry": retry} | more

    @cached_property
    def job(self):
        return self.api("CreateJob", job=self.definition())["name"]

    @cached_property
    def other_job(self):
        job = self.definition(name=self.name + "b", queue=self.name + "b")
        return self.api("CreateJob", job=job)["name"]

    def enqueue(self, **more):
        return self.api("Enqueue", **{"job": self.job, "payload": encoded("[1]")} | more)[
            "execution"
        ]

    @cached_property
    def waiting(self):
        return self.enqueue()

    @cached_property
    def unrelated(self):
        """A waiting execution of the other job."""
        return self.enqueue(job=self.other_job)

    def hello(self):
        return {"name": self.name, "queues": [self.name], "capacity": 9, "any_handler": True}

    @cached_property
    def session(self):
        return self.api("OpenSession", hello=self.hello())["welcome"]["session"]

    def take(self, session=None):
        """The leases that a worker holds, and those that it gets at once."""
        session = session or self.session
        poll = {"session": session, "count": 9, "wait": "0.02s"}
        while True:
            self.api("LeaseExecutions", **poll)
            # A poll may end before the grant that it has caused.
            listed = self.executions()
            waits = [one.get("waiting", {}).get("reason") for one in listed]
            if not {"BEHIND", "NO_CAPACITY"} & set(waits) or self.is_full(session):
                break
        return self.api("LeaseExecutions", **poll).get("leases", [])

    def is_full(self, session):
        worker = self.api("GetWorker", worker=session)
        return worker.get("busy", 0) >= worker["capacity"]

    @cached_property
    def lease(self):
        """The execution and the token of a running attempt."""
        return self.start(self.waiting)

    def start(self, execution):
        def granted():
            leases = self.api("LeaseExecutions", session=self.session, count=9).get("leases", [])
            return [lease for lease in leases if lease["execution"] == execution]

        return {"execution": execution, "token": eventually("a lease", granted)[0]["token"]}

    def end(self, execution, completes=False):
        lease = self.start(execution)
        if completes:
            self.api("CompleteExecution", session=self.session, complete=lease)
        else:
            self.api("FailExecution", session=self.session, fail=lease | {"final": True})
        return execution

    @cached_property
    def failed(self):
        return self.end(self.enqueue())

    @cached_property
    def completed(self):
        return self.end(self.enqueue(), completes=True)

    @cached_property
    def schedule(self):
        self.api("CreateSchedule", schedule={"name": "s", "job": self.job, "cron": YEARLY})
        return f"{self.name}/s"

    @cached_property
    def outlook(self):
        """A request for a forecast in which the job is due twice."""
        for days in (100, 101):
            schedule = {"name": f"d{days}", "job": self.job, "at_time": in_days(days)}
            self.api("CreateSchedule", schedule=schedule)
        span = {"start_time": in_days(99), "end_time": in_days(102)}
        return {"range": span, "filter": f"job = {self.name}"}

    def manifest(self, **more):
        handlers = [{"name": self.name, "handler": "a.sh", "queue": self.name}]
        manifest = {"name": self.name, "capabilities": {"jobs": {"handlers": handlers}}} | more
        return encoded(json.dumps({key: value for key, value in manifest.items() if value}))

    @cached_property
    def bundle(self):
        return self.api.send("UploadBundle", bundle("true"))["bundle"]["hash"]

    @cached_property
    def module(self):
        manifest = self.manifest(version="1.0.0", capabilities=None)
        self.api("ApplyModule", manifest=manifest, bundle=self.bundle, enable=True)
        return self.name

    def secret_hash(self, salt=""):
        return encoded(hashlib.sha256((self.name + salt).encode()).digest())

    @cached_property
    def token(self):
        made = self.api(
            "CreateToken", token={"principal": self.name}, secret_hash=self.secret_hash()
        )
        return made["token"]["id"]

    # What there is to see.

    def executions(self):
        listed = self.attempt("ListExecutions", job=self.name, include_payloads=True)
        return [] if listed == "NOT_FOUND" else listed.get("executions", [])

    def execution(self):
        return self.api("GetExecution", execution=self.waiting)

    def events(self):
        """Those that clients and handlers have published."""
        return self.api("ListEvents", name=f"{self.name}.*", page_size=1).get("events")

    def finished(self, operation):
        return self.api("WaitOperation", operation=operation["id"]) if "id" in operation else None
