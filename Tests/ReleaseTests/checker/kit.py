"""The archive that this process checks or writes, its nodes, and the calls that all parts need."""

import base64
import hashlib
import json
import shlex
import subprocess
import sys
import time
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any, NoReturn

from api import Api, Refused, plain
from catalog import CLUSTER_ARCHIVES, PORTS, Kit
from nodes import BIN, HOST, MACHINE_VERSION, Argument, Cluster, Process, is_listening
from tokens import bearer, token
from verdict import same, until

IS_WRITING, KIT, ARCHIVE = sys.argv[1] == "write", Kit(Path(sys.argv[2])), sys.argv[3]
DATA, FILES = KIT.folder / "data", Path(__file__).with_name("files")
EXPECTATIONS = DATA / ("expected.json" if ARCHIVE in CLUSTER_ARCHIVES else ARCHIVE + ".json")
PORT = PORTS[ARCHIVE]
ADDRESSES = [f"{HOST}:{PORT + index}" for index in range(3 if ARCHIVE in CLUSTER_ARCHIVES else 1)]
if ARCHIVE == "backup":
    del ADDRESSES[1:]
endpoint, console = ",".join(ADDRESSES), f"{HOST}:{PORT + 1}"
expected: Any = None if IS_WRITING else json.loads(EXPECTATIONS.read_text())

# This only owns the processes. Their directories have relative names, so that no path is stored.
cluster = Cluster(0, directory=Path.cwd())
# Nodes allocate their log files in advance, so small ones keep the archives small.
cluster.environment |= {"CARILLON_DISK_SEGMENT": "9437184", "CARILLON_DISK_RESERVE": "1048576"}
nodes: list[Process] = []
api = Api(endpoint, {} if ARCHIVE in (*CLUSTER_ARCHIVES, "features") else bearer("admin"))
executions = api.ExecutionService


@cache
def clock_offset() -> int:
    """A killed node restarts ten seconds after its kill, because its data expires within a day."""
    # A bucket rejects requests that were signed with a wrong clock.
    if IS_WRITING or ARCHIVE in ("stopped", "backup", "bucket"):
        return 0
    return int(expected["killed"] + 10 - time.time())


def now() -> float:
    """Returns the time on the nodes' clock."""
    return time.time() + clock_offset()


def on_node_clock() -> list[str]:
    """Returns the words that run a command on the nodes' clock."""
    if not clock_offset():
        return []
    library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    # Without NO_FAKE_STAT, the files would look as old as the kit, and a worker would remove its workspaces.
    flags = "DONT_FAKE_MONOTONIC=1", "FAKETIME_DONT_FAKE_MONOTONIC=1", "NO_FAKE_STAT=1"
    # The first program that loads the library loses its arguments, so that must not be the command.
    return ["env", f"LD_PRELOAD={library}", f"FAKETIME={clock_offset():+d}", *flags, "/usr/bin/env"]


def unpack() -> None:
    subprocess.run(["tar", "-xJf", DATA / f"{ARCHIVE}.tar.xz"], check=True)


def pack(archive: str, *contents: str) -> None:
    flags = "--sort=name", "--owner=0", "--group=0", "--numeric-owner"
    compress = "--use-compress-program=xz -T1 --lzma2=preset=6,dict=64MiB"
    subprocess.run(
        ["tar", *flags, compress, "-cf", DATA / f"{archive}.tar.xz", *contents], check=True
    )


def start_node(index: int, *flags: Argument) -> Process:
    name = f"n{index + 1}"
    assert not is_listening(PORT + index), (
        f"port {PORT + index} is in use, and the archive needs it"
    )
    identity = "--name", name, "--listen", ADDRESSES[index], "--data", name
    return cluster.spawn(name, *on_node_clock(), BIN / "clusterd", "serve", *identity, *flags)


def wait_until_ready() -> None:
    """Waits until all nodes vote, and the cluster has raised its machine version."""

    def is_ready() -> bool:
        assert all(node.is_running() for node in nodes), "a node has exited"
        try:
            version = api.ClusterService.GetStatus(timeout=5).machine_version
            members = api.ClusterService.ListMembers(timeout=5).members
        except Refused:
            return False
        return version == MACHINE_VERSION and sum(one.voter for one in members) == len(nodes)

    until(is_ready, f"{len(nodes)} voters at machine version {MACHINE_VERSION}")


