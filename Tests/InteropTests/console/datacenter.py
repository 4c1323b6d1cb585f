"""Three nodes and a worker that do a data centre's chores, for the tests of this folder."""

import hashlib
import json
import os
from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode

from nodes import eventually
from rest_api import API, RestCluster, tar

HANDLERS = {
    "report.sh": r"""#!/bin/sh
echo "capacity report, attempt $CARILLON_ATTEMPT of $CARILLON_MAX_ATTEMPTS"
for rack in a1 a2 a3 b1 b2 b4; do printf 'rack %s: \033[32mread\033[0m 68 hosts\n' $rack; done
echo "warning: /export is 99 % full" >&2
echo "writing 412 rows to /export/capacity.csv"
echo "disk quota exceeded on /export" >&2
exit 3
""",
    "patch.sh": """#!/bin/sh
for host in $(seq 1 16); do echo "db$host: kernel 6.12.9 installed, rebooted, healthy"; done
echo '{"progress":64,"message":"16 of 25 hosts"}' >&4
exec sleep 7200
""",
    "create.sh": """#!/bin/sh
echo "cloning the template"
echo '{"name":"vm.created","key":"db7","payload":{"address":"10.4.0.17"}}' >&4
echo '{"address":"10.4.0.17"}' >&3
""",
    "done.sh": "#!/bin/sh\necho done\n",
    "complain.sh": """#!/bin/sh
cat >&2
echo '{"final":true}' >&4
exit 1
""",
    "print.py": """import json, os, sys, time

order = json.load(sys.stdin)
for first in range(0, order["lines"], order["batch"]):
    while str(first) in order["gates"] and not os.path.exists(order["gates"][str(first)]):
        time.sleep(0.02)
    if first == 0 or str(first) in order["gates"]:
        due = time.monotonic()
    numbers = range(first, min(first + order["batch"], order["lines"]))
    sys.stdout.write("".join(f"line {n}".ljust(order["width"], ".") + "\\n" for n in numbers))
    due += order["batch"] / order["rate"]
    time.sleep(max(0, due - time.monotonic()))
""",
}
VM_SCHEMA = {
    "type": "object",
    "required": ["name", "cores"],
    "properties": {
        "name": {"type": "string", "title": "Host name", "pattern": "^[a-z0-9-]+$"},
        "cores": {"type": "integer", "title": "Cores", "minimum": 1, "maximum": 64, "default": 2},
        "image": {"title": "Image", "enum": ["debian-12", "debian-13"], "default": "debian-13"},
        "backup": {"type": "boolean", "title": "Backup", "description": "Saved each night."},
        "disks": {"type": "array", "title": "Disks", "items": {"type": "integer"}},
    },
}
JOBS = [
    {"name": "report", "handler": "report.sh", "description": "Writes the capacity report"},
    {
        "name": "patch-kernel",
        "handler": "patch.sh",
        "description": "Patches and reboots one rack, host by host",
        "concurrency": 2,
        "timeout": "2h",
        # By default, the job would need attention once its third execution has waited five minutes.
        "notify": {"startWithin": "2h"},
    },
    {
        "name": "create-vm",
        "handler": "create.sh",
        "description": "Clones a template and starts it",
        "payloadSchema": VM_SCHEMA,
        "indexedLabels": [{"key": "vm", "pointer": "/name"}],
    },
    {"name": "backup-database", "handler": "done.sh", "queue": "backups"},
    {"name": "rotate-keys", "handler": "done.sh", "description": "Replaces the hosts' SSH keys"},
    {"name": "replay-log", "handler": "print.py", "description": "Prints numbered lines"},
]
LISTENERS = [{"event": "vm.created", "handler": "done.sh", "name": "register-dns"}]
ROUTES = [{"name": "alerts", "event": "alert.changed", "description": "For the Alertmanager"}]
ENDED = {"COMPLETED", "FAILED", "TIMEOUT", "CANCELLED", "EXPIRED"}


def next_week():
    return (datetime.now(UTC) + timedelta(days=7)).isoformat()


