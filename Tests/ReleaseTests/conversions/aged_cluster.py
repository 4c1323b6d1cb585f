"""A cluster of an earlier release that works, stops, and continues with this build."""

import json
import shutil
import signal
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random

import promises
import tables
from checker.api import Refused, plain
from nodes import BIN, MACHINE_VERSION, Cluster, Node, eventually
from old_cluster import OldCluster
from releases import REFERENCE, Release
from workload import Workload

CONVERTED = "converted the data of an earlier release"
# How often the old release writes its state files. With the last value, only its log has the data.
NEVER_FLUSH = 600_000
FLUSH_MILLISECONDS = 300, 1500, NEVER_FLUSH


def require_none(what: str, violations: Iterable[str]) -> None:
    found = list(violations)
    assert not found, "\n".join([f"{what} ({len(found)}):", *found[:15]])


def positions(cluster: Cluster, data: Path) -> tuple[int, int]:
    """Returns the log indexes of a stopped node's store, and of its last entry."""
    found = json.loads(cluster.ctl("recover", "--inspect", "--data", data, "-o", "json"))
    return int(found.get("appliedIndex", 0)), int(found["lastIndex"])


class AgedCluster(OldCluster):
    def __init__(self, release: Release, size: int, random: Random) -> None:
        has_key = release.machine_version >= 9
        super().__init__("--workers", 0, size=size, programs=release.programs(), key=has_key)
        self.release, self.random, self.machine_version = release, random, release.machine_version
        # Nodes allocate their log files in advance, so small ones are quicker to copy.
        self.environment |= {"CARILLON_DISK_SEGMENT": "9437184", "CARILLON_DISK_RESERVE": "1048576"}
        self.workload = Workload(self.endpoints, release.machine_version, random)
        self.reference: tables.Tables = {}
        self.identity, self.stop_time = "", 0.0

    # The old release

    def found(self, flush_milliseconds: int = 0, may_change_access: bool = True) -> None:
        flush = flush_milliseconds or self.random.choice(FLUSH_MILLISECONDS)
        for node in self.nodes.values():
            # A slow disk lets more commands gather in each log entry.
            node.environment["CARILLON_FAILPOINT"] = "log.write=stall:5"
            node.environment["CARILLON_DISK_FLUSH_MILLISECONDS"] = str(flush)
        self.start()
        self.identity = self._status()["cluster"]
        is_controlled = self.release.machine_version >= 8 and self.random.random() < 0.4
        self.workload.prepare(is_controlled and may_change_access)
        if not may_change_access and "access" in self.workload.borrowed:
            self.workload.borrowed.remove("access")
        if self.workload.token:
            self.environment["CARILLON_TOKEN"] = self.workload.token

    def work(self, writes: int) -> None:
        """Waits for so many further responses, so that a slow machine does not shrink the workload."""
        wanted = len(self.workload.writes) + writes
        eventually(f"{writes} writes", lambda: len(self.workload.writes) >= wanted, 120)

    def run_and_stop(self, signals: Iterable[int] = (signal.SIGKILL, signal.SIGTERM)) -> None:
        """Stops or kills the nodes under load, at slightly different moments."""
        nodes = [node for node in self.nodes.values() if node.is_running()]
        with self.workload.running():
            self.work(self.random.randint(300, 700))
            for node in self.random.sample(nodes, len(nodes)):
                # The pause waits for nothing: it lets the logs of the nodes end at different entries.
                time.sleep(self.random.choice([0, 0, 0.2]))
                node.send_signal(self.random.choice(list(signals)))
            self.workload.stopped.set()
            for node in nodes:
                node.wait(60)
        self.stop_time = time.time()
        assert any(host.open for host in self.workload.hosts), "no flow is under way"
        assert any(one.answer.code != "OK" for one in self.workload.writes), "nothing was rejected"
        for node in self.nodes.values():
            node.environment.clear()
            shutil.copytree(node.data, self.directory / "stopped" / node.name)

    @contextmanager
    def on_copies(self, folders: dict[str, Path]) -> Iterator[None]:
        """Gives the named nodes copies of the folders as their data, and kills the nodes afterwards."""
        for name, folder in folders.items():
            self.nodes[name].data = self.directory / "copies" / name
            shutil.copytree(folder, self.nodes[name].data)
        yield
        for name, node in self.nodes.items():
            node.kill()
            node.data = self.directory / name
        shutil.rmtree(self.directory / "copies")

    def read_reference(self, prepare: Callable[[], object] = lambda: None) -> None:
        """Reads the stopped cluster's data with the release that still has all old rules."""
        with self.on_copies({name: node.data for name, node in self.nodes.items()}):
            prepare()
            self.launch(REFERENCE.programs())
            self.wait_for_version(REFERENCE.machine_version)
            self.reference = self.read()
        tables.migrate(self.reference)

    def age(self) -> None:
        self.found()
        self.run_and_stop()
        self.read_reference()

    # Any release

    def launch(self, programs: Path = BIN, nodes: Iterable[Node] | None = None) -> None:
        self.programs = programs
        for node in self.nodes.values() if nodes is None else nodes:
            node.program = programs / "clusterd"
            node.start()

    def wait_for_version(self, version: int = MACHINE_VERSION) -> None:
        """Waits until each running node responds, with at least this machine version."""
        for node in [one for one in self.nodes.values() if one.is_running()]:
            with self.workload.api(node.address) as api:

                def has_version(status=api.ClusterService.GetStatus) -> bool:
                    try:
                        found = status(timeout=5)
                    except Refused:
                        return False
                    return bool(found.leader and found.machine_version >= version)

                node.wait_until(f"machine version {version} on {node.name}", has_version, 90)
        self.machine_version = version

    def read(self) -> tables.Tables:
        with self.workload.api(self.nodes[self.leader()].address) as api:
            return tables.read(api, self.machine_version)

    def check_writes(self) -> tables.Tables:
        found = self.read()
        require_none("acknowledged writes are lost", promises.lost_writes(self.workload, found))
        require_none("rejected requests exist", promises.revived_requests(self.workload, found))
        require_none("scheduled runs were repeated", promises.repeated_scheduled_runs(found))
        assert promises.shares_entries(self.workload, found), "no log entry has several commands"
        return found

    # This build

    def check_records(self, *exceptions: str) -> None:
        """Compares with the reference every record that mentions none of the `exceptions`."""
        found, since, unanswered = self.check_writes(), self.stop_time, set(exceptions)
        if len(list((self.directory / "stopped").iterdir())) > 1:
            # Which uncommitted entries survive depends on the first leader. They are all later than
            # the last acknowledged write.
            since = max(one.time for one in self.workload.acknowledged("ExecutionService.Enqueue"))
            # The streaming worker does not record which of its messages got a response.
            unanswered |= self.workload.unanswered | {"stream"}
            unanswered = unanswered.union(*(host.unanswered for host in self.workload.hosts))
        differences = tables.compare(self.reference, found, since, time.time() + 2, unanswered)
        require_none(f"the records differ from those of {REFERENCE.name}", differences)

    def finish_flows(self) -> None:
        workload, ended = self.workload, dict[str, tables.Record]()
        runs = promises.runs(workload)
        for host in workload.hosts:
            host.holds = False
        with workload.running(has_clients=False), workload.api() as api:
            for run in runs:

                def has_ended(run: str = run) -> bool:
                    ended[run] = plain(api.ExecutionService.GetExecution(execution=run))
                    return "end_time" in ended[run]

                eventually(f"the end of run {run} with {runs[run]}", has_ended, 60)
        require_none("runs have not ended as planned", promises.wrong_runs(workload, ended))

    def check_everything(self) -> None:
        self.wait_for_version()
        assert self._status()["cluster"] == self.identity, "the cluster's ID has changed"
        self.check_records()
        require_none("idempotency keys are lost", promises.forgotten_keys(self.workload))
        self.finish_flows()
        self.check_agreement()

    def converters(self) -> list[str]:
        return [name for name, node in self.nodes.items() if CONVERTED in node.output()]
