"""A node that joins a cluster with access control."""

import unittest

import grpc
from nodes import HOST, Cluster, free_port


def call(node, method):
    """Calls a method without credentials, accepts a stale result, and returns the status code."""
    with grpc.insecure_channel(node.address) as channel:
        send = channel.unary_unary(f"/carillon.v1.{method}")
        return send.future(b"", 60, [("carillon-read", "stale")]).code().name


class Joining(unittest.TestCase):
    def test_a_node_serves_only_its_status_until_it_knows_the_access_rules(self):
        with Cluster(1) as cluster:
            cluster.start().ctl("access", "enable")
            # Nothing listens at this address, so one node is never admitted, and one gets no entries.
            nowhere = f"{HOST}:{free_port()}"
            outside = cluster.add_node("outside")
            outside.arguments = ["--join", nowhere]
            outside.start().wait_for_ports()
            behind = cluster.add_node("behind", "--advertise", nowhere)
            behind.start().wait_for("running as a cluster member")
            for node in behind, outside:
                self.assertEqual(call(node, "ClusterService/GetStatus"), "OK")
                for method in "JobService/ListJobs", "MaintenanceService/SetLogLevel":
                    with self.subTest(node=node.name, method=method):
                        self.assertEqual(call(node, method), "UNAVAILABLE")
            current = cluster.add_node("current").start().wait_for("access control is on")
            self.assertEqual(call(current, "JobService/ListJobs"), "UNAUTHENTICATED")
