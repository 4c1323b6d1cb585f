"""A node of its own, since the cases change settings and freeze all work."""

import contextlib
import os
import socket
import subprocess
import tempfile

import grpc
from rest.nodes import BIN, eventually

from .api import API
from .cases_cluster import USUAL, bound
from .world import World

# Thousands of writes follow each other, and each would wait for the disk.
MEMORY = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None


@contextlib.contextmanager
def node():
    """Gives its API. Every list has two records."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    address = f"127.0.0.1:{port}"
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(dir=MEMORY))
        log = stack.enter_context(open(f"{folder}/log", "w"))
        flags = ["--data", f"{folder}/data", "--found", "--workers", "0", "--listen", address]
        make_key = [BIN / "clusterctl", "secret", "key", "new", f"{folder}/key"]
        subprocess.run(make_key, check=True, stdout=log)
        flags += ["--key-file", f"{folder}/key"]
        process = subprocess.Popen([BIN / "clusterd", *flags], stdout=log, stderr=log)
        stack.callback(process.wait)
        stack.callback(process.kill)
        api = API(address)
        stack.callback(api.channel.close)
        grpc.channel_ready_future(api.channel).result(60)
        first = World(api)
        eventually(
            "a leader", lambda: isinstance(first.attempt("UpdateSettings", settings=USUAL), dict)
        )
        # A new cluster raises its machine version a moment after its start.
        eventually(
            "the version", lambda: isinstance(first.attempt("ApplyModule", **probe_of(first)), dict)
        )
        for world in (first, World(api)):
            assert world.schedule and world.session and world.module and world.token
            bound(world)
        yield api


def probe_of(world):
    return {"manifest": world.manifest(name=None), "name": world.name, "validate_only": True}
