"""Certificates from openssl at a real node and its console: paths, ends, signatures and versions."""

import json
import os
import socket
import ssl
import subprocess
import time
import unittest
import urllib.error
import urllib.request

from nodes import BIN, ROOT, Cluster, eventually
from rest_api import API

DAY = 86_400
AUTHORITY = "basicConstraints=critical,CA:true"
NODE = "subjectAltName=IP:127.0.0.1,URI:urn:carillon:node:n1"
PSS = "-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:"


class Certificates(unittest.TestCase):
    def setUp(self):
        cluster = self.enterContext(Cluster(1))
        self.directory, self.node = cluster.directory, cluster.nodes["n1"]
        self.pki = self.directory / "pki"
        self.pki.mkdir()

    def issue(self, name, extension, issuer=None, left=300 * DAY, days=365, options="", rsa=False):
        """Writes NAME.pem, which ends in `left` seconds. A name keeps its key."""
        if not (self.pki / f"{name}.key").exists():
            kind = "RSA" if rsa else "EC -pkeyopt ec_paramgen_curve:P-256"
            self.openssl(f"genpkey -algorithm {kind} -out {name}.key")
        signer = f"-CA {issuer}.pem -CAkey {issuer}.key" if issuer else ""
        self.openssl(
            f"req -x509 -config /dev/null -key {name}.key -subj /CN={name} -addext {extension} "
            f"-days {days} {signer} {options} -out {name}.pem",
            ago=days * DAY - left,
        )

    def openssl(self, words, ago=0):
        command = ["faketime", "-f", f"-{ago}", "openssl", *words.split()]
        # libfaketime names a semaphore after its process id, and a killed process leaves it behind.
        for _ in range(10):
            done = subprocess.run(command, cwd=self.pki, capture_output=True, text=True)
            if "File exists" not in done.stderr:
                break
        self.assertEqual(done.returncode, 0, done.stderr)

    def join(self, file, *names):
        (self.pki / file).write_text("".join((self.pki / f"{n}.pem").read_text() for n in names))
        return self.pki / file

    def tls(self, chain, trusted):
        return [
            *("--tls-certificate", self.join("chain", *chain), "--tls-key", self.pki / "n1.key"),
            *("--tls-authority", self.join("trusted", *trusted)),
        ]

    def console(self, *chain):
        return [
            *("--console", "--console-certificate", self.join("web-chain", *chain)),
            *("--console-key", self.pki / "web.key"),
        ]

    def start(self, *flags):
        node = self.node.start("--metrics", *flags)
        # The port of the probes opens after that of the REST API.
        node.wait_for("serving metrics")
        eventually("it is ready", lambda: self.probe("readyz")[0] == 200)
        return node

    def ctl(self, *words, trusted="trusted"):
        """The exit status, and both outputs."""
        command = [BIN / "clusterctl", *words, "--endpoint", self.node.address, "--timeout", "5s"]
        command += ["--tls-authority", self.pki / trusted]
        done = subprocess.run(command, capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr

    def probe(self, path):
        try:
            answer = urllib.request.urlopen(f"http://127.0.0.1:{self.node.metrics_port}/{path}")
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            return answer.status, answer.read().decode()

    def days_left(self):
        prefix = 'carillon_certificate_end_timestamp_seconds{certificate="'
        rows = [line for line in self.probe("metrics")[1].splitlines() if line.startswith(prefix)]
        return {
            row.split('"')[1]: round((float(row.split()[1]) - time.time()) / DAY) for row in rows
        }

    def https(self, trusted, newest=ssl.TLSVersion.TLSv1_3):
        context = ssl.create_default_context(cafile=self.pki / f"{trusted}.pem")
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        context.maximum_version = newest
        return API(self.node.console_port, context)

    def test_every_certificate_of_both_paths_is_watched(self):
        self.issue("root", AUTHORITY, left=20 * DAY)
        self.issue("between", AUTHORITY, "root", left=2 * DAY)
        self.issue("n1", NODE, "between")
        self.issue("public", AUTHORITY, "root", left=10 * DAY)
        self.issue("web", NODE, "public", left=-DAY)
        node = self.start(*self.tls(["n1", "between"], ["root"]), *self.console("web", "public"))
        node.wait_for("the console's certificate 'CN=web' of n1 expired on")
        self.assertEqual(
            self.days_left(),
            {"node": 300, "intermediate": 2, "authority": 20}
            | {"console": -1, "console_intermediate": 10},
        )
        status, (verdict, doctor) = self.ctl("status")[1], self.ctl("doctor")
        self.assertEqual(verdict, 1)
        for text in status, doctor, node.output():
            for name in "root", "between", "public", "web":
                self.assertRegex(text, f"certificate 'CN={name}' (of n1 )?expire")
        self.assertIn("first to expire: the console's certificate 'CN=web'", status)
        (member,) = json.loads(self.ctl("status", "-o", "json")[1])["members"]
        self.assertEqual(
            [each["subject"] for each in member["certificates"]],
            ["CN=web", "CN=between", "CN=public", "CN=root", "CN=n1"],
        )

        # A new short certificate is good, and an expired one does not take its place.
        self.issue("web", NODE, "public", left=2 * DAY - 60, days=2)
        self.join("web-chain", "web", "public")
        eventually("the new end", lambda: self.days_left()["console"] == 2)
        self.assertNotRegex(self.ctl("status")[1], "warning: .*CN=web")
        self.issue("web", NODE, "public", left=-DAY)
        self.join("web-chain", "web", "public")
        node.wait_for("web-chain expired on")
        self.https("root").ok("GET", "/jobs")
        self.assertEqual(node.output().count("'CN=between' of n1 expires"), 1)

    def test_an_intermediate_ends_while_the_node_runs(self):
        self.issue("root", AUTHORITY)
        self.issue("between", AUTHORITY, "root")
        self.issue("n1", NODE, "between")
        self.start("--console", *self.tls(["n1", "between"], ["root"]))
        self.issue("between", AUTHORITY, "root", left=8)
        self.join("chain", "n1", "between")
        eventually("it is not ready", lambda: self.probe("readyz")[0] == 503)
        self.assertIn("'CN=between' of n1 expired on", self.probe("readyz")[1])
        status, said = self.ctl("status")
        self.assertEqual(status, 69)
        self.assertIn("the intermediate certificate 'CN=between' of the server at", said)
        self.assertNotIn("--tls-authority", said)

        self.issue("between", AUTHORITY, "root")
        self.join("chain", "n1", "between")
        eventually("it is ready again", lambda: self.probe("readyz")[0] == 200)
        self.assertEqual(self.ctl("status")[0], 0)

    def test_an_intermediate_is_trusted_without_its_root(self):
        self.issue("company", AUTHORITY)
        for name in "cluster", "sibling":
            self.issue(name, AUTHORITY, "company")
        self.issue("n1", NODE, "cluster")
        self.start("--console", *self.tls(["n1", "cluster", "company"], ["cluster"]))
        self.assertEqual(self.ctl("status")[0], 0)
        API(self.node.console_port).ok("GET", "/jobs")

        def is_accepted(issuer):
            self.issue("client", NODE, issuer)
            context = ssl.create_default_context(cafile=self.pki / "company.pem")
            context.verify_flags &= ~ssl.VERIFY_X509_STRICT
            context.set_alpn_protocols(["h2"])
            chain = self.join("client-chain", "client", issuer, "company")
            context.load_cert_chain(chain, self.pki / "client.key")
            with socket.create_connection(("127.0.0.1", self.node.port), timeout=10) as plain:
                try:
                    with context.wrap_socket(plain, server_hostname="127.0.0.1") as secure:
                        secure.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0")
                        return bool(secure.recv(9))
                except (ssl.SSLError, ConnectionError):
                    return False

        self.assertEqual(
            [is_accepted(issuer) for issuer in ("cluster", "sibling", "company")],
            [True, False, False],
        )
        self.issue("cluster", AUTHORITY, "company", left=-DAY)
        status, said = self.ctl("status", trusted="cluster.pem")
        self.assertEqual(
            (status, "the CA certificate 'CN=cluster' expired on" in said), (69, True), said
        )

    def test_signatures_with_rsassa_pss(self):
        self.issue("root", AUTHORITY, options=PSS + "digest", rsa=True)
        self.issue("n1", NODE, "root", options=PSS + "max")
        status, log = self.node.start(*self.tls(["n1"], ["root"])).wait()
        self.assertEqual((status, "is signed with RSASSA-PSS" in log), (78, True), log)
        self.issue("n1", NODE, "root", options=PSS + "32", rsa=True)
        self.issue("web", NODE, "root", options=PSS + "max", rsa=True)
        self.start(*self.tls(["n1"], ["root"]), *self.console("web"))
        self.assertEqual(self.ctl("status")[0], 0)
        self.https("root").ok("GET", "/jobs")

    def test_the_minimum_for_the_console_alone(self):
        self.issue("root", AUTHORITY)
        for name in "n1", "web":
            self.issue(name, NODE, "root")
        old = self.https("root", ssl.TLSVersion.TLSv1_2)
        with self.start(*self.console("web")) as node:
            for _ in range(5):
                self.assertRaises((ssl.SSLError, ConnectionError), old.ask, "GET", "/jobs")
            node.wait_for("--console-tls-minimum 1.2")
            self.https("root").ok("GET", "/jobs")
            self.assertEqual(node.output().count("rejected a TLS handshake"), 1)
        self.node.data = self.directory / "second"
        with self.start(*self.console("web"), "--tls-minimum", "1.2"):
            old.ok("GET", "/jobs")
        self.node.data = self.directory / "third"
        own = ["--console-tls-minimum", "1.2"]
        with self.start(*self.console("web"), *self.tls(["n1"], ["root"]), *own) as node:
            old.ok("GET", "/jobs")
            own_port = API(self.node.port, old.tls)
            self.assertRaises((ssl.SSLError, ConnectionError), own_port.ask, "GET", "/")
            node.wait_for("no TLS version in common")
        status, log = self.node.start("--console", *own).wait()
        self.assertEqual((status, "uses plain HTTP" in log), (78, True), log)

    def test_the_script_for_kubernetes_adds_the_names_that_are_missing(self):
        def hosts():
            command = ["cert", "show", self.pki / "carillon-0/certificate.pem", "-o", "json"]
            return json.loads(
                subprocess.check_output([BIN / "clusterctl", *command]).splitlines()[0]
            )["hosts"]

        def secret():
            command = [ROOT / "cluster/kubernetes/certificates", self.pki, "2", "jobs"]
            environment = os.environ | {"PATH": f"{BIN}:{os.environ['PATH']}"}
            return subprocess.run(command, env=environment, capture_output=True, check=True).stdout

        earlier = "carillon-0=carillon-0.carillon-nodes.jobs.svc,carillon.jobs.svc"
        subprocess.check_output([BIN / "clusterctl", "cert", "init", self.pki, "--node", earlier])
        self.assertEqual(secret(), secret())
        for name in "carillon", "carillon-0.carillon-nodes":
            for rest in "", ".jobs", ".jobs.svc", ".jobs.svc.cluster.local":
                self.assertIn(name + rest, hosts())
