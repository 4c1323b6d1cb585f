"""What the parts from `incidents` to `watching` have in common.

Each of them creates its data twice, with the names NAME-state and NAME-log. The node writes its state
files in between, so a later build reads the first copy from the release's records, and the second by
applying the release's log. A change of access rules or teams is written to the state files at once,
so it belongs in `prepare`.
"""

import json
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

import records
from api import Api
from kit import (
    IS_WRITING,
    PORT,
    api,
    ctl,
    endpoint,
    executions,
    expected,
    finish_writing,
    now,
    start_single_node,
)
from tokens import digest
from verdict import check, same

COPIES = {"state": "from the state files", "log": "from the log"}
# The node has the first two of the part's ten ports. The others are for the servers that it calls.
SERVER_PORT, *OTHER_PORTS = range(PORT + 2, PORT + 10)


def run(job: str, **payload: Any) -> str:
    return executions.Enqueue(job=job, payload=json.dumps(payload).encode()).execution


def steps(flow: str) -> dict[str, Any]:
    """Returns the nodes of a run by the names of their steps."""
    nodes = api.pages(executions.GetFlow, "nodes", execution=flow)
    return {one.step: one for one in nodes if one.step}


def in_seconds(seconds: float) -> datetime:
    return datetime.fromtimestamp(now() + seconds, UTC)


def grant(principal: str, **binding: Any) -> None:
    api.AccessService.CreateToken(
        token={"principal": principal},
        secret_hash=digest(principal),
        binding={"principal": principal, **binding},
    )


def begin(
    prepare: Callable[[], object],
    create: Callable[[str], Any],
    tables: Callable[[], records.Tables],
    *more_contents: str,
    with_access_control: bool = True,
) -> None:
    """Starts the node, and compares its tables with the kit's. For a new kit, writes them and exits.

    `create` makes one copy, and returns what the checks need to know about it. `more_contents` names
    the directories that the archive has besides the node's.
    """
    start_single_node("--workers", 0)
    if not IS_WRITING:
        assert all(expected["tables"].values()), "a table of the kit is empty"
        records.compare(tables(), growing=expected["tables"])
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
    finish_writing({"made": made, "tables": tables()}, *more_contents)


def check_copies(rule: str, applies: bool = True) -> Callable[[Callable[[str, Any], object]], None]:
    """Like `check`, but calls the function with each copy's name and what `create` returned for it."""

    def run_both(body: Callable[[str, Any], object]) -> None:
        for copy, source in COPIES.items():
            check(f"{rule} ({source})", applies)(partial(body, copy, expected["made"][copy]))

    return run_both
