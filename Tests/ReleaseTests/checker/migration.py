"""What the raise to machine version 13 does to the records of the kits before 0.7.0.

Each job without edition 2027, and each with a key that 0.7.0 has removed, gets one new version, and
keeps its update time. The keys that it gains are listed here by the job's name, so that nothing of the
product computes them.
"""

from typing import Any

Record = dict[str, Any]
# The keys that a job without an edition gains, besides `await_work`.
STOPS, MOVES, NO_SSH = {"stop_on_error": False}, {"may_move": True}, {"ssh_hosts": False}
SPREAD, UNDOES_ALL = {"spread": True}, {"undoes_all": True}
KEYS: dict[str, dict[str, Record]] = {
    "features": {"release": MOVES, "patch": NO_SSH, "reveal": STOPS},
    "runs": {
        "greet": STOPS,
        "compress": MOVES | STOPS,
        "restart": MOVES | NO_SSH,
        "release": MOVES,
    },
    "flows": {"load": MOVES | STOPS, "nightly": MOVES},
    "editions": {"plain": MOVES | STOPS},
    "watching": {"db1-echo": STOPS, "db1-echo_2": STOPS},
}
# The keys that its steps gain. Every step but a cleanup step also gets `repeat_on_change: false`.
STEP_KEYS: dict[str, dict[str, dict[str, Record]]] = {
    "features": {"release": {"build": SPREAD, "ship": SPREAD}},
    "runs": {
        "compress": {"pack": SPREAD, "diagnose": UNDOES_ALL, "tidy": UNDOES_ALL},
        "restart": {"start": STOPS},
        "release": {"ship": SPREAD},
    },
    "flows": {"nightly": {"backup": SPREAD}},
}
# The jobs whose command mentions CARILLON_DUE.
DATED = {"editions": ["daily"]}
JOB_SWITCHES = "stop_on_error", "may_move", "ssh_hosts", "include_parts", "await_work"
STEP_SWITCHES = (
    "stop_on_error",
    "needs_nothing",
    "spread",
    "share_workspace",
    "repeat_on_change",
    "undoes_all",
)
REMOVED = (
    "inherit_values",
    "strict_outputs",
    "repeat_on_change",
    "cleanup_scope",
    "interruption_uses_retry",
    "exact_integers",
)


class After:
    """Equals every time that is later than the recorded one."""

    def __init__(self, time: str) -> None:
        self.time = time

    def __eq__(self, other: object) -> bool:
        return isinstance(other, str) and other > self.time

    def __repr__(self) -> str:
        return f"a time after {self.time}"


def without_copy(name: str) -> str:
    return name.removesuffix("-state").removesuffix("-log")


def migrate_job(job: Record, archive: str) -> None:
    name, had_edition = without_copy(job["name"]), "edition" in job
    if not had_edition or any(key in job for key in REMOVED):
        job["version"] += 1
    if not had_edition:
        job |= KEYS.get(archive, {}).get(name, {})
        if "handler" in job and "module" not in job:
            job["await_work"] = False
    for step in job.get("steps", []):
        if not had_edition:
            step |= STEP_KEYS.get(archive, {}).get(name, {}).get(without_copy(step["name"]), {})
        is_cleanup = step.get("when") in ("FAILURE", "ALWAYS")
        if not is_cleanup and (not had_edition or job.get("repeat_on_change") is False):
            step["repeat_on_change"] = False
        step |= {key: step.get(key) for key in STEP_SWITCHES} | {"retry_scope": None}
    # None makes the comparison reject a key that the job must not have.
    job |= {key: job.get(key) for key in JOB_SWITCHES} | dict.fromkeys(REMOVED)
    job["edition"] = 2027


def migrate(tables: dict[str, list[Record]], archive: str) -> None:
    for job in tables.get("jobs", []):
        migrate_job(job, archive)
    if versions := tables.get("versions"):
        added = {
            "version": versions[0]["version"] + 1,
            "create_time": After(versions[0]["create_time"]),
        }
        versions.insert(0, added | {"cause": "UPGRADED", "schedules_recorded": True})
    schedules = tables.get("schedules", [])
    with_each = {one["job"] for one in schedules if one["catch_up"] == "EACH"}
    for schedule in schedules:
        job = schedule["job"]
        is_dated = job in with_each or without_copy(job) in DATED.get(archive, ())
        if (is_dated or schedule["overlap"] == "BUFFER_ALL") and schedule["catch_up"] == "LATEST":
            schedule["catch_up"] = "EACH"
    for settings in tables.get("settings", []):
        settings["scheduled_dead_letters"] = None
        # The earlier default of this limit rises to today's.
        if settings["idempotency_keys"] == 8_000_000:
            settings["idempotency_keys"] = 64_000_000
