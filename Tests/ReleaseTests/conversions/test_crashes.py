"""A conversion ends with the same data if nodes die in it, miss it, or join after it."""

import signal

from aged_cluster import AgedCluster
from nodes import MACHINE_VERSION, Node, eventually
from releases import CONVERTED, REFERENCE
from suite import Conversion

KEPT = "kept.copied"
CONVERSION = "conversion.checked", "conversion.committed", "conversion.written"
INSTALLATION = (
    "install.moved",
    "install.pointer.written",
    "install.pointer.renamed",
    "install.old.removed",
    "install.loaded",
)
FATES = "returns", "is-removed"


def with_releases(
    size: int, points: tuple[str, ...], fates: tuple[str, ...] = FATES
) -> list[tuple]:
    """Returns a case for each failpoint and fate. The releases take turns."""
    pairs = [(point, fate) for point in points for fate in fates]
    first = Conversion.seed
    return [(CONVERTED[n % len(CONVERTED)], size, *pair) for n, pair in enumerate(pairs, first)]


class Crashes(Conversion):
    def kill_first_at(self, cluster: AgedCluster, point: str, armed: list[Node]) -> Node:
        """Starts all nodes on this build, and returns the first armed one that reaches the failpoint."""
        for node in armed:
            control = cluster.directory / f"{node.name}.control"
            control.mkdir()
            node.environment["CARILLON_FAILPOINT"] = f"{point}=kill"
            node.environment["CARILLON_FAILPOINT_CONTROL"] = str(control)
        cluster.launch()
        nodes = cluster.nodes.values()
        [dead] = eventually(point, lambda: [one for one in nodes if not one.is_running()], 90)
        for node in armed:
            (cluster.directory / f"{node.name}.control/arm").write_text("none")
            node.environment.clear()
        self.assertEqual(dead.popen.returncode, -signal.SIGKILL)
        self.assertIn(
            f"kill {point} ", (cluster.directory / f"{dead.name}.control/hits").read_text()
        )
        return dead

    def go_on(self, cluster: AgedCluster, dead: Node, fate: str) -> None:
        if fate == "returns":
            cluster.launch(nodes=[dead])
        else:
            cluster.wait_for_version(REFERENCE.machine_version)
            cluster.check_writes()
            cluster.ctl("member", "remove", dead.name, "--yes", "--timeout", "60s")
            del cluster.nodes[dead.name]
        cluster.check_everything()

    def kill_converter(self, cluster: AgedCluster, point: str, fate: str) -> None:
        cluster.age()
        # The converting node reaches these failpoints first, because the others need its snapshot.
        self.go_on(cluster, self.kill_first_at(cluster, point, [*cluster.nodes.values()]), fate)

    def test_a_single_node_is_killed_at_a_failpoint(self) -> None:
        points = KEPT, *CONVERSION, *INSTALLATION
        self.run_cases(self.kill_converter, with_releases(1, points, ("returns",)))

    def test_the_converting_node_is_killed_at_a_failpoint(self) -> None:
        self.run_cases(self.kill_converter, with_releases(3, (*CONVERSION, *INSTALLATION)))

    def kill_follower(self, cluster: AgedCluster, point: str, fate: str) -> None:
        cluster.found()
        follower = cluster.nodes[cluster.roles()[-1]]
        follower.kill()
        # A backup makes the leader write its store, which is then ahead of the follower's.
        cluster.workload.call("JobService.CreateJob", {"job": {"name": "ahead", "handler": "h"}})
        cluster.ctl("snapshot", "save", "backup.carillon")
        cluster.run_and_stop()
        cluster.read_reference()
        self.kill_first_at(cluster, point, [follower])
        self.assertNotIn(follower.name, cluster.converters())
        self.go_on(cluster, follower, fate)

    def test_a_follower_is_killed_at_a_failpoint(self) -> None:
        self.run_cases(self.kill_follower, with_releases(3, (KEPT, *INSTALLATION)))

    def come_late(self, cluster: AgedCluster) -> None:
        cluster.age()
        late, *others = cluster.random.sample([*cluster.nodes.values()], 3)
        cluster.launch(nodes=others)
        cluster.wait_for_version(REFERENCE.machine_version)
        cluster.check_writes()
        cluster.workload.call("ExecutionService.Enqueue", {"job": "base"})
        cluster.launch(nodes=[late])
        cluster.wait_for_version(MACHINE_VERSION)
        self.assertNotIn(late.name, cluster.converters())
        cluster.add_node("n4")
        cluster.start()
        cluster.check_everything()

    def test_an_absent_node_returns_and_a_new_one_joins(self) -> None:
        self.run_cases(self.come_late, [(release, 3) for release in CONVERTED])
