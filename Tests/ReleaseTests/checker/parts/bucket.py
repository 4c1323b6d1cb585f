"""Logs that have moved to a bucket, with a real SeaweedFS on loopback.

The archive contains the bucket's objects in the directory `objects`. The check uses the present time, because S3 rejects
old signatures. So the executions are kept for ten years, and the node has no access control, whose tokens would expire.
"""

import atexit
import hashlib
import itertools
import json
import os
import random
import re
import socket
import subprocess
from pathlib import Path
from typing import Any

from api import Refused, plain
from kit import (
    api,
    cluster,
    ctl,
    ended,
    executions,
    expected,
    rejection,
    start_worker,
)
from records import Tables
from scenario import SERVER_PORT, begin, check_copies, run
from tokens import token
from verdict import check, same, until

URL = f"http://127.0.0.1:{SERVER_PORT}/logs"
LOGIN = "kit:" + token("bucket")
OBJECTS = Path("objects")


def remove_sockets(pattern: str) -> None:
    for path in Path("/tmp").glob(pattern):
        path.unlink()


def private_ports() -> Any:
    """Yields free ports in random order. SeaweedFS's servers also call each other through sockets in /tmp that are
    named after their ports, so with fixed ports, two checks would mix even in different network namespaces."""
    for port in random.sample(range(10_000, 30_000), 1000):
        pattern = f"seaweedfs-*-{port}.sock"
        with socket.socket() as probe:
            is_free = probe.connect_ex(("127.0.0.1", port)) != 0 and not any(
                Path("/tmp").glob(pattern)
            )
        if is_free:
            atexit.register(remove_sockets, pattern)
            yield port


def start_seaweed() -> Any:
    folder = Path("weed").resolve()
    folder.mkdir()
    credentials = [dict(zip(("accessKey", "secretKey"), LOGIN.split(":")))]
    (folder / "s3.json").write_text(
        json.dumps(
            {"identities": [{"name": "kit", "credentials": credentials, "actions": ["Admin"]}]}
        )
    )
    flags = {
        "dir": folder,
        "ip": "127.0.0.1",
        "ip.bind": "127.0.0.1",
        "master.telemetry": "false",
        "master.raftHashicorp": "true",
        "master.electionTimeout": "1s",
        "master.volumeSizeLimitMB": 64,
        "volume.max": 40,
        "volume.minFreeSpace": 0,
        "filer.localSocket": folder / "filer.sock",
        "s3.localSocket": folder / "s3.sock",
        "s3.config": folder / "s3.json",
        "s3.port.iceberg": 0,
    }
    ports = [
        server + port
        for server in ("s3", "master", "volume", "filer")
        for port in (".port", ".port.grpc")
    ]
    flags |= zip(ports, itertools.chain([SERVER_PORT], private_ports()))
    # By default, SeaweedFS creates seven volumes for a new bucket, and a write waits for them.
    return cluster.spawn(
        "weed",
        os.environ["WEED"],
        f"-logdir={folder}",
        "server",
        "-s3",
        *(f"-{name}={value}" for name, value in flags.items()),
        environment={"WEED_MASTER_VOLUME_GROWTH_COPY_1": "1"},
    )


def send(method: str, name: str = "", body: Any = b"") -> Any:
    """Returns the body of the response, or None after an error."""
    command = [
        "curl",
        "-sf",
        "-m",
        "30",
        "--noproxy",
        "*",
        "-X",
        method,
        f"{URL}/{name}",
        "-u",
        LOGIN,
        "--aws-sigv4",
        "aws:amz:us-east-1:s3",
        "-H",
        "x-amz-content-sha256: " + hashlib.sha256(body).hexdigest(),
    ]
    if body:
        command += ["-H", "Content-Type: application/octet-stream", "--data-binary", "@-"]
    done = subprocess.run(command, input=body, capture_output=True)
    return done.stdout if done.returncode == 0 else None


def create_bucket() -> None:
    def is_writable() -> bool:
        assert seaweed.is_running(), "SeaweedFS has exited"
        send("PUT")
        return send("PUT", "ready", bytes(9000)) is not None

    until(is_writable, "SeaweedFS accepts an object")


def objects(execution: str) -> Any:
    listing = send("GET")
    assert listing is not None, "the bucket cannot be listed"
    return [
        name for name in re.findall("<Key>([^<]*)</Key>", listing.decode()) if execution in name
    ]


def read(execution: str) -> Any:
    return [line.text for line in executions.ListLogs(execution=execution, attempt=1).lines]


def lines(word: str) -> Any:
    return [f"{word}-{number:040}" for number in range(1, 101)]


def talk(word: str) -> str:
    """Runs the job, and waits until its log is in the bucket."""
    execution = ended(run("talk", word=word))["id"]
    until(lambda: objects(execution), "the log moves to the bucket")
    return execution


def prepare() -> None:
    start_worker("web1")
    create_bucket()
    ctl("settings set retention.completed.age=3650d")
    ctl("secret set log-bucket --no-jobs", LOGIN)
    ctl(
        f"settings set log_bucket.url={URL}/prefix log_bucket.secret=log-bucket log_bucket.move_after=0s"
    )
    ctl(
        "job apply -f -",
        json.dumps(
            {
                "name": "talk",
                "directory": "/",
                "command": 'seq -f "$word-%040g" 100',
                "payloadSchema": {"properties": {"word": {"x-variable": True, "type": "string"}}},
            }
        ),
    )


def create(copy: str) -> Any:
    execution = talk(copy)
    for name in objects(execution):
        (OBJECTS / name).parent.mkdir(parents=True, exist_ok=True)
        (OBJECTS / name).write_bytes(send("GET", name))
    # The node moves logs in rounds that do not overlap, so another upload shows that it has recorded the first.
    talk("filler")
    return {"execution": execution}


def tables() -> Tables:
    return {
        "bucket settings": [
            {"name": "log_bucket"} | plain(api.SettingsService.GetSettings().log_bucket)
        ]
    }


seaweed = start_seaweed()
begin(prepare, create, tables, "objects", with_access_control=False)
start_worker("web1")
create_bucket()


@check_copies("a moved log is not in the cluster, so reading it from an empty bucket is an error")
def _(_copy: str, made: Any) -> None:
    error = rejection(read, execution=made["execution"])
    assert error.code == "DATA_LOSS" or error.reason == "LOG_UNAVAILABLE", error


def upload(path: Path) -> None:
    until(
        lambda: send("PUT", str(path.relative_to(OBJECTS)), path.read_bytes()) is not None,
        "an upload",
    )


for path in OBJECTS.rglob("*"):
    if path.is_file():
        upload(path)


@check_copies("a moved log is read from the release's object")
def _(copy: str, made: Any) -> None:
    def available() -> Any:
        try:
            return read(made["execution"])
        except Refused as error:
            if error.reason != "LOG_UNAVAILABLE":
                raise

    same(until(available, "the node reaches the bucket"), lines(copy))
    same(
        re.findall(copy + "-[0-9]{40}", ctl(f"execution logs {made['execution']} -n 3")),
        lines(copy)[-3:],
    )


@check(
    "a new log moves with the stored settings and credentials, and deleting an execution deletes its object"
)
def _() -> None:
    old = [made["execution"] for made in expected["made"].values()]
    for execution in old:
        assert objects(execution), "the object is missing"
        executions.DeleteExecution(execution=execution)
    same(read(talk("new")), lines("new"))
    until(lambda: not any(map(objects, old)), "the objects are deleted")
