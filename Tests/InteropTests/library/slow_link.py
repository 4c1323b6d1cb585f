"""Runs each kind of worker behind its own slow link to three nodes with TLS.

It needs a network namespace of its own: unshare --net python slow_link.py [KIND…]
"""

import argparse
import os
import secrets
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import nodes
from nodes import BIN, ROOT, Cluster, eventually

import carillon
from carillon import api

PYTHON = """
import carillon, secrets, time
worker = carillon.Worker(queues=["python"])
worker.handler("python-long")(lambda context: time.sleep(3600))
worker.handler("python-large")(lambda context: secrets.token_hex(context.payload["result"] // 2))
worker.run()
"""
NODE = """
const handlers = {
  "node-long": () => new Promise(() => {}),
  "node-large": ({ payload }) => require("node:crypto").randomBytes(payload.result / 2).toString("hex"),
};
new (require(process.argv[2]).Worker)({ handlers, queues: ["node"] }).run();
"""
COMMANDS = {
    "long": "sleep 3600",
    "large": """printf '"%s"' $(head -c $(($(jq .result) / 4 * 3)) /dev/urandom | base64 -w0) >&3""",
}


def connect(cluster: Cluster, number: int, options: argparse.Namespace) -> list[str]:
    """Creates a host with a slow link, and returns the command that runs a program there."""
    host = cluster.spawn(f"host{number}", "unshare", "--net", "sleep", 3600)
    own = os.readlink("/proc/self/ns/net")
    eventually("a namespace", lambda: os.readlink(f"/proc/{host.pid}/ns/net") != own)
    there, link = ["nsenter", "--target", str(host.pid), "--net"], f"link{number}"
    cluster.run("ip", "link", "add", link, "type", "veth", "peer", "name", link, "netns", host.pid)
    for prefix, end in ([], 1), (there, 2):
        cluster.run(*prefix, "ip", "address", "add", f"10.9.{number}.{end}/24", "dev", link)
        cluster.run(*prefix, "ip", "link", "set", link, "up")
        shape = "tbf", "rate", options.rate, "burst", "8k", "latency", options.queue
        cluster.run(*prefix, "tc", "qdisc", "add", "dev", link, "root", *shape)
    cluster.run(*there, "ip", "route", "add", "default", "via", f"10.9.{number}.1")
    return there


def check(cluster: Cluster, number: int, kind: str, options: argparse.Namespace) -> None:
    command = {
        "clusterd": [BIN / "clusterd", "worker", "--queue", kind, "--slots", 8, "--data", kind],
        "python": [sys.executable, "-c", PYTHON],
        "node": ["node", "worker.js", ROOT / "proto/node"],
    }[kind]
    for job, script in COMMANDS.items():
        how = ("--command", script) if kind == "clusterd" else ("--handler", f"{kind}-{job}")
        cluster.ctl("job", "create", f"{kind}-{job}", "--queue", kind, *how)
    there = connect(cluster, number, options)
    worker = cluster.spawn(kind, *there, *command, environment=cluster.client_environment())
    with carillon.Client(cluster.addresses, authority=cluster.authority) as client:
        long = client.enqueue(f"{kind}-long")
        worker.wait_until("a start", lambda: client.execution(long).state == api.Execution.RUNNING)
        upward = [{"result": 800_000}]
        downward = [{"result": 4, "data": secrets.token_hex(450_000)}] * options.payloads
        for payloads in upward, downward:
            ids = [client.enqueue(f"{kind}-large", payload) for payload in payloads]
            for ended in [client.wait(one, 300) for one in ids]:
                assert (ended.state, ended.attempt) == (api.Execution.COMPLETED, 1), worker.report()
        running = client.execution(long)
        assert (running.state, running.attempt) == (api.Execution.RUNNING, 1), worker.report()
    print(worker.report())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kinds", nargs="*", default=["clusterd", "python", "node"])
    parser.add_argument("--rate", default="512kbit")
    parser.add_argument("--queue", default="300ms", help="the longest wait in the link's queue")
    parser.add_argument("--payloads", type=int, default=2, help="the number of large payloads")
    parser.add_argument(
        "--nodes", type=Path, default=BIN, help="the directory of the nodes' programs"
    )
    options = parser.parse_args()
    if Path("/proc/self/net/dev").read_text().count(":") > 1:
        parser.error("this network namespace has other interfaces: run with unshare --net")
    nodes.HOST = "10.9.0.1"
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["ip", "address", "add", f"{nodes.HOST}/32", "dev", "lo"], check=True)
    cluster = Cluster(3, "--workers", 0, tls=True, programs=options.nodes)
    cluster.machine_version = nodes.MACHINE_VERSION - 1
    (cluster.directory / "worker.js").write_text(NODE)
    with cluster.start(), ThreadPoolExecutor() as pool:
        checks = [
            pool.submit(check, cluster, n, kind, options) for n, kind in enumerate(options.kinds, 1)
        ]
        for one in checks:
            one.result()


if __name__ == "__main__":
    main()
