"""The node that the emulated workers join. It runs on this machine, where programs start much faster."""

import functools
import json
import time

import nodes
from machine import BIN, ENVIRONMENT, WORK, run, until

# QEMU forwards this address of the emulated machine to the node.
GUEST_ENDPOINT = "10.0.2.100:7600"
# The seconds after which a step counts as hung.
PATIENCE = 600


class Cluster:
    """One node without slots, with certificates and access control."""

    def __init__(self):
        self.folder = WORK / "cluster"
        self.folder.mkdir()
        flags = "--workers", 0, "--tls-directory", "pki/n1"
        node = nodes.Cluster(1, *flags, key=True, directory=self.folder, programs=BIN).nodes["n1"]
        self.port = node.port
        self.environment = {**ENVIRONMENT, "HOME": str(self.folder)}
        self.ctl("cert init pki", "--node", f"n1=127.0.0.1,{GUEST_ENDPOINT.split(':')[0]}")
        node.start()
        self.environment["CARILLON_ENDPOINTS"] = node.address
        self.environment["CARILLON_TLS_AUTHORITY"] = "pki/authority.pem"
        self.ctl("member list --wait-voters 1")
        self.ctl("access enable")
        # An emulated worker on a busy host can be silent for longer than the default allows.
        self.ctl("settings set session_ttl=2m")

    def ctl(self, words: str, *arguments: str, status: int | None = 0, **options) -> str:
        """Runs clusterctl with the words, split at blanks, and then the arguments as they are."""
        command = [BIN / "clusterctl", "--timeout", f"{PATIENCE}s", *words.split(), *arguments]
        return run(*command, status=status, cwd=self.folder, env=self.environment, **options)

    def objects(self, words: str, *arguments: str, status: int | None = 0) -> list[dict]:
        output = self.ctl(f"{words} -o json", *arguments, status=status)
        return [json.loads(line) for line in output.splitlines() if line.startswith("{")]

    def join_command(self, host: str, flags: str = "") -> str:
        words = f"worker join-command {host} --address {GUEST_ENDPOINT} {flags}"
        return self.objects(words)[0]["command"]

    def sessions(self, host: str) -> set[str]:
        return {one["id"] for one in self.objects("worker list") if one["name"] == host}

    def wait_for_new_session(self, host: str, known: set[str]) -> None:
        def has_joined() -> bool:
            # Each poll starts clusterctl, which takes processor time from the emulator.
            time.sleep(1)
            return bool(self.sessions(host) - known)

        until(f"the worker {host} has a new session", has_joined, PATIENCE)

    def execute(self, job: str, host: str) -> dict:
        """Runs a job on a host, and returns the execution once it has ended in any state."""
        words = f"execution run {job} --on host={host} --wait -o json"
        output = self.ctl(words, status=None)
        for line in output.splitlines():
            if line.startswith("{"):
                return json.loads(line)
        raise AssertionError(f"the job {job} did not end on {host}:\n{output}")


@functools.cache
def cluster() -> Cluster:
    return Cluster()
