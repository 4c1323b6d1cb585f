"""Takes backups of a cluster, and restores them."""

import hashlib
import json
import os
import subprocess
from pathlib import Path

from fields.api import API, encoded
from machines import Case
from nodes import eventually

MIB = 1 << 20
OWN_MOUNTS = ["unshare", "--mount"] + ["--map-root-user"] * (os.geteuid() != 0)


def stored(directory):
    return sorted(Path(directory).glob("*.carillon"))


def contents(directory):
    """Returns a digest of each file below the directory, to show that nothing has changed."""
    files = [path for path in Path(directory).rglob("*") if path.is_file()]
    return {path: hashlib.sha256(path.read_bytes()).digest() for path in files}


class BackupCase(Case):
    def start_node(self, *flags, **options):
        self.node = self.found(1, "--workers", 1, *flags, **options).nodes["n1"]
        return self.node

    def create(self):
        return self.ctl("backup", "create", "-o", "name").strip()

    def inspect(self, backup):
        """Verifies the backup, and returns its description."""
        return json.loads(self.ctl("backup", "inspect", backup, "-o", "json"))

    def fill(self, megabytes):
        """Adds data that cannot be compressed to the state of an open cluster."""
        api = API(self.cluster.endpoints.split(",")[0])
        self.addCleanup(api.channel.close)
        job = f"ballast-{os.urandom(4).hex()}"
        api("CreateJob", job={"name": job, "handler": "none", "queue": "unserved"})
        for _ in range(4 * megabytes):
            payload = encoded(os.urandom(MIB // 4))
            api("Enqueue", job=job, payload=payload, content_type="application/octet-stream")

    def mount_small_disk(self, node, megabytes):
        """Gives the node a private tmpfs from its next start, and returns the path that it sees."""
        disk = self.folder / "small"
        disk.mkdir()
        mount = f'mount -t tmpfs -o size={megabytes}m carillon "$0" && exec "$@"'
        prefix = [*OWN_MOUNTS, "sh", "-c", mount, disk]
        if subprocess.run([*prefix, "true"], capture_output=True).returncode != 0:
            self.assertFalse(os.environ.get("CARILLON_NO_SKIPS"), "cannot mount a tmpfs")
            self.skipTest("this user cannot mount a tmpfs")
        node.prefix = [*prefix, *node.prefix]
        return disk

    def seen_by(self, node, path):
        return Path(f"/proc/{node.pid}/root{path}")

    def await_new(self, listing, offset):
        """Moves the clock, and returns the backup that then appears in the listing."""
        before = set(listing())
        self.set_clock(offset)
        [new] = eventually(f"a backup at {offset}", lambda: set(listing()) - before)
        return new

    def restoring(self, backup, data, *flags):
        place = "--data", self.folder / data, "--name", "n1", "--address", self.node.address
        return "backup", "restore", backup, *place, *flags

    def restore(self, backup, *flags, data="restored", **options):
        """Replaces the running node by a restored one, and returns the output of the restore."""
        self.node.kill()
        output = self.ctl(*self.restoring(backup, data, *flags), **options)
        self.node.data = self.folder / data
        self.node.start().wait_for_ports()
        self.ctl("member", "list", "--wait-voters", 1, "--timeout", "30s")
        return output

    def ended(self, run):
        def find():
            [execution] = self.objects("execution", "get", run)
            return "endTime" in execution and execution

        return eventually(f"the end of {run}", find, 60)
