"""A node of its own, since the cases change settings and freeze all work."""

import contextlib
import os
import tempfile
from pathlib import Path

import grpc
from nodes import Cluster

from .api import API
from .cases_cluster import USUAL, bound
from .world import World

# Thousands of writes follow each other, and each would wait for the disk.
MEMORY = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None


@contextlib.contextmanager
def node():
    """Gives its API. Every list has two records."""
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=MEMORY)))
        cluster = stack.enter_context(Cluster(1, key=True, directory=folder)).start()
        api = API(cluster.endpoints)
        stack.callback(api.channel.close)
        grpc.channel_ready_future(api.channel).result(60)
        first = World(api)
        api("UpdateSettings", settings=USUAL)
        for world in (first, World(api)):
            assert world.schedule and world.session and world.module and world.token
            bound(world)
        yield api
