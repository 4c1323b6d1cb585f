"""A cluster of this build leaves nothing for a later release to replay."""

import unittest

from aged_cluster import positions
from nodes import Cluster


class CleanStop(unittest.TestCase):
    def test_a_clean_stop_leaves_no_tail(self) -> None:
        for size in 1, 3:
            with self.subTest(nodes=size), Cluster(size, "--workers", 0) as cluster:
                cluster.start()
                cluster.ctl("job", "create", "report", "--handler", "report.sh")
                for _ in range(5):
                    cluster.ctl("execution", "run", "report")
                leader, *followers = (cluster.nodes[name] for name in cluster.roles())
                # A leader that hands over may still receive its successor's first entry.
                for follower in followers:
                    follower.stop()
                leader.stop()
                self.assertEqual(leader.popen.returncode, 0, leader.report())
                applied, last = positions(cluster, leader.data)
                self.assertGreater(last, 5)
                self.assertEqual(applied, last)
