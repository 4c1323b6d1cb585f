"""The chart and the plain manifests with several nodes."""

import json
import re
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import engines
import yaml
from aiosmtpd.controller import Controller
from helm_release import DEFAULTS, Installation, Release
from kubernetes_case import Gate, KubernetesCase, block, is_ready

THREE = {"nodes": {"replicas": 3}, "pods": {"enabled": False}}
# The commit of release 0.5.0.
EARLIER_RELEASE = "5fb6ca8"


def for_the_box(commands):
    """Gives the page's `helm install` the box's image, and requests that fit on its machine."""
    values = [f"image.{key}={value}" for key, value in DEFAULTS["image"].items()]
    values += [f"{part}.resources.requests.cpu=10m" for part in ("nodes", "workers", "pods")]
    return re.sub(r"image\.repository=\S+", ",".join(values), commands)


class MailSink:
    def __init__(self, case):
        self.messages = []
        with socket.create_server((engines.ADDRESS, 0)) as free:
            port = free.getsockname()[1]
        controller = Controller(self, hostname=engines.ADDRESS, port=port, server_hostname="sink")
        controller.start()
        case.addCleanup(controller.stop)
        self.url = f"smtp://{engines.ADDRESS}:{port}"

    async def handle_DATA(self, server, session, envelope):
        self.messages.append(envelope.content.decode())
        return "250 OK"