def module(name, version, jobs, listeners=(), folder=""):
    """The manifest and the archive of a module with all the handlers."""
    manifest = {
        "name": name,
        "version": version,
        "description": "Chores of the Frankfurt site",
        "capabilities": {"jobs": {"handlers": jobs}, "events": {"listeners": list(listeners)}},
    }
    if name == "datacenter":
        manifest["capabilities"]["routes"] = ROUTES
    files = HANDLERS | {"module.json": json.dumps(manifest)}
    return manifest, tar({folder + path: text.encode() for path, text in files.items()})


class Site:
    """What tests ask of a node through its REST API."""

    api: API

    def get(self, path, **query):
        return self.api.ok("GET", path + ("?" + urlencode(query) if query else ""))

    def post(self, path, **body):
        return self.api.ok("POST", path, body)

    def has(self, path):
        status = self.api.ask("GET", path).status
        assert status in (200, 404), f"GET {path}: {status}"
        return status == 200

    def enqueue(self, job, until=None, **more):
        """The id of a new execution, once it is in the state `until`."""
        execution = self.post("/executions", job=job, **more)["execution"]
        if until:
            self.wait(execution, until)
        return execution

    def wait(self, execution, state, seconds=60):
        def probe():
            found = self.get(f"/executions/{execution}")
            assert found["state"] == state or found["state"] not in ENDED, found
            return found["state"] == state and found

        return eventually(f"{execution} {state}", probe, seconds)

    def executions(self, condition):
        return self.get("/executions", filter=condition).get("executions", [])


