"""Clients and workers that send the cases in cases.py with plain grpcio, in rounds."""

import threading
import traceback
from collections import Counter
from collections.abc import Callable
from random import Random

from api import Cluster, Schema
from cases import BLOCKS, START
from player import Journal, Player
from slow_worker import work_slowly
from stream_worker import work_by_stream

STREAMS = "WorkerService.Work", "ModuleService.UploadBundle"
MALFORMED = "malformed"
CASES_PER_SECOND = 100
PATIENCE_SECONDS = 30


class Rounds:
    """Distributes blocks among the clients. A round contains each block once, in random order."""

    def __init__(self, random: Random) -> None:
        self.random, self.changed = random, threading.Condition()
        self.number = 0
        self.left: list[str] = []
        self.finished: Counter[int] = Counter()

    def next(self) -> tuple[str, int]:
        """Returns the next block's name, and the number of its round."""
        with self.changed:
            if not self.left:
                self.number += 1
                self.left = [*BLOCKS, MALFORMED]
                self.random.shuffle(self.left)
            return self.left.pop(), self.number

    def finish_block(self, number: int) -> None:
        with self.changed:
            self.finished[number] += 1
            self.changed.notify_all()

    def wait_for_new(self, count: int) -> bool:
        """Abandons the current round, and waits for `count` whole ones."""
        with self.changed:
            self.left = []
            wanted = range(self.number + 1, self.number + 1 + count)
            return self.changed.wait_for(
                lambda: all(self.finished[one] == len(BLOCKS) + 1 for one in wanted), 180 * count
            )


class Load:
    """Runs within a `with` block. Unexpected results are collected in `journal.problems`."""

    def __init__(self, schema: Schema, endpoints: str, seed: int) -> None:
        self.schema, self.endpoints, self.seed = schema, endpoints, seed
        self.journal, self.rounds = Journal(), Rounds(Random(seed))
        self.stopped = threading.Event()
        # From then on, the results of the previous release are no longer accepted.
        self.is_upgraded = False
        self.covered = {case[0] for block in [START, *BLOCKS.values()] for case in block}
        self.threads = [
            threading.Thread(target=self.guard, args=(work, self.player(number)), daemon=True)
            for number, work in enumerate([self.play, self.play, work_slowly, work_by_stream], 1)
        ]

    def __enter__(self) -> "Load":
        self.player(0).play("start", START, "s")
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stopped.set()
        for thread in self.threads:
            thread.join()

    def player(self, number: int) -> Player:
        cluster = Cluster(self.schema, self.endpoints, PATIENCE_SECONDS)
        random, nodes = Random(self.seed * 1000 + number), self.endpoints.split(",")
        return Player(cluster, self.journal, random, CASES_PER_SECOND, self.stopped, nodes)

    def guard(self, work: Callable[[Player], None], player: Player) -> None:
        try:
            work(player)
        except Exception:
            self.journal.problems.append(traceback.format_exc())

    def play(self, player: Player) -> None:
        writes = [one for one in self.schema.writes() if one in self.covered and one not in STREAMS]
        while not self.stopped.is_set():
            name, number = self.rounds.next()
            player.is_upgraded = self.is_upgraded
            try:
                if name == MALFORMED:
                    player.malformed(writes)
                else:
                    player.play(name, BLOCKS[name], f"r{number}")
            finally:
                self.rounds.finish_block(number)

    def methods_without_case(self) -> list[str]:
        """Returns the write methods that the cluster implements, but that no case calls."""
        player = self.player(9)
        others = set(self.schema.writes()) - self.covered - set(STREAMS)
        return [one for one in sorted(others) if player.send(one, b"").code != "UNIMPLEMENTED"]