class ChartTests(KubernetesCase):
    def prepare(self, namespace, values):
        self.cluster = Release(namespace, values)
        self.addCleanup(self.cluster.delete)

    def test_the_first_example_leads_to_a_scheduled_job_in_a_pod(self):
        self.prepare("carillon", {})
        engines.add_volumes(3)
        example = for_the_box(block("--create-namespace"))
        example = example.replace("image=busybox", f"image={engines.BUSYBOX}")
        self.follow(example.replace("echo hello", "echo hello from $(hostname)"))
        self.follow(block("port-forward").rsplit("kubectl port-forward")[0])
        self.cluster.connect()
        token = (self.cluster.directory / "admin.token").read_text()
        self.assertEqual(token, self.cluster.token_file.read_text())

        def scheduled():
            runs = self.cluster.records("execution", "list", "--state", "completed")
            return [run["id"] for run in runs if run["origin"] == "SCHEDULE"]

        execution = self.until("a scheduled run completes", scheduled)[0]
        pod = re.search(r"hello from (\S+)", self.cluster.control("logs", execution).stdout)[1]
        events = engines.output("kubectl", "-n", "carillon-jobs", "events", "--for", f"pod/{pod}")
        self.assertIn("Started", events)

    def test_an_upgrade_under_load_misses_nothing_and_alerts_nobody(self):
        self.prepare("chart-upgrade", {"nodes": {"replicas": 3}, "workers": {"replicas": 2}})
        self.cluster.install()
        self.wait_for_voters(3)
        control, mail, gate = self.cluster.control, MailSink(self), Gate(self)
        recipients = ["--from", "carillon@example.org", "--operators", "ops@example.org"]
        control("notification", "setup", "--smtp", mail.url, "--smtp-plaintext", *recipients)
        control("job", "create", "tick", "--command", "true", "--schedule", "@every 5s")
        control("job", "create", "load", "--command", "true")
        as_pod = ["--via", "kubernetes", "--with", f"image={engines.IMAGE}"]
        flow = {
            "name": "flow",
            "steps": [
                {"name": "first", "command": gate.command("flow") + "; touch handed-on"},
                {"name": "second", "needs": ["first"], "command": "test -e handed-on"},
            ],
        }
        (self.cluster.directory / "flow.yaml").write_text(yaml.safe_dump(flow, width=10_000))
        control("job", "apply", "-f", self.cluster.directory / "flow.yaml")
        running = [
            self.start_job("long", "--command", gate.command("long")),
            self.start_job("long-pod", *as_pod, "--command", gate.command("pod")),
            control("run", "flow", "--output", "name").stdout.strip(),
        ]
        self.until("the long jobs run", lambda: len(gate.starts) == 3)
        components = ("node", "worker", "pod-worker")

        def pod_ids():
            return {p["metadata"]["uid"] for kind in components for p in self.cluster.pods(kind)}

        old, is_over = pod_ids(), threading.Event()

        def write():
            count = 0
            while count < 2000 and not is_over.wait(0.5):
                control("run", "load", "--timeout", "30s")
                count += 1
            return count

        # Another tag of the same image replaces every pod.
        engines.run("docker", "tag", engines.IMAGE, "localhost/carillon:2")
        engines.load_image("localhost/carillon:2")
        with ThreadPoolExecutor() as pool:
            writer = pool.submit(write)
            try:
                self.follow(block("image.tag=2"))
                gate.is_open = True
                self.until("the old pods are gone", lambda: not old & pod_ids())
            finally:
                is_over.set()
        for execution in running:
            self.assert_completes_in_one_attempt(execution)
        self.assertEqual(sorted(gate.starts), ["flow", "long", "pod"])

        def completed(job):
            runs = self.cluster.records("execution", "list", "--job", job, "-n", "10000")
            return all(run["state"] == "COMPLETED" for run in runs) and runs

        self.assertEqual(
            len(self.until("the load ends", lambda: completed("load"))), writer.result()
        )
        ticks = self.until("the ticks end", lambda: completed("tick"))
        times = sorted(datetime.fromisoformat(run["dueTime"]).timestamp() for run in ticks)
        self.assertEqual({later - earlier for earlier, later in zip(times, times[1:])}, {5})
        self.assertGreater(times[-1], time.time() - 20)

        # An absent host would be reported after ten minutes, so check that there is none.
        hosts = {host["name"]: host["state"] for host in self.cluster.records("host", "list")}
        workers = self.pod_names("worker") | self.pod_names("pod-worker")
        self.assertEqual(hosts, dict.fromkeys(workers, "ONLINE"))
        self.assertEqual(self.cluster.records("status")[0].get("alerts", []), [])
        self.assertEqual(self.cluster.records("incident", "list"), [])
        self.run_job("everywhere", "--target", "all", "--command", "true")
        self.assertEqual(mail.messages, [])

        control("job", "create", "broken", "--command", "false", "--schedule", "@every 5s")
        self.until("an alert arrives", lambda: mail.messages)
        self.assertIn("broken", mail.messages[0])

    def test_a_lost_volume_a_lost_majority_and_the_loss_of_everything(self):
        self.prepare("chart-losses", THREE)
        self.cluster.install()
        engines.add_volumes(10)
        self.wait_for_voters(3)
        self.create_job_with_secret()
        cluster = self.cluster_id()
        self.follow(block("> recovery.key"))

        # The founder could wrongly begin a second cluster, above all while the others restart too.
        replace = block("delete pod carillon-1")
        founder = replace.replace("carillon-1", "carillon-0").rstrip() + " carillon-1 carillon-2"
        for commands in (replace, founder):
            self.follow(commands)
            self.cluster.kubectl("rollout", "status", "statefulset/carillon", "--timeout", "5m")
            self.wait_for_voters(3)
            self.assertEqual(self.cluster_id(), cluster)

        self.follow(block("backup save"))
        self.run_job("after-the-backup", "--command", "true")

        self.follow(block("recover.enabled=true"))
        self.wait_for_voters(3)
        self.assertNotEqual(self.cluster_id(), cluster)
        self.run_job("after-the-backup")

        claims = [f"data-carillon-{number}" for number in range(3)]
        self.cluster.kubectl("delete", "pvc", *claims, "--wait=false")
        self.cluster.kubectl("delete", "pods", "--selector", "app.kubernetes.io/component=node")
        self.wait_for_admin_log("replaced the Secret carillon-admin-token")

        stop, wait, upload, unpack, *rest = block("restore.enabled=true").splitlines()
        self.follow(f"{stop}\n{wait}")
        with self.assertRaisesRegex(AssertionError, "exit code 65"):
            self.follow(
                "head -c 2000 monday.carillon > cut\n" + upload.replace("monday.carillon", "cut")
            )
        self.follow(f"{upload}\n{unpack}")
        self.until(
            "the Job waits for the other claims",
            lambda: "delete pvc" in self.cluster.kubectl("logs", "job/carillon-restore").stdout,
        )
        self.follow("\n".join(rest))
        self.cluster.connect()
        self.wait_for_voters(3)
        self.run_job("reads-secret")
        jobs = self.cluster.control("job", "list", "--output", "name").stdout.split()
        self.assertEqual(jobs, ["reads-secret"])

    def test_scaling_up_and_down(self):
        self.prepare("chart-scaling", {"pods": {"enabled": False}})
        self.cluster.install()
        engines.add_volumes(4)
        self.run_job("kept", "--command", "true")
        for count in (3, 5):
            self.follow(f"change --set nodes.replicas={count} --wait --timeout 10m")
            self.wait_for_voters(count)
        with self.assertRaisesRegex(AssertionError, "carillon-3, which is still a member"):
            self.follow("change --set nodes.replicas=3")
        self.follow(block("member remove"))
        self.wait_for_voters(3)
        self.run_job("kept")

    def test_nodes_with_the_secrets_of_cert_manager_protect_their_quorum(self):
        self.prepare("chart-issuer", {**THREE, "tls": {"source": "certManager"}})
        engines.add_volumes(3)
        self.cluster.create_namespace()
        template = ["template", "carillon", self.cluster.chart, "--values", "-"]
        rendered = self.cluster.helm(*template, input=json.dumps(self.cluster.values)).stdout
        objects = [each for each in yaml.safe_load_all(rendered) if each]
        self.issue([each["spec"] for each in objects if each["kind"] == "Certificate"])
        known = [each for each in objects if not each["apiVersion"].startswith("cert-manager.io")]
        self.cluster.kubectl("apply", "--filename", "-", input=yaml.safe_dump_all(known))
        self.cluster.kubectl("rollout", "status", "deployment", "--timeout", "5m")
        self.cluster.connect()
        self.wait_for_voters(3)
        self.create_job_with_secret()

        # Without its Secret, the replacement of carillon-1 cannot start.
        saved = self.cluster.secret("carillon-1-tls")
        self.cluster.kubectl("delete", "secret/carillon-1-tls")
        self.cluster.kubectl("delete", "pod/carillon-1")
        self.until("it is down", lambda: self.cluster.records("status")[0]["votersUp"] == 2)
        self.cluster.kubectl("delete", "pod/carillon-2", "--wait=false")
        self.until(
            "carillon-2 waits",
            lambda: (
                "only 2 of 3 voters are up" in self.cluster.kubectl("logs", "carillon-2").stdout
            ),
        )
        time.sleep(15)
        self.run_job("reads-secret")
        self.cluster.set_secret("carillon-1-tls", saved)
        self.until(
            "all nodes are back",
            lambda: (
                [
                    is_ready(pod) and "deletionTimestamp" not in pod["metadata"]
                    for pod in self.cluster.pods("node")
                ]
                == [True] * 3
            ),
            seconds=300,
        )

    def issue(self, certificates):
        """Creates the Secrets that the Certificates describe, with OpenSSL in cert-manager's place."""
        directory, authority = self.cluster.directory, self.cluster.authority
        request = ["openssl", "req", "-x509", "-newkey", "ec", "-nodes", "-days", "90"]
        request += ["-pkeyopt", "ec_paramgen_curve:P-256"]
        purposes = {"server auth": "serverAuth", "client auth": "clientAuth"}
        for spec in sorted(certificates, key=lambda spec: not spec.get("isCA")):
            subject = ["-subj", f"/CN={spec['commonName']}"]
            if spec.get("isCA"):
                engines.run(*request, *subject, "-keyout", directory / "ca.key", "-out", authority)
                continue
            kinds = {"DNS": "dnsNames", "IP": "ipAddresses", "URI": "uris"}
            names = [f"{kind}:{name}" for kind, field in kinds.items() for name in spec[field]]
            usages = [purposes[usage] for usage in spec["usages"] if usage in purposes]
            engines.run(
                *(*request, *subject, "-CA", authority, "-CAkey", directory / "ca.key"),
                *("-keyout", directory / "tls.key", "-out", directory / "tls.crt"),
                *("-addext", "basicConstraints=critical,CA:FALSE"),
                *("-addext", "keyUsage=critical,digitalSignature"),
                *("-addext", f"extendedKeyUsage={','.join(usages)}"),
                *("-addext", f"subjectAltName={','.join(names)}"),
            )
            data = {name: (directory / name).read_text() for name in ("tls.key", "tls.crt")}
            self.cluster.set_secret(spec["secretName"], {**data, "ca.crt": authority.read_text()})