class Datacenter(RestCluster, Site):
    """Handlers run in a worker of its own, so that they outlive any node."""

    def __init__(self):
        super().__init__()
        self.start()
        # A follower, which forwards writes.
        self.visit(self.roles()[1])
        # With a token, it goes on working if a test turns access control on.
        token = self.directory / "worker.token"
        token.write_text(self.ctl("access", "grant", "rack-a1", "worker", "-o", "name"))
        self.add_worker(
            "rack-a1",
            *("--slots", "12", "--queue", "default", "--queue", "backups", "--label", "rack=a1"),
            *("--drain", "1", "--token-file", token),
        )
        self.apply("datacenter", "2.3.0", JOBS, LISTENERS)

    def visit(self, name):
        """Chooses the node whose console and API the tests use."""
        self.name, self.api, self.url = name, self.apis[name], self.url_of(name)

    def url_of(self, name):
        return f"http://127.0.0.1:{self.nodes[name].console_port}"

    def apply(self, *description):
        manifest, archive = module(*description)
        digest = hashlib.sha256(archive).hexdigest()
        self.api.ok("PUT", f"/bundles/{digest}", archive, {"Content-Type": "application/x-tar"})
        self.post("/modules:apply", manifest=manifest, bundle=digest, enable=True)

    def job(self, name, handler="done.sh", **more):
        return self.post("/jobs", name=name, module="datacenter", handler=handler, **more)

    def schedule(self, job, name, cron="30 2 * * *", **more):
        return self.post("/schedules", job=job, name=name, cron=cron, zone="Europe/Berlin", **more)

    def publish(self, name, count):
        """The offsets of new events with the payloads {"n": 0} and so on."""
        events = [{"name": name, "payload": {"n": n}} for n in range(count)]
        return [item["offset"] for item in self.post("/events", events=events)["items"]]

    def consumer(self, name, pattern, **more):
        return self.post("/consumers", name=name, filter={"names": [pattern]}, **more)

    def fetch(self, consumer):
        return self.post(f"/consumers/{consumer}:fetch", wait="10s")["deliveries"]

    def give_up(self, consumer, reason):
        """Makes dead letters of the consumer's next events."""
        marks = [
            {"offset": d["event"]["offset"], "token": d["token"]} for d in self.fetch(consumer)
        ]
        self.post(f"/consumers/{consumer}:reject", marks=marks, reason=reason, final=True)

    def print_lines(self, lines, rate=10**9, batch=100, width=0, stops=()):
        """Runs a handler that prints `line 0` and so on. It waits before each line in `stops`
        until the file for it, which follows the execution's id in the result, is there."""
        gates = {str(line): str(self.directory / os.urandom(8).hex()) for line in stops}
        order = {"lines": lines, "rate": rate, "batch": batch, "width": width, "gates": gates}
        execution = self.enqueue("replay-log", payload=order)
        return execution, *(self.directory / gate for gate in gates.values())

    def skip_if_near(self, schedule):
        """A scheduled run in the middle of a test would change what the test counts."""
        due = eventually("the next due time", lambda: self.get(schedule).get("nextRunTime"))
        if datetime.fromisoformat(due) < datetime.now(UTC) + timedelta(hours=2):
            self.post(f"{schedule}:skip", dueTimes=[due])

    def fill(self):
        """Sets up a night in which some things went wrong, and returns the new IDs by name. The
        health of the jobs then stays the same for two hours."""
        self.apply("datacenter", "2.4.0", JOBS, LISTENERS)
        self.post("/secrets", name="db/password", value="aHVudGVyMg==", modules=["datacenter"])
        self.post(
            "/calendars", name="holidays", days=["12-24..12-26 Christmas", "2027-03-26 Good Friday"]
        )
        self.post("/issuers", name="company", url="https://id.invalid", clientId="carillon")
        self.post("/pools", name="database", units=20, description="Connections to db1")
        with self.accepting_recipients():
            self.post("/noticeChannels", name="ops", addresses=["ops@example.org"], allJobs=True)
        self.post("/jobs", name="sync-inventory", handler="sync-inventory", queue="rack-b4")
        self.post("/queues/backups:pause", note="until the tape library is repaired")
        self.api.ok("PUT", "/jobs/rotate-keys/disable", {"note": "waits for the new HSM"})
        self.schedule("report", "nightly", description="For the morning meeting")
        self.schedule("backup-database", "evening", "0 22 * * 1-5")
        self.schedule("sync-inventory", "twice-a-day", "5 6,18 * * *")
        self.post("/schedules/backup-database/evening:pause", note="no tapes")
        for name in "report/nightly", "sync-inventory/twice-a-day":
            self.skip_if_near(f"/schedules/{name}")
        retry = {"retries": 3, "backoff": "FIXED", "delay": "0.1s"}
        self.api.ok("PUT", "/jobs/report?updateMask=retry", {"retry": retry})
        made = {"failed": self.enqueue("report", payload={"site": "fra1"})}
        for name in "web1", "web2", "db7":
            vm = {"name": name, "cores": 8, "image": "debian-13"}
            made["completed"] = self.enqueue("create-vm", "COMPLETED", payload=vm)
        for name, state in ("running", "RUNNING"), ("also_running", "RUNNING"), ("limited", None):
            made[name] = self.enqueue("patch-kernel", state, labels={"change": "CHG-2291"})
        made["paused"] = self.enqueue("backup-database")
        made["unserved"] = self.enqueue("sync-inventory")
        self.wait(made["failed"], "FAILED")
        eventually("progress", lambda: self.get(f"/executions/{made['running']}").get("progress"))
        self.post("/events", name="power.restored", source="ups-2", payload={"minutes": 4})
        made["event"] = self.get("/events/vm.created")["events"][0]["id"]
        later = {"name": "lease.ended", "notBeforeTime": next_week()}
        made["delayed"] = self.post("/events", events=[later])["items"][0]["id"]
        schema = {"type": "object", "required": ["address"]}
        self.post("/eventTypes", name="vm.created", description="A machine is up", schema=schema)
        self.consumer("cmdb", "vm.*", startOffset=1, description="Keeps the inventory current")
        self.give_up("cmdb", "the address belongs to another host")
        self.consumer("billing", "vm.created", startOffset=1, mode="STRICT")
        self.post("/consumers/billing:pause", note="until the month is closed")
        past = {"startTime": "2025-03-01T00:00:00Z", "endTime": "2025-03-08T00:00:00Z"}
        backfill = self.post("/schedules/sync-inventory/twice-a-day:backfill", range=past)
        made["operation"] = backfill["id"]
        made["worker"] = self.get("/workers")["workers"][0]["id"]
        made["host"] = self.get("/hosts")["hosts"][0]["name"]
        self.ctl("access", "grant", "night-shift", "operator")
        for kind in "token", "binding":
            found = self.get(f"/{kind}s", filter='principal = "night-shift"')
            made[kind] = found[f"{kind}s"][0]["id"]
        made["freeze"] = self.post("/freezes", scope="SCHEDULES", note="a power test")["id"]
        self.post(f"/freezes/{made['freeze']}:unfreeze")
        silence = {"job": "rotate-keys", "untilTime": next_week(), "note": "the HSM is on its way"}
        made["silence"] = self.post("/silences", **silence)["id"]
        return made
