"""A streaming worker that takes a few leases, sends every kind of message, and then disconnects."""

from queue import SimpleQueue
from typing import Any

import grpc
from api import TRANSIENT
from cases import LOG_LINE
from player import Player
from slow_worker import LATE

METHOD = "WorkerService.Work"
LEASES = 4


class Stream:
    def __init__(self, player: Player, node: int) -> None:
        self.player, self.said = player, SimpleQueue()  # type: Player, SimpleQueue[bytes | None]
        self.sequence = self.leases = self.grant = 0
        self.answers = player.cluster.stream(METHOD, iter(self.said.get, None), node)
        self.say(hello={"name": "stream", "queues": ["stream"], "any_handler": True, "capacity": 2})

    def say(self, **message: Any) -> None:
        self.said.put(
            self.player.cluster.schema.request(METHOD, {"last_grant": self.grant, **message})
        )

    def report(self, **message: Any) -> None:
        self.sequence += 1
        self.say(sequence=self.sequence, **message)

    def serve(self) -> None:
        for answer in self.answers:
            if "welcome" in answer:
                self.say(credit={"count": 1})
            elif "lease" in answer:
                self.work(answer["lease"])
            for result in answer.get("results", {}).get("results", []):
                reason = result.get("error", {}).get("reason", "")
                if reason not in LATE:
                    self.player.journal.problems.append(
                        f"a report on {METHOD} was rejected with {reason}: {result}"
                    )
            if self.leases == LEASES or self.player.stopped.is_set():
                self.leases = -1
                self.say(goodbye={"reason": "done"})

    def work(self, lease: dict[str, Any]) -> None:
        self.grant = int(lease["grant"])
        self.leases += 1
        named = {"execution": lease["execution"], "token": lease["token"]}
        self.report(progress={**named, "percent": 50})
        self.report(
            log={**named, "attempt": lease["attempt"], "data": LOG_LINE, "uncompressed_bytes": 3}
        )
        self.report(extend={**named, "by": "5s"})
        self.report(beat={"held": [named]})
        if self.leases % 2:
            self.report(
                complete={**named, "result": b'"by stream"', "events": [{"name": "stream.done"}]}
            )
        else:
            self.report(fail={**named, "error": "by stream", "final": True})
        self.say(credit={"count": 1})


def work_by_stream(player: Player) -> None:
    node = 0
    while not player.stopped.wait(0.2):
        node += 1
        stream = Stream(player, node)
        try:
            stream.serve()
        except grpc.RpcError as error:
            # The session is not closed, so it remains until it expires.
            answer = player.cluster.schema.refusal(error)
            if answer.code not in TRANSIENT:
                player.journal.problems.append(f"{METHOD} returned {answer}")
        stream.said.put(None)
