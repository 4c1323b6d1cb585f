"""Repeats earlier calls on one node with their idempotency keys, and expects the original responses.

Only wording may differ: error messages, warnings, an operation's description, and the reason why an
execution is waiting. If there are many calls, repeats a sample with calls of every method.
"""

from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any

from api import TRANSIENT, Answer, Cluster, Schema
from player import Call

MAX_CALLS = 500


def choose(calls: list[Call], random: Random) -> list[Call]:
    """Returns a sample with each method's first call, which the previous release has answered, and its last."""
    # A dry run is always computed again.
    calls = [one for one in calls if one.result.get("state") != "DRY_RUN"]
    first, last = {one.method: one for one in reversed(calls)}, {one.method: one for one in calls}
    chosen = [*first.values(), *last.values()]
    return chosen + random.sample(calls, min(len(calls), MAX_CALLS - len(chosen)))


def without_wording(value: Any) -> Any:
    """Returns a copy without the fields that are worded anew for each response, at any depth."""
    if isinstance(value, list):
        return [without_wording(item) for item in value]
    if not isinstance(value, dict):
        return value
    wording = {"warnings", "warning_details"}
    if "kind" in value and "state" in value:  # An operation.
        wording.add("description")
    if "reason" in value or "code" in value:  # An error, or the reason for a wait.
        wording.update(("message", "detail", "subject"))
    if "name" in value and "users" in value:  # A secret.
        wording.add("users")
    return {key: without_wording(item) for key, item in value.items() if key not in wording}


def stored_part(method: str, result: Any) -> Any:
    """Returns the response without what is not stored: wording, a place in line, and the next run."""
    part = without_wording(result or {})
    if method.endswith((".CreateJob", ".CreateSchedule")):
        part.pop("next_run_time", None)
    if isinstance(waiting := part.get("waiting"), dict):
        waiting.pop("behind", None)
        if waiting.get("reason") == "POOL":
            waiting.pop("on", None)
    return part


def changed_responses(
    schema: Schema, endpoint: str, calls: list[Call], random: Random
) -> list[str]:
    cluster, chosen = Cluster(schema, endpoint, patience=20), choose(calls, random)

    def send(call: Call) -> Answer:
        answer = cluster.call(call.method, call.body, call.key)
        if answer.code in TRANSIENT:
            cluster.patience = 0  # The node is down, so the other calls need not wait for it.
        return answer

    # Send calls concurrently, because each one waits for a log entry to commit.
    with ThreadPoolExecutor(16) as pool:
        answers = list(pool.map(send, chosen))
    return [
        f"{call.method} first returned {call.result!s:.1000}, but now {answer.code} {answer.message} {answer.result!s:.1000}"
        for call, answer in zip(chosen, answers)
        if answer.code != "OK"
        or stored_part(call.method, answer.result) != stored_part(call.method, call.result)
    ]
