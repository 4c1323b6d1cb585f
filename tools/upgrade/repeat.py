"""Repeats earlier calls on one node with their idempotency keys, and expects the original responses.

Only wording may differ: error messages, warnings, an operation's description, and the reason why an
execution is waiting. If there are many calls, repeats a sample with at least one call for each case.
"""

import argparse
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any

from api import TRANSIENT, Answer, Cluster, Schema
from cases import FILTER_OR_IDS, NOT_KEPT
from player import fits


def choose(calls: list[Any], max_calls: int, random: Random) -> list[Any]:
    random.shuffle(calls)
    first = {
        (method, expected, str(answer[:3])): number
        for number, (method, expected, _, _, answer) in enumerate(calls)
    }
    chosen = set(first.values())
    rest = [number for number in range(len(calls)) if number not in chosen]
    chosen.update(rest[: max(0, max_calls - len(chosen))])
    return [calls[number] for number in sorted(chosen)]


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


def held(method: str, answer: list[Any]) -> list[Any]:
    """Returns the response without what is not stored: wording, a place in line, and the next run."""
    held: list[Any] = without_wording(json.loads(json.dumps(answer)))
    if isinstance(held[3], dict) and method.endswith((".CreateJob", ".CreateSchedule")):
        held[3].pop("next_run_time", None)
    if isinstance(held[3], dict) and isinstance(waiting := held[3].get("waiting"), dict):
        waiting.pop("behind", None)
        if waiting.get("reason") == "POOL":
            waiting.pop("on", None)
    return held


def is_kept(method: str, expected: str, answer: list[Any]) -> bool:
    """Whether the cluster stores the response under the call's key. Dry runs are always recomputed."""
    _, reason, _, result = answer
    if method == "ExecutionService.RequeueExecutions" and expected == FILTER_OR_IDS and reason:
        return False
    return (method, reason) not in NOT_KEPT and (result or {}).get("state") != "DRY_RUN"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--schema", required=True, help="descriptor set of the API")
    parser.add_argument("--endpoint", required=True)
    parser.add_argument("--calls", required=True)
    parser.add_argument(
        "--stored-errors", type=int, required=True, help="number of calls before machine version 11"
    )
    parser.add_argument("--most", type=int, default=500)
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    with open(arguments.calls, encoding="utf-8") as file:
        calls = [json.loads(line) for line in file if line.endswith("\n")]
    # A later error does not use up its key, so repeating that call would carry it out.
    calls = [one for n, one in enumerate(calls) if n < arguments.stored_errors or one[4][0] == "OK"]
    calls = [one for one in calls if is_kept(one[0], one[1], one[4])]
    schema = Schema(arguments.schema)
    cluster = Cluster(schema, arguments.endpoint, patience=20)
    chosen = choose(calls, arguments.most, Random(arguments.seed))
    differences: list[str] = []

    def send(one: Any) -> Answer:
        answer = cluster.call(one[0], bytes.fromhex(one[3]), one[2])
        if answer.code in TRANSIENT:
            cluster.patience = 0  # The node is down, so the other calls need not wait for it.
        return answer

    # Send calls concurrently, because each one waits for a log entry to commit.
    with ThreadPoolExecutor(16) as pool:
        answers = list(pool.map(send, chosen))
    for (method, expected, _, _, before), answer in zip(chosen, answers):
        # A call that was UNIMPLEMENTED has no stored response, so repeating it executes it for the
        # first time. By then, its block has already deleted the job or ended the attempt.
        is_late = answer.code in ("OK", "NOT_FOUND", "FAILED_PRECONDITION")
        is_new = before[0] == "UNIMPLEMENTED" and (is_late or fits(answer, expected))
        if held(method, answer.held()) != held(method, before) and not is_new:
            differences.append(
                f"{method} first returned {before!s:.300}, but now returns {answer.held()!s:.300}"
            )
    summary = (
        f"{len(chosen) - len(differences)} of {len(chosen)} calls returned their original response"
    )
    print("; ".join([summary, *differences[:3]]))
    return 1 if differences or not chosen else 0


if __name__ == "__main__":
    sys.exit(main())
