"""A young cluster of 0.6.0 still has entries of machine version 1, which this build cannot apply."""

import signal

from aged_cluster import NEVER_FLUSH, AgedCluster, positions
from nodes import BIN
from releases import REFERENCE
from suite import Conversion


class Previous(Conversion):
    def open_log(self, cluster: AgedCluster) -> None:
        # A change of the access rules would write the state files.
        cluster.found(NEVER_FLUSH, may_change_access=False)
        cluster.run_and_stop([signal.SIGKILL])
        for node in cluster.nodes.values():
            self.assertEqual(positions(cluster, node.data)[0], 0, "the node has written its store")
        cluster.read_reference()
        cluster.launch()
        cluster.check_everything()

    def test_nodes_that_were_killed_before_their_first_flush_open(self) -> None:
        self.run_cases(self.open_log, [(REFERENCE, 1), (REFERENCE, 3)])

    def join(self, cluster: AgedCluster) -> None:
        cluster.found(NEVER_FLUSH, may_change_access=False)
        old = [*cluster.nodes.values()]
        with cluster.workload.running():
            cluster.work(200)
            new = cluster.add_node("new")
            new.program = BIN / "clusterd"
            new.start()
            new.wait_until("the join", lambda: "new" in cluster.ctl("member", "list", "-o", "name"))
            cluster.work(100)
            for node in old:
                node.stop(60)
                node.environment.clear()
                node.program = BIN / "clusterd"
                node.start().wait_for_ports()
                cluster.work(100)
        cluster.programs = BIN
        cluster.start()
        cluster.wait_for_version()
        cluster.check_writes()
        cluster.finish_flows()
        cluster.check_agreement()

    def test_an_empty_node_joins_a_young_cluster_which_is_then_upgraded(self) -> None:
        self.run_cases(self.join, [(REFERENCE, 1), (REFERENCE, 3)])
