"""A worker whose runs of the job `ticks` outlast the job's schedule interval, so that they overlap."""

import time

from player import Player, Session

QUEUE = "ticks"
TAKES = 1.3
# The possible results of a report that arrives after a cancellation or after the session has expired.
LATE = {"", "TOKEN_STALE", "LEASE_LOST", "SESSION_EXPIRED", "EXECUTION_TERMINAL"}


def work_slowly(player: Player) -> None:
    while not player.stopped.is_set():
        hello = {"name": "slow", "queues": [QUEUE], "any_handler": True, "capacity": 20}
        method = "WorkerService.OpenSession"
        answer = player.send(method, player.request(method, {"hello": hello}))
        if answer.code != "OK":
            player.journal.problems.append(f"slow worker: {method} returned {answer}")
            return
        session = answer.result["welcome"]["session"]
        player.sessions = {session: Session()}
        serve(player, session)


def serve(player: Player, session: str) -> None:
    """Runs executions until the session expires."""
    begun: dict[str, tuple[float, str]] = {}
    held = player.sessions[session]
    while not player.stopped.wait(0.05):
        method = "WorkerService.LeaseExecutions"
        fields = {"session": session, "count": 5, "wait": "0.3s"}
        answer = player.send(method, player.request(method, fields))
        if answer.reason == "SESSION_EXPIRED":
            return
        if answer.code != "OK":
            player.journal.problems.append(f"slow worker: {method} returned {answer}")
            continue
        leases = answer.result.get("leases", [])
        held.take(leases)
        begun |= {one["execution"]: (time.monotonic(), one["token"]) for one in leases}
        cancelled = {one["execution"] for one in answer.result.get("cancels", [])}
        for execution, (since, token) in list(begun.items()):
            if execution in cancelled:
                report(
                    player, session, "Fail", execution, token, outcome="CANCELLED", error="stopped"
                )
            elif time.monotonic() < since + TAKES:
                continue
            elif player.random.random() < 0.1:
                pass  # Report nothing, so that the attempt times out.
            elif player.random.random() < 0.2:
                report(player, session, "Fail", execution, token, error="now and then", exit_code=1)
            else:
                report(player, session, "Complete", execution, token)
            del begun[execution]


def report(
    player: Player, session: str, kind: str, execution: str, token: str, **more: object
) -> None:
    method = f"WorkerService.{kind}Execution"
    fields = {"session": session, kind.lower(): {"execution": execution, "token": token, **more}}
    answer = player.send(method, player.request(method, fields))
    player.sessions[session].leases.pop(execution, None)
    if answer.code != "OK" and answer.reason not in LATE:
        player.journal.problems.append(f"slow worker: {method} returned {answer}")
