"""A new cluster serves nobody but its founder, who needs no step to use it."""

import json
import re
import shutil
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import grpc
from fields.api import API, METHODS, Refused
from machines import Case
from nodes import BIN, HOST, Cluster, eventually

# These carry their own proof, or say how to sign in.
OPEN = {"GetSignInOptions", "ExchangeToken", "Enrol"}


def status_of(url, method="GET", token=""):
    headers = {"Content-Type": "application/json"}
    headers |= {"Authorization": f"Bearer {token}"} if token else {}
    body = None if method in ("GET", "DELETE") else b"{}"
    try:
        with urllib.request.urlopen(
            urllib.request.Request(url, body, headers, method=method)
        ) as got:
            return got.status
    except urllib.error.HTTPError as error:
        return error.code


class Closed(Case):
    def test_only_the_listed_methods_and_routes_answer_without_credentials(self):
        node = self.found(console=True).nodes["n1"]
        api, answering = API(node.address), set()
        for name in METHODS:
            try:
                api.send(name, {})
                answering.add(name)
            except Refused as refusal:
                if refusal.args[0] != "UNAUTHENTICATED":
                    answering.add(name)
        self.assertGreater(len(METHODS), 200)
        self.assertEqual(answering, OPEN)

        site = f"http://{HOST}:{node.console_port}"
        with urllib.request.urlopen(f"{site}/api/v1/openapi.json") as response:
            paths = json.load(response)["paths"]
        routes = [
            (operation["operationId"], verb.upper(), re.sub(r"\{[^}]*\}", "x", path))
            for path, verbs in paths.items()
            for verb, operation in verbs.items()
            if verb != "parameters"
        ]
        self.assertGreater(len(routes), 200)
        statuses = {name: status_of(site + path, verb) for name, verb, path in routes}
        # The gateway rejects some of these empty requests before it calls the node.
        served = {name for name, status in statuses.items() if status not in (400, 401, 415)}
        self.assertEqual({name for name in served if not any(map(name.endswith, OPEN))}, set())
        token = self.ctl("access", "print-token").strip()
        self.assertEqual(status_of(f"{site}/api/v1/jobs", token=token), 200)

    def test_a_local_process_cannot_act_as_a_node(self):
        node = self.found().nodes["n1"]
        channel = grpc.insecure_channel(node.address)
        for method in "Join", "Propose", "ShareKeys", "Replicate", "SendSnapshot", "SendPulses":
            with self.subTest(method), self.assertRaises(grpc.RpcError) as caught:
                call = channel.stream_stream(f"/carillon.internal.v1.PeerService/{method}")
                list(call(iter([b""]), timeout=10))
            self.assertEqual(caught.exception.details(), "calls between nodes need TLS")
        stranger = {"HOME": str(self.folder / "nobody")}
        join = "--listen", f"{HOST}:0", "--join", node.address, "--name", "n2", "--data"
        joining = self.cluster.spawn("a", BIN / "clusterd", *join, "a", environment=stranger)
        self.assert_fails(joining, "member join-command n2")
        forcing = self.cluster.spawn("b", BIN / "clusterd", *join, "b", "--insecure")
        forcing.wait_for("cannot join the cluster yet")
        self.assertEqual(list(self.members()), ["n1"])
        self.assertIn("--insecure", self.refusal("access", "disable"))

    def test_a_job_has_neither_the_login_nor_the_keys(self):
        node = self.found(1, "--workers", 1).nodes["n1"]
        login, keys = self.folder / ".config/carillon/logins.json", node.data / "pki"
        self.assertTrue(login.exists() and (keys / "authority.key").exists())
        script = f"""#!/bin/sh
            cat {login} {keys}/*; unset CARILLON_TOKEN
            HOME={self.folder} {BIN}/clusterctl job list --endpoint {node.address}; echo "status $?"
        """
        self.ctl("job", "create", "look", "--command", script)
        output = self.ctl("run", "look", "--wait")
        self.assertIn("status 77", output)
        self.assertNotRegex(output, "cl_|BEGIN")

    def test_a_founder_that_is_killed_at_any_moment_is_never_open(self):
        cluster = self.enterContext(Cluster(1, secure=True))
        node = cluster.nodes["n1"]
        for delay in 0, 0.01, 0.03, 0.1, 0.3, 1:
            node.start()
            api = API(node.address)
            node.wait_for(" listening ")
            end = time.monotonic() + delay
            while True:
                with self.assertRaises(Refused):
                    api("CreateJob", job={"name": "planted", "command": "true"})
                if time.monotonic() > end:
                    break
            node.kill()
        self.assertEqual(cluster.start().ctl("job", "list", "-o", "name"), "")
        self.assertEqual(cluster.ctl("access", "whoami", "-o", "name").strip(), "admin")

    def test_an_insecure_cluster_says_so(self):
        cluster = self.enterContext(Cluster(1)).start()
        self.assertIn("INSECURE", cluster.ctl("status"))
        self.assertIn("access control is off", cluster.ctl("doctor", statuses=None))
        self.assertFalse((cluster.nodes["n1"].data / "pki").exists())
        self.assertNotIn("INSECURE", self.found().ctl("status"))


class Logins(Case):
    def test_a_login_belongs_to_its_cluster_and_not_to_an_address(self):
        cluster = self.found(2)
        first, second = cluster.nodes.values()
        self.ctl("job", "create", "old", "--command", "true", "--endpoint", second.address)
        cluster.stop()
        shutil.move(first.data, self.folder / "aside")
        first.start().wait_for(" listening ")
        only_first = "job", "list", "-o", "name", "--endpoint", first.address
        self.assertEqual(self.ctl(*only_first), "")
        first.stop()
        shutil.rmtree(first.data)
        shutil.move(self.folder / "aside", first.data)
        cluster.start()
        self.assertEqual(self.ctl(*only_first), "old\n")

    def test_a_login_is_not_sent_to_a_server_that_has_taken_its_address(self):
        node = self.found().nodes["n1"]
        token = json.loads((self.folder / ".config/carillon/logins.json").read_text())[0]["token"]
        node.stop()
        seen = []

        class Impostor(grpc.GenericRpcHandler):
            def service(self, details):
                seen.append(dict(details.invocation_metadata))

        server = grpc.server(ThreadPoolExecutor(1), handlers=[Impostor()])
        server.add_insecure_port(node.address)
        server.start()
        self.addCleanup(server.stop, 0)
        self.refusal("job", "list")
        self.assertTrue(seen)
        self.assertNotIn(token, str(seen))

    def test_a_worker_that_an_admin_starts_enrols_and_needs_the_login_only_once(self):
        cluster = self.found()
        worker = cluster.add_worker("w", "--label", "rack=a")
        twin = "worker", "--name", "w", "--endpoint", cluster.endpoints, "--data", "twin"
        cluster.spawn("twin", BIN / "clusterd", *twin)
        eventually("both have a session", lambda: len(self.objects("worker", "list")) == 2)
        worker.stop()
        worker.arguments[-1] = "rack=b"
        worker.start()
        self.assert_runs("--on", "rack=b")
        worker.stop()
        worker.environment["HOME"] = str(self.folder / "nobody")
        worker.start()
        self.assert_runs("--on", "rack=b")
