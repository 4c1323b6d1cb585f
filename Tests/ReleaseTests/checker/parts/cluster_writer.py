"""Writes the archives `stopped`, `killed` and `backup` of a new kit, and their expected.json."""

import json
import lzma
import runpy
import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from cluster_tables import read_tables
from kit import (
    DATA,
    EXPECTATIONS,
    KIT,
    cluster,
    ctl,
    endpoint,
    nodes,
    pack,
    start_node,
    wait_until_ready,
)
from nodes import BIN, ROOT

from parts.cluster_load import send_load


def apply_modules() -> None:
    """Applies a module in two versions, and runs it with its listeners on a real worker."""
    shutil.copytree(
        ROOT / "cluster/examples/datacenter",
        "datacenter",
        ignore=shutil.ignore_patterns("__pycache__"),
    )
    flags = "--name", "by-itself", "--endpoint", endpoint, "--data", "w", "--queue", "default"
    worker = cluster.spawn("worker", BIN / "clusterd", "worker", *flags)
    ctl("module apply datacenter")
    # A later scheduled run would change the state.
    for job in "sync-inventory", "watch-inventory":
        ctl(f"schedule pause {job}/default --note 'by hand only'")
    ctl("execution run sync-inventory --wait --events")
    manifest = Path("datacenter/module.json")
    module = json.loads(manifest.read_text()) | {"version": "1.1.0"}
    module["capabilities"]["jobs"]["handlers"][0] |= {
        "retries": 1,
        "config": {"inventory": "inventory.csv"},
    }
    module["capabilities"]["events"]["emitters"].pop()
    manifest.write_text(json.dumps(module, indent=2))
    ctl("module apply datacenter")
    ctl("execution run sync-inventory --wait --events")

    Path("idle/jobs").mkdir(parents=True)
    Path("idle/jobs/idle.sh").write_text("echo idle\n")
    capabilities = {
        "jobs": {"handlers": [{"name": "idle", "handler": "jobs/idle.sh"}]},
        "events": {
            "listeners": [{"event": "idle.**", "handler": "jobs/idle.sh", "name": "on-idle"}]
        },
    }
    Path("idle/module.json").write_text(
        json.dumps({"name": "idle", "version": "0.1", "capabilities": capabilities})
    )
    ctl("module apply idle")
    ctl("module disable idle --note 'not needed'")
    ctl("access grant night viewer --module datacenter")
    worker.stop()


def as_lines(records: list[Any]) -> str:
    return "[\n" + ",\n".join(json.dumps(one, ensure_ascii=False) for one in records) + "]"


# The log is compacted early, so that the archives have both state files and a cut log.
cluster.environment |= {
    "CARILLON_DISK_TAIL": "262144",
    "CARILLON_DISK_TAIL_ENTRIES": "1024",
    "CARILLON_DISK_FLUSH": "1048576",
}
nodes += [start_node(index, "--join", endpoint, *["--found"] * (index == 0)) for index in range(3)]
wait_until_ready()
keys = runpy.run_module("parts.cluster_contents")["keys"]
apply_modules()

# A member leaves for good, and returns as another.
ctl("member remove n3 --yes")
nodes[2].wait(60)
shutil.rmtree(cluster.directory / "n3")
nodes[2].start()
wait_until_ready()

ctl("snapshot save backup.carillon --force")
(DATA / "backup.carillon.xz").write_bytes(lzma.compress(Path("backup.carillon").read_bytes()))
tables = read_tables()
for node in nodes:
    node.popen.terminate()
for node in nodes:
    node.wait(60)
pack("stopped", "n1", "n2", "n3")

for node in nodes:
    node.start()
wait_until_ready()
with ThreadPoolExecutor() as pool:
    load = pool.submit(send_load)
    time.sleep(5)
    killed = int(time.time())
    for node in nodes:
        node.popen.kill()
for node in nodes:
    node.wait()
pack("killed", "n1", "n2", "n3")

# Each record has a line of its own, so that a search finds it.
EXPECTATIONS.write_text(
    f'{{\n"by": "{KIT.version}",\n"killed": {killed},\n"load": {json.dumps(load.result())},\n'
    f'"keys": {as_lines(keys)},\n"tables": {{\n'
    + ",\n".join(f'"{name}": {as_lines(records)}' for name, records in tables.items())
    + "\n}}\n"
)
