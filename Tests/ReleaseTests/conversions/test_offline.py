"""The folder that a conversion keeps, and the commands that convert a stopped node's data."""

import signal

from aged_cluster import NEVER_FLUSH, AgedCluster, positions
from nodes import BIN
from releases import CONVERTED, REFERENCE
from suite import Conversion


class Offline(Conversion):
    def go_back(self, cluster: AgedCluster) -> None:
        cluster.found()
        cluster.run_and_stop()
        cluster.launch()
        cluster.wait_for_version()
        # The kept state files are hard links, so the new release's writes must not reach them.
        cluster.workload.call("JobService.CreateJob", {"job": {"name": "later", "handler": "h"}})
        cluster.stop()
        kept = {}
        for name, node in cluster.nodes.items():
            [kept[name]] = node.data.glob("before-conversion-*")
            applied, _ = positions(cluster, cluster.directory / "stopped" / name)
            self.assertEqual(kept[name].name, f"before-conversion-{applied}")
        with cluster.on_copies(kept):
            cluster.launch(cluster.release.programs())
            cluster.wait_for_version(cluster.release.machine_version)
            jobs = cluster.check_writes()["jobs"].values()
            self.assertNotIn("later", [job["name"] for job in jobs])

    def test_the_old_release_starts_on_the_kept_folders(self) -> None:
        self.run_cases(self.go_back, [(one, size) for one in CONVERTED for size in (1, 3)])

    def recover(self, cluster: AgedCluster) -> None:
        cluster.found(flush_milliseconds=cluster.random.choice([1500, NEVER_FLUSH]))
        cluster.run_and_stop([signal.SIGKILL])
        node = cluster.nodes["n1"]
        applied, last = positions(cluster, node.data)
        self.assertLess(applied, last, "the log has no tail")

        def recover_with(programs) -> None:
            cluster.run(programs / "clusterctl", "recover", "--data", node.data, "--yes")

        cluster.read_reference(lambda: recover_with(REFERENCE.programs()))
        recover_with(BIN)
        cluster.launch()
        cluster.wait_for_version()
        # The ID and the offset of this event come from the clock.
        cluster.check_records("cluster.recovered")

    def test_recover_converts_data_with_a_tail(self) -> None:
        self.run_cases(self.recover, [(release, 1) for release in CONVERTED])
