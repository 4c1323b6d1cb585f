"""Backups in SeaweedFS, which checks the signatures of a multipart upload."""

import base64
import json
import os
import unittest

from nodes import BIN, Cluster
from seaweed import KEYS, Seaweed

MIB = 1 << 20


class Backups(unittest.TestCase):
    def test_a_backup_of_three_parts_arrives_whole_and_replaces_the_previous_one(self):
        cluster = self.enterContext(Cluster(1, "--workers", 0, key=True))
        weed, ctl = Seaweed(cluster), cluster.start().ctl
        weed.wait()
        setup = "backup", "setup", "--to", f"{weed.url}/nightly", "--keep", 1
        refused = cluster.run(BIN / "clusterctl", *setup, stdin=KEYS[0] + "x", statuses=[65])
        self.assertIn("SignatureDoesNotMatch", refused.stderr)
        ctl(*setup, stdin=KEYS[0])
        ctl("job", "create", "ballast", "--command", "true")
        for _ in range(48):
            payload = json.dumps(base64.b64encode(os.urandom(3 * MIB // 8)).decode())
            ctl("run", "ballast", "--payload", "@-", stdin=payload)

        name = ctl("backup", "create", "-o", "name").strip().removeprefix(f"{weed.url}/")
        data = weed.send("GET", name).stdout
        self.assertGreater(len(data), 16 * MIB)
        (cluster.directory / "fetched").write_bytes(data)
        ctl("backup", "inspect", "fetched")
        self.assertEqual(weed.send("GET", "").stdout.count(b".carillon</Key>"), 1)
