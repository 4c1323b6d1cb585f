"""Sends the cases in cases.py to a cluster with plain grpcio, until it receives SIGTERM.

Writes each call that has an idempotency key to CALLS, together with its response. Writes each unexpected
result to TROUBLES, and "began N" and "ended N" for each round to ROUNDS. SIGUSR1 abandons the current
round for a new one. On exit, prints the number of cases that were sent for each method.
"""

import argparse
import os
import signal
import threading
from collections import Counter
from random import Random

from api import Cluster, Schema
from cases import BLOCKS, START
from player import Journal, OldBuild, Player
from slow_worker import work_slowly
from stream_worker import work_by_stream

STREAMS = "WorkerService.Work", "ModuleService.UploadBundle"
MALFORMED = "malformed"


class Rounds:
    """Distributes blocks among the clients. A round contains each block once, in random order."""

    def __init__(self, random: Random, path: str) -> None:
        self.random, self.path, self.lock = random, path, threading.Lock()
        self.number, self.left = 0, []  # type: int, list[str]
        self.finished: Counter[int] = Counter()

    def note(self, text: str) -> None:
        with open(self.path, "a", encoding="utf-8") as file:
            file.write(text + "\n")

    def next(self) -> tuple[str, int]:
        """Returns the next block's name, and the number of its round."""
        with self.lock:
            if not self.left:
                self.number += 1
                self.left = [*BLOCKS, MALFORMED]
                self.random.shuffle(self.left)
                self.note(f"began {self.number}")
            return self.left.pop(), self.number

    def finish_block(self, number: int) -> None:
        with self.lock:
            self.finished[number] += 1
            if self.finished[number] == len(BLOCKS) + 1:
                self.note(f"ended {number}")

    def abandon(self) -> None:
        with self.lock:
            self.left = []


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--schema", required=True, help="descriptor set of the API")
    parser.add_argument("--endpoints", required=True)
    parser.add_argument("--calls", required=True)
    parser.add_argument("--troubles", required=True)
    parser.add_argument("--rounds", required=True)
    parser.add_argument(
        "--upgrading", default="", help="a file that exists once the upgrade begins"
    )
    parser.add_argument("--upgraded", default="", help="a file that exists after the upgrade")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rate", type=float, default=100, help="cases per second for each client")
    parser.add_argument("--clients", type=int, default=2)
    parser.add_argument(
        "--patience", type=float, default=20, help="seconds to keep retrying a call"
    )
    arguments = parser.parse_args()

    stopped = threading.Event()
    for name in (signal.SIGTERM, signal.SIGINT):
        signal.signal(name, lambda *_: stopped.set())
    rounds = Rounds(Random(arguments.seed), arguments.rounds)
    signal.signal(signal.SIGUSR1, lambda *_: rounds.abandon())
    schema = Schema(arguments.schema)
    nodes = arguments.endpoints.split(",")
    with (
        open(arguments.calls, "w", encoding="utf-8") as calls,
        open(arguments.troubles, "w", encoding="utf-8") as troubles,
    ):
        journal, old_build = Journal(calls, troubles), OldBuild(arguments.upgrading)

        def client(number: int) -> Player:
            return Player(
                Cluster(schema, arguments.endpoints, arguments.patience),
                journal,
                old_build,
                Random(arguments.seed * 1000 + number),
                arguments.rate,
                stopped,
                nodes,
            )

        first = client(0)
        first.play("start", START, "s")
        known = {case[0] for block in [START, *BLOCKS.values()] for case in block}
        served = [one for one in schema.writes() if one in known and one not in STREAMS]

        def play(number: int) -> None:
            player = client(number)
            while not stopped.is_set():
                name, round_number = rounds.next()
                player.is_upgraded = os.path.exists(arguments.upgraded)
                if name == MALFORMED:
                    player.malformed(served)
                else:
                    player.play(name, BLOCKS[name], f"r{round_number}")
                rounds.finish_block(round_number)

        threads = [
            threading.Thread(target=play, args=(one,)) for one in range(1, arguments.clients + 1)
        ]
        threads.append(threading.Thread(target=work_slowly, args=(client(8),)))
        threads.append(threading.Thread(target=work_by_stream, args=(client(9),)))
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        # Every write method of the new build needs a case, so all others must return UNIMPLEMENTED.
        for method in schema.writes():
            if method not in known and method not in STREAMS:
                answer = first.send(method, "UNIMPLEMENTED", b"")
                if answer.code != "UNIMPLEMENTED":
                    journal.trouble(
                        f"{method} is implemented, but has no case in cases.py; it returned {answer}"
                    )
        print(f"sent {sum(journal.sent.values())} cases for {len(journal.sent)} methods:")
        services: dict[str, list[str]] = {}
        for sent, count in sorted(journal.sent.items()):
            service, method = sent.split(".")
            services.setdefault(service, []).append(f"{method} {count}")
        for service, methods in services.items():
            print(f"  {service}: {', '.join(methods)}")


if __name__ == "__main__":
    main()