class PlainManifestTests(KubernetesCase):
    def check_out(self, commit=None, resource=None):
        """Copies the manifests, and changes what the page says to change for a single machine."""
        directory = self.cluster.directory
        folder = directory / "cluster/kubernetes"
        if commit:
            export = 'git archive "$0" cluster/kubernetes | tar -x -C "$1"'
            engines.run("bash", "-c", export, commit, directory, cwd=engines.REPOSITORY)
        else:
            engines.run("cp", "-r", engines.REPOSITORY / "cluster/kubernetes", folder.parent)
        path = folder / "kustomization.yaml"
        text = path.read_text().replace("registry.example.org/carillon", "localhost/carillon")
        path.write_text(text.replace(f"# - {resource}", f"- {resource}"))
        nodes = yaml.safe_load((folder / "nodes.yaml").read_text())
        del nodes["spec"]["template"]["spec"]["affinity"]
        (folder / "nodes.yaml").write_text(yaml.safe_dump(nodes))
        for path in [*folder.glob("*.yaml"), *folder.glob("recovery/*.yaml")]:
            path.write_text(path.read_text().replace("cpu: 250m", "cpu: 10m"))

    def test_an_earlier_installation_is_updated_restored_and_moved_to_the_chart(self):
        self.cluster = Installation("carillon")
        self.addCleanup(self.cluster.delete)
        engines.add_volumes(5)
        self.check_out(EARLIER_RELEASE)
        # That release has no admin pod, and founded an open cluster without being told to.
        nodes = self.cluster.directory / "cluster/kubernetes/nodes.yaml"
        earlier = yaml.safe_load(nodes.read_text())
        (container,) = earlier["spec"]["template"]["spec"]["containers"]
        container["env"].append({"name": "CARILLON_INSECURE", "value": "true"})
        nodes.write_text(yaml.safe_dump(earlier))
        self.follow(re.sub(".*carillon-admin", "", block("apply --kustomize")))
        self.cluster.connect()
        self.wait_for_voters(3)
        self.create_job_with_secret()
        cluster, old = self.cluster_id(), self.pod_names("worker")

        def objects():
            kinds = "statefulsets,deployments,services,pvc,pdb,networkpolicies"
            return {item["metadata"]["uid"] for item in self.cluster.get(kinds)["items"]}

        before = objects()
        self.check_out()
        self.follow(block("apply --kustomize"))
        self.until("the old workers are gone", lambda: not old & self.pod_names("worker"))
        self.cluster.connect()
        self.assertLess(before, objects())
        self.assertEqual(self.cluster_id(), cluster)
        self.assertEqual(
            self.cluster.control("job", "list", anonymous=True, check=False).returncode, 77
        )
        self.run_job("reads-secret")

        self.follow("clusterctl backup new-recovery-key -o name > recovery.key")
        self.follow(block("backup save"))
        self.check_out(resource="recovery/restore.yaml")
        restore = block("restore.enabled=true").splitlines()[1:6]
        apply = "kubectl apply --kustomize cluster/kubernetes"
        self.follow("\n".join([apply, "kubectl scale statefulset carillon --replicas 0", *restore]))
        self.check_out()
        self.follow("kubectl delete job carillon-restore\n" + block("apply --kustomize"))
        self.wait_for_voters(3)
        self.cluster.control("release", "--yes")
        restored = self.cluster_id()
        self.assertNotEqual(restored, cluster)
        self.run_job("reads-secret")

        (self.cluster.directory / "cluster/helm").symlink_to(engines.REPOSITORY / "cluster/helm")
        self.follow(for_the_box(block("--set tls.source=secret")))
        self.cluster.connect()
        self.assertEqual(self.cluster_id(), restored)
        self.run_job("reads-secret")
