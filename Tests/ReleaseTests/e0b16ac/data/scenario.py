"""What the parts that nodes.sh lists as `scenarios` have in common. Each is a script with these arguments:

    PART.py BIN_DIR ENDPOINT                  fills a fresh node, and prints what it stored as JSON
    PART.py BIN_DIR ENDPOINT FILE [PREFIX…]   checks a node on that data; PREFIX sets the workers' clock

Each part creates its data twice, with the names NAME-state and NAME-log. The node writes its state files in between,
so a later build reads the first copy from the release's records, and the second by applying the release's log.
A change of access rules or teams is written to the state files at once, so it belongs in `prepare`.
"""

import atexit
import json
import os
import shlex
import subprocess
import sys
import time
from datetime import datetime, timezone
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "client"))
import dump  # noqa: E402
from api import Api, Refused, plain  # noqa: E402
from tokens import bearer, digest, token  # noqa: E402
from verdict import check, same, until  # noqa: E402

COPIES = {"state": "from the state files", "log": "from the log"}
PATIENCE = 120  # seconds

programs, endpoint, *stored = sys.argv[1:]
expected = json.loads(Path(stored[0]).read_text()) if stored else None
# The node has the first two of the part's ten ports. The others are for the servers that it calls.
SERVER_PORT, *OTHER_PORTS = (int(endpoint.split(":")[1]) + offset for offset in range(2, 10))
api = Api(endpoint, bearer("admin"))
executions = api.ExecutionService


def eventually(condition, what):
    return until(condition, what, PATIENCE)


def ctl(words, text="", status=0, by="admin"):
    done = subprocess.run(
        [programs + "/clusterctl", *shlex.split(words), "--timeout", f"{PATIENCE}s"], input=text, capture_output=True,
        text=True, env=os.environ | {"CARILLON_ENDPOINTS": endpoint, "CARILLON_TOKEN": token(by)})
    same(done.returncode, status, f"the exit status of '{words:.80}' ({(done.stderr + done.stdout).strip():.400})")
    return done.stdout.strip()


def rejection(call, **request):
    try:
        call(**request)
    except Refused as refused:
        return refused
    raise AssertionError(f"the request {request} was accepted")


def run(job, **payload):
    return executions.Enqueue(job=job, payload=json.dumps(payload).encode()).execution


def execution(one):
    return plain(executions.GetExecution(execution=one))


def ended(one, state="COMPLETED"):
    eventually(lambda: "end_time" in execution(one), f"execution {one} ends")
    found = execution(one)
    same(found["state"], state, f"the state of {found['job']} ({found.get('error')})")
    return found


def result(one):
    return json.loads(ended(one)["result"])


def steps(flow):
    """Returns the nodes of a run by the names of their steps."""
    return {one.step: one for one in api.pages(executions.GetFlow, "nodes", execution=flow) if one.step}


def now():
    """Returns the time on the node's clock, which PREFIX sets back."""
    return time.time() + sum(int(word.removeprefix("FAKETIME=")) for word in stored if word.startswith("FAKETIME="))


def in_seconds(seconds):
    return datetime.fromtimestamp(now() + seconds, timezone.utc)


def listed(method, field, *volatile, **fields):
    return [dump.record(one, *volatile) for one in api.pages(method, field, **fields)]


def jobs():
    return listed(api.JobService.ListJobs, "jobs", "counts", "last_run_time", "last_state", "last_execution",
                  "last_success", "usual_duration", order_by="create_time")


def spawn(name, *command, **variables):
    """Starts a process that is killed when this script exits."""
    with open(name + ".log", "ab") as log:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                   env=os.environ | variables)
    atexit.register(lambda: (process.kill(), process.wait()))
    return process


def start_worker(host, *flags):
    spawn(host, *stored[1:], programs + "/clusterd", "worker", "--endpoint", endpoint, "--name", host,
          "--data", host, "--slots", "8", "--label", "host=" + host, *flags, CARILLON_TOKEN=token("worker"))


def grant(principal, **binding):
    api.AccessService.CreateToken(token={"principal": principal}, secret_hash=digest(principal),
                                  binding={"principal": principal, **binding})


def fill(prepare, create, tables, with_access_control=True):
    """If the script was started to fill a node, does that and exits. `create` returns what the checks need to know."""
    if stored:
        return
    if with_access_control:
        Api(endpoint).AccessService.EnableAccess(secret_hash=digest("admin"))
        grant("worker", role="WORKER")
    prepare()
    made = {"state": create("state")}
    ctl("snapshot save backup.carillon")  # A backup makes the node write its state files.
    state_files = set(Path("n1/state").rglob("*.sst"))
    made["log"] = create("log")
    same(set(Path("n1/state").rglob("*.sst")), state_files, "the state files after the second copy")
    print(json.dumps({"killed": int(time.time()), "made": made, "tables": tables()}, indent=0))
    sys.exit()


def compare(tables):
    """Checks that each stored record is unchanged. A later build may add records and fields of its own."""
    for table, records in expected["tables"].items():
        @check(f"{table} are unchanged")
        def _():
            assert records, "the kit has no such records"
            found = {dump.identity(one): one for one in tables()[table]}
            known = {}
            dump.served(records, table, known)
            same([difference for one in records for difference in dump.differences(
                one, found.get(dump.identity(one)), table, known, dump.identity(one))], [])


def check_copies(name):
    """Like `check`, but calls the function for each copy, with the copy's name and what `create` returned for it."""

    def run_both(body):
        for copy, source in COPIES.items():
            check(f"{name} ({source})")(partial(body, copy, expected["made"][copy]))

    return run_both