def start_single_node(*flags: Argument, has_key: bool = True) -> None:
    """Starts the node n1 on the archive's data, or without data for a new kit."""
    if has_key:
        Path("keys").mkdir(0o700)
        Path("keys/secret.key").touch(0o600)
        key = base64.b64encode(hashlib.sha256(b"release kit key").digest())
        Path("keys/secret.key").write_bytes(key + b"\n")
        flags += "--key-file", "keys/secret.key"
    if IS_WRITING:
        # The node writes its state files only for a backup, so a later build must apply its log.
        cluster.environment["CARILLON_DISK_FLUSH_MILLISECONDS"] = "600000"
        flags += ("--found",)
    else:
        unpack()
    nodes.append(start_node(0, *flags))
    wait_until_ready()
    if "--console" in flags:
        until(lambda: is_listening(PORT + 1), "the console listens")


def start_worker(host: str, *flags: Argument) -> None:
    identity = "--name", host, "--data", host, "--slots", 8, "--label", "host=" + host
    command = *on_node_clock(), str(BIN / "clusterd"), "worker", "--endpoint", endpoint
    cluster.spawn(
        host, *command, *identity, *flags, environment={"CARILLON_TOKEN": token("worker")}
    )


def finish_writing(expectations: dict[str, Any], *more_contents: str) -> NoReturn:
    """Kills the single node and its workers, writes the archive and its expectations, and exits."""
    killed = int(time.time())
    for process in cluster.processes:
        process.kill()
    # These files of the built-in worker name the working directory.
    for path in [*Path("n1/worker").glob(".private-paths"), *Path("n1/worker").glob("sessions/*")]:
        path.unlink()
    pack(ARCHIVE, "n1", *more_contents)
    EXPECTATIONS.write_text(json.dumps({"killed": killed} | expectations, indent=0) + "\n")
    sys.exit()


def ctl(words: str, text: str = "", status: int = 0, by: str = "admin", secret: str = "") -> str:
    """Runs clusterctl with `secret` or the token of `by`. If both are empty, it uses its login."""
    arguments = ["--timeout=120s", *shlex.split(words)]
    variables = {"CARILLON_ENDPOINTS": endpoint}
    if secret or (by and api.metadata):
        variables["CARILLON_TOKEN"] = secret or token(by)
    done = subprocess.run(
        [BIN / "clusterctl", *arguments],
        input=text,
        capture_output=True,
        text=True,
        env=cluster.environment | variables,
    )
    output = (done.stderr + done.stdout).strip()
    same(done.returncode, status, f"the exit status of '{words:.80}' ({output:.1000})")
    return done.stdout.strip()


def objects(words: str, **options: Any) -> list[Any]:
    lines = ctl(words + " -o json", **options).splitlines()
    return [json.loads(line) for line in lines if line.startswith("{")]


def rejection(call: Callable[..., object], **request: Any) -> Refused:
    try:
        call(**request)
    except Refused as refused:
        return refused
    raise AssertionError(f"the request {request} was accepted")


def execution(one: str) -> Any:
    return plain(executions.GetExecution(execution=one))


def ended(one: str, state: str = "COMPLETED") -> Any:
    until(lambda: "end_time" in execution(one), f"execution {one} ends")
    found = execution(one)
    same(found["state"], state, f"the state of {found['job']} ({found.get('error')})")
    return found


def abandoned(flow: str) -> Any:
    """Ends a run whose command was killed with its worker. Without retries, it must not start again."""

    def has_ended() -> bool:
        for node in api.pages(executions.GetFlow, "nodes", execution=flow, depth=8):
            if node.execution.id and "worker_lost_time" in execution(node.execution.id):
                executions.AbandonExecution(execution=node.execution.id)
        return "end_time" in execution(flow)

    until(has_ended, f"the killed run {flow} ends")
    found = ended(flow, "FAILED")
    same(found["failed_part"]["end_reason"], "ATTEMPT_LOST")
    return found


def result(one: str) -> Any:
    return json.loads(ended(one)["result"])
