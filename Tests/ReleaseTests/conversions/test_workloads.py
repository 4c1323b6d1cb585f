"""Each old release runs random workloads and stops at random. Its data then opens whole."""

from aged_cluster import AgedCluster
from releases import CONVERTED
from suite import Conversion

ROUNDS = 1, 2, 3


class Workloads(Conversion):
    def convert(self, cluster: AgedCluster, _round: int) -> None:
        cluster.age()
        cluster.launch()
        cluster.check_everything()
        self.assertTrue(cluster.converters(), "no node has logged the conversion")

    def test_one_node_keeps_every_write_and_repeats_no_step(self) -> None:
        self.run_cases(self.convert, [(one, 1, turn) for one in CONVERTED for turn in ROUNDS])

    def test_three_nodes_keep_every_write_and_repeat_no_step(self) -> None:
        self.run_cases(self.convert, [(one, 3, turn) for one in CONVERTED for turn in ROUNDS])
