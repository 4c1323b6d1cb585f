"""Concurrent clients and workers that send random stories to an old release, and record the responses."""

import itertools
import os
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from random import Random
from typing import Any, NamedTuple

import flows
import stories
from api import TRANSIENT, Answer, Cluster, Schema
from cases import START, Case
from checker.api import Api
from checker.tokens import digest, token
from player import UNKEYED, Journal, Player, Session, fill, part
from slow_worker import work_slowly
from stream_worker import work_by_stream

SCHEMA = Schema(os.environ["CARILLON_TEST_SCHEMA"])
WRITERS = 6


class Write(NamedTuple):
    """A request of a story that deletes nothing, and its response."""

    method: str
    request: Any
    key: str
    by_admin: bool
    time: float
    answer: Answer


class Workload:
    def __init__(self, endpoints: str, machine_version: int, random: Random) -> None:
        self.endpoints, self.machine_version, self.random = endpoints, machine_version, random
        self.token = ""
        self.writes: list[Write] = []
        # The tags of the stories that have a call without a response, which may or may not be stored.
        self.unanswered: set[str] = set()
        self.hosts: list[flows.Host] = []
        self.numbers = itertools.count(1)
        self.stopped = threading.Event()
        # Each workload has only some of the blocks, because a change of access rules shortens the
        # log's tail, and a disputed request could hide a later difference.
        self.borrowed = random.sample(sorted(stories.BORROWED), 8)
        self.disputed = random.sample(stories.DISPUTED, len(stories.DISPUTED) // 2)

    def player(self, principal: str = "admin") -> Player:
        cluster = Cluster(SCHEMA, self.endpoints, 0, self.token and token(principal))
        random = Random(self.random.getrandbits(64))
        return Player(cluster, Journal(), random, 1, self.stopped, self.endpoints.split(","))

    def api(self, address: str = "") -> Api:
        return Api(
            address or self.endpoints,
            {"authorization": f"Bearer {self.token}"} if self.token else {},
        )

    def call(self, method: str, request: dict[str, Any]) -> Any:
        """Makes a call that must succeed."""
        cluster = Cluster(SCHEMA, self.endpoints, 30, self.token)
        answer = cluster.call(method, SCHEMA.request(method, request), os.urandom(8).hex())
        assert answer.code == "OK", f"{method} {request} returned {answer}"
        return answer.result

    def prepare(self, has_access_control: bool) -> None:
        if has_access_control:
            self.call("AccessService.EnableAccess", {"secret_hash": digest("admin")})
            self.token = token("admin")
            binding = {"principal": "operator", "role": "OPERATOR"}
            request = {"token": {"principal": "operator"}, "secret_hash": digest("operator")}
            self.call("AccessService.CreateToken", request | {"binding": binding})
        for method, _, request in [*START, stories.BASE]:
            if method != "ClusterService.TransferLeadership":
                self.call(method, request)
        sessions = {"settings": {"session_ttl": "600s"}, "update_mask": "sessionTtl"}
        self.call("SettingsService.UpdateSettings", sessions)
        for name in flows.available(self.machine_version):
            self.call("JobService.CreateJob", flows.definition(name))
        self.hosts = [flows.Host(self.api(), name, self.machine_version) for name in flows.HOSTS]

    @contextmanager
    def running(self, has_clients: bool = True) -> Iterator[None]:
        self.stopped.clear()
        tasks: list[Callable[[], None]] = [partial(one.work, self.stopped) for one in self.hosts]
        if has_clients:
            tasks += [
                partial(self.write, self.player(), self.player("operator")) for _ in range(WRITERS)
            ]
            tasks += [
                partial(work, self.player()) for work in (self.burst, work_slowly, work_by_stream)
            ]
        with ThreadPoolExecutor(len(tasks)) as pool:
            futures = [pool.submit(task) for task in tasks]
            try:
                yield
            finally:
                self.stopped.set()
                errors = [error for one in futures if (error := one.exception())]
                assert not errors, "".join(traceback.format_exception(errors[0]))

    def write(self, admin: Player, operator: Player) -> None:
        random = admin.random
        while not self.stopped.is_set():
            kind = random.random()
            if kind < 0.15:
                self.tell(admin, stories.BORROWED[random.choice(self.borrowed)], is_lasting=False)
            elif kind < 0.5:
                self.tell(admin, random.choice(list(stories.LASTING.values())))
            elif kind < 0.6:
                self.tell(operator, random.sample(stories.ORDINARY + self.disputed, 4))
            else:
                name = random.choice(flows.available(self.machine_version))
                self.tell(random.choice([admin, operator]), flows.story(name, random))

    def burst(self, player: Player) -> None:
        """Sends disputed and ordinary requests at the same moment, so that they share a log entry."""
        random = player.random
        with ThreadPoolExecutor(8) as pool:
            while not self.stopped.wait(0.05):
                cases = random.sample(self.disputed, 3) + random.choices(stories.ORDINARY, k=5)
                list(pool.map(lambda case: self.tell(player, [case]), cases))

    def tell(self, player: Player, cases: list[Case], is_lasting: bool = True) -> None:
        """Sends a story, until a call gets no response or lacks a value that later cases need."""
        tag, kept = f"t{next(self.numbers)}z", dict[str, Any](player.nodes)
        by_admin = token("operator") not in str(player.cluster.metadata)
        for method, _, fields, *saves in cases:
            if self.stopped.wait(player.random.uniform(0, 0.02) if kept.get("begun") else 0):
                return
            kept["begun"] = True
            request = fill(fields, tag, kept)
            if method == "WorkerService.LeaseExecutions":
                request["wait"] = "0.3s"
            has_key = method not in UNKEYED and player.random.random() < 0.5
            key, sent = os.urandom(8).hex() if has_key else "", time.time()
            answer = player.cluster.call(method, player.request(method, request), key)
            if answer.code in TRANSIENT:
                self.unanswered.add(tag)
                return
            if is_lasting:
                self.writes.append(Write(method, request, key, by_admin, sent, answer))
            if answer.code == "OK":
                player.forget(method, request)
                if leases := answer.result.get("leases"):
                    player.sessions.setdefault(request["session"], Session()).take(leases)
            for name, path in (saves[0] if saves else {}).items():
                kept[name] = part(answer.result, path.removesuffix("?"))
                if kept[name] is None:
                    return

    def acknowledged(self, method: str) -> list[Write]:
        return [one for one in self.writes if one.method == method and one.answer.code == "OK"]
