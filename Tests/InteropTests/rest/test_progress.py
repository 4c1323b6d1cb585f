"""What an operator sees while a node's disk hangs or is full."""

import http.client
import unittest
from contextlib import closing

import grpc
from nodes import BIN, Cluster, eventually
from rest_api import API

SERVING, NOT_SERVING = b"\x08\x01", b"\x08\x02"


def get(port, path):
    with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read().decode()


class Progress(unittest.TestCase):
    def test_every_report_names_the_node_whose_disk_hangs(self):
        cluster = Cluster(1, console=True, metrics=True)
        self.addCleanup(cluster.close)
        node, disk = cluster.nodes["n1"], cluster.directory / "disk.setting"
        node.prefix = ["env", f"LD_PRELOAD={BIN}/libSlowDisk.so", f"CARILLON_SLOW_DISK={disk}"]
        cluster.start()
        self.addCleanup(node.kill)
        channel = self.enterContext(grpc.insecure_channel(node.address))
        health = channel.unary_stream("/grpc.health.v1.Health/Watch")(b"", timeout=120)
        self.assertIn(SERVING, health)

        disk.write_text("delay 600000000")
        write = "POST", "/events", {"name": "test.written"}, {"Carillon-Timeout": "1s"}
        api = API(node.console_port)
        eventually("the stall", lambda: api.ask(*write) and "NO PROGRESS" in cluster.ctl("status"))
        self.assertIn(NOT_SERVING, health)
        self.assertEqual(get(node.metrics_port, "/readyz")[0], 503)
        reports = {
            "status": lambda: cluster.ctl("status"),
            "doctor": lambda: cluster.ctl("doctor", statuses=(1, 2)),
            "readiness": lambda: get(node.metrics_port, "/readyz")[1],
            "console": lambda: get(node.console_port, "/cluster")[1],
            "log": node.output,
        }
        for name, read in reports.items():
            eventually(f"the cause in {name}", lambda read=read: "n1 cannot sync" in read())
        series = 'carillon_member_impaired{member="n1",cause="log_sync"} 1'
        eventually("the metric", lambda: series in get(node.metrics_port, "/metrics")[1])

    def test_a_voter_with_a_full_disk_adds_no_redundancy(self):
        cluster = self.enterContext(Cluster(3, metrics=True)).start()

        def reports(*lines):
            metrics = get(cluster.nodes[cluster.leader()].metrics_port, "/metrics")[1]
            return set(lines) <= set(metrics.splitlines())

        eventually("redundancy", lambda: reports("carillon_voters_tolerated 1"))
        follower = cluster.nodes[cluster.roles()[-1]]
        follower.kill()
        follower.environment |= {"CARILLON_DISK_CRITICAL": str(1 << 40)}
        cluster.start()
        eventually("the full disk", lambda: "FULL" in cluster.ctl("status"))
        expected = "carillon_voters_up 3", "carillon_voters_tolerated 0"
        eventually("no redundancy", lambda: reports(*expected))
