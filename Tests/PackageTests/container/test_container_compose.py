"""The image, and the cluster of compose.yaml."""

import http.client
import os
import socket
import ssl
import time
import unittest

import deployments
import engine
from engine import Container, Definition, needs_image, slow, until


@needs_image
class ImageTests(unittest.TestCase):
    def test_the_user_is_a_number_and_owns_the_volume(self):
        self.assertEqual(engine.image.config["User"], "7600:7600")
        (volume,) = engine.image.config["Volumes"]
        self.assertEqual((engine.image.root / volume[1:]).stat().st_uid, 7600)
        self.assertEqual(list((engine.image.root / volume[1:]).iterdir()), [])

    @slow
    def test_a_single_node(self):
        for command, path in [(["dev"], "/tmp"), (["--found"], "/var/lib/carillon")]:
            network = engine.Network()
            self.addCleanup(network.close)
            volume = engine.new_directory()
            os.chown(volume, 7600, 7600)
            mounts = {path: (volume, False)}
            node = Container(network, Definition("try", command=command, mounts=mounts))
            probe = engine.image.config["Healthcheck"]["Test"][1:]
            until("it is healthy", lambda n=node, p=probe: not n.exec(*p, check=False).returncode)
            node.exec("clusterctl", "status")
            self.assertEqual(node.stop(10), 0)

    @slow
    def test_the_build_needs_exactly_one_package(self):
        folder = engine.new_directory()
        ending = engine.image.package.name.rpartition("_")[2]
        two = [folder / f"carillon_{version}_{ending}" for version in (1, 2)]
        for package in two:
            package.touch()
        for packages in ([], two):
            done = engine.build(packages, check=False)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn("exactly one package", done.stderr)


@needs_image
class ComposeTests(deployments.Compose):
    def start_cluster(self):
        self.start(*self.names)
        self.wait_ready(*self.names)
        self.wait_voters()

    def test_a_cluster_from_its_first_start_to_its_stop(self):
        self.start("n1", "n2")
        self.wait_log("n1", "before founding a cluster")
        self.assertFalse(self.is_ready("n1"))
        self.start("n3")
        self.wait_ready(*self.names)
        self.wait_voters()
        self.run_example()
        self.check_consoles()
        self.check_sandbox()
        self.check_orphans_are_reaped()
        for name in self.names:
            self.stop(name)
        self.assertEqual(self.foundings(), 1)

    def check_consoles(self):
        context = ssl.create_default_context(cafile=self.volumes["pki"] / "authority.pem")
        for port, name in enumerate(self.names, 7681):
            connection = http.client.HTTPConnection("localhost", port)
            plain = socket.create_connection(self.published(name, port), timeout=20)
            connection.sock = context.wrap_socket(plain, server_hostname="localhost")
            connection.request("GET", "/")
            self.assertEqual(connection.getresponse().status, 200)
            connection.close()
        self.assertIn("https://localhost:7682", self.control("console", "--print", at="n2").stdout)

    def check_sandbox(self):
        """What docs/operate/containers.md says about handlers in a node's container."""
        self.wait_log("n1", "handlers can read this node's key")
        printed = self.run_handler("echo user $(id -u) sees $(ls /etc/carillon/tls /pki)")
        self.assertIn(
            "user 7600 sees /etc/carillon/tls: authority.pem certificate.pem key", printed
        )

    def check_orphans_are_reaped(self):
        node = self.containers["n2"]
        orphan = node.exec("sh", "-c", "sleep 0.1 & echo $!").stdout.strip()
        until(
            "the orphan is reaped",
            lambda: node.exec("test", "-e", f"/proc/{orphan}", check=False).returncode != 0,
            seconds=10,
        )

    @slow
    def test_down_and_up_keeps_the_data_and_the_authority(self):
        self.start_cluster()
        self.control("job", "create", "kept", "--handler", "test/none")
        authority = (self.volumes["n1-tls"] / "authority.pem").read_text()
        for name in self.names:
            self.stop(name)
        self.make_certificates()
        self.start_cluster()
        self.assertIn("kept", self.control("job", "list").stdout)
        self.assertEqual((self.volumes["n1-tls"] / "authority.pem").read_text(), authority)
        self.assertEqual(self.foundings(), 1)

    @slow
    def test_a_client_that_knows_only_one_published_port(self):
        self.start_cluster()
        self.control("leader", "transfer", "n3")
        outside = engine.Network()
        address, port = self.published("n1", 7601)
        outside.publish = lambda: (outside.directory / "hosts").write_text(f"{address} localhost\n")
        client = Definition(
            "host",
            entrypoint=["clusterctl", "job", "create", "far", "--handler", "test/none"],
            environment={
                "CARILLON_ENDPOINTS": f"localhost:{port}",
                "CARILLON_TLS_AUTHORITY": "/mnt/authority.pem",
            },
            mounts={"/mnt": (self.volumes["n1-tls"], True)},
        )
        container = Container(outside, client)
        self.assertEqual(container.wait(), 0, container.log)

    @slow
    def test_two_lost_volumes_make_no_second_cluster(self):
        self.start_cluster()
        self.lose_volume("n1")
        self.lose_volume("n2")
        self.containers["n3"].kill()
        self.start("n2")
        self.wait_log("n2", "cannot join the cluster yet")
        self.start("n1")
        self.wait_log("n1", "before founding a cluster")
        self.start("n3")
        self.wait_log("n1", "cannot join the cluster yet")
        self.assertEqual([name for name in self.names if self.is_ready(name)], [])
        self.assertEqual(self.foundings(), 1)

    @slow
    def test_a_founder_that_waits_stops_cleanly(self):
        self.start("n1")
        self.wait_log("n1", "before founding a cluster")
        self.stop("n1")
        self.start_cluster()
        self.assertEqual(self.foundings(), 1)

    @slow
    def test_a_name_server_that_is_silent_about_one_node(self):
        """An engine passes the name of a stopped container on to servers that may not answer."""
        self.start_cluster()
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as silent:
            silent.bind(("10.76.0.1", 53))
            self.network.set_resolver("10.76.0.1")
            self.containers["n3"].kill()
            time.sleep(5)
            self.containers["n2"].kill()
            self.start("n2")
            self.wait_ready("n2", "n1")
            self.control("job", "create", "after", "--handler", "test/none")
