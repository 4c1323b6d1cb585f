"""Makes an estate through the API, and serves it on loopback until Ctrl-C or SIGTERM.

One node has 500 jobs in ten modules, from minutely to monthly, and 30 days of history. 40 jobs are
failing, 6 have succeeded since, 3 wait for a host and 7 are disabled. DIR/estate.json names them,
and has the tokens of an admin, an operator of `billing` and a viewer. A later start with the same
DIR serves that estate again. The flow `rebuild-warehouse` has ten runs, and has become much slower.

The history is thinned: jobs that run hourly or more often have their last twelve runs, and only
failed and recent runs have logs. Schedules fired the runs of the last day, or of the last two
minutes for frequent jobs; earlier ones were enqueued at their due times. The five workers are
scripted and run nothing: a job that you add completes after a second.
"""

import argparse
import base64
import contextlib
import json
import re
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from typing import Any

from nodes import BIN, Cluster, ClusterError, interrupt_on_signals

from .catalog import MODULES
from .history import History
from .node import EstateError, Node
from .plan import Plan
from .worker import Worker, connect

GRANTS = {
    "operator": "grant billing-team operator --module billing",
    "viewer": "grant auditor viewer",
    "admin": "enable",
}


def make(node: Node, is_thin: bool) -> tuple[dict[str, Any], list[Worker]]:
    plan = Plan(int(time.time() - 30) // 60 * 60)
    history = History(node, plan)
    history.play(is_thin)
    node.stop()
    node.start()
    node.post("/secrets", name="db-password", value=base64.b64encode(b"an example").decode())
    node.cluster.accept_recipients()
    node.post("/noticeChannels", name="on-call", addresses=["on-call@example.org"])
    node.post("/consumers", name="bookkeeping", filter={"names": ["billing.**"]}, startOffset=1)
    node.post("/issuers", name="company", url="https://id.invalid", clientId="carillon")
    node.post("/pools", name="database", units=20)
    node.post("/calendars", name="holidays", days=["2030-12-25"])
    facts: dict[str, Any] = {"end": plan.end, "modules": [module.name for module in MODULES]}
    for kind in "failing", "recovered", "stuck", "disabled":
        facts[kind] = sorted(job.name for job in getattr(plan, kind))
    facts["tokens"] = {
        role: re.findall(r"cl_\w+", node.ctl("access", *words.split()))[0]
        for role, words in GRANTS.items()
    }
    node.token = facts["tokens"]["admin"]
    node.post("/teams", name="research", operators=["group:researchers"])
    return facts, list(history.workers.values())


def work(worker: Worker, stopping: threading.Event) -> None:
    worker.node = worker.node.with_own_connection()
    while not stopping.is_set():
        try:
            wait = min([2, *(run.end - time.time() for run in worker.runs)])
            worker.lease(time.time, max(wait, 0.01))
            for run in [run for run in worker.runs if run.end <= time.time()]:
                worker.finish(run)
        except EstateError as refusal:
            # A visitor may have taken the execution or the worker away.
            print(f"{worker.host}: {refusal}", file=sys.stderr)
            stopping.wait(5)
    worker.close()


def serve(node: Node, is_thin: bool) -> None:
    record = node.directory / "estate.json"
    if record.exists():
        facts = json.loads(record.read_text())
        node.token = facts["tokens"]["admin"]
        node.start()
        workers = list(connect(node, Plan(facts["end"])).values())
    else:
        facts, workers = make(node, is_thin)
    facts["url"] = f"http://127.0.0.1:{node.connection.port}"
    record.touch(0o600)
    record.write_text(json.dumps(facts, indent=2))
    print(f"the console is at {facts['url']}, and its tokens are in {record}", flush=True)
    stopping = threading.Event()
    with ThreadPoolExecutor(len(workers)) as pool:
        try:
            next(as_completed(pool.submit(work, worker, stopping) for worker in workers)).result()
        except KeyboardInterrupt:
            pass
        finally:
            stopping.set()


def main() -> None:
    parser = argparse.ArgumentParser(
        "tools/estate", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--dir", type=Path, required=True, help="for the data and the node's log")
    parser.add_argument("--bin", type=Path, default=BIN, help="the programs (default .build/debug)")
    parser.add_argument("--port", type=int, default=7611, help="the console's is 80 above (7611)")
    parser.add_argument("--thin", action="store_true", help="give healthy jobs only 4 days of runs")
    options = parser.parse_args()
    interrupt_on_signals()
    directory, programs = options.dir.resolve(), options.bin.resolve()
    try:
        directory.mkdir(parents=True, exist_ok=True)
        if any(directory.iterdir()) and not (directory / "estate.json").exists():
            raise EstateError(f"{directory} has files but no finished estate; name an empty one")
        cluster = Cluster(
            1, console=True, key=True, directory=directory, programs=programs, port=options.port
        )
        with contextlib.ExitStack() as stack:
            node = Node(stack.enter_context(cluster))
            stack.callback(node.stop)
            serve(node, options.thin)
    except (EstateError, ClusterError, OSError) as error:
        sys.exit(f"tools/estate: {error}")
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
