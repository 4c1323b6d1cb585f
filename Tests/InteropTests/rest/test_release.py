"""What `clusterctl release` says about a restored cluster."""

import unittest

from nodes import Cluster


class Release(unittest.TestCase):
    def test_dry_run_lists_the_waiting_runs_that_the_lost_cluster_may_have_started(self):
        cluster = self.enterContext(Cluster(1, "--workers", "0")).start()
        ctl, node = cluster.ctl, cluster.nodes["n1"]

        def run(*flags):
            return ctl("job", "run", "bill", "-o", "name", *flags).strip()

        ctl("job", "create", "bill", "--command", "true")
        runs = [run(), run("--delay", "24h")]
        ctl("snapshot", "save", "backup")
        node.kill()
        node.data = cluster.directory / "restored"
        place = "--data", node.data, "--name", "n1", "--address", node.address
        ctl("snapshot", "restore", "backup", *place)
        cluster.start()
        runs.append(run())
        report = ctl("release", "--dry-run")
        self.assertEqual([one in report for one in runs], [True, False, False], report)
