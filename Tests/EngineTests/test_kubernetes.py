"""The chart with one node: its workers, its Secrets, and the ways into the cluster."""

import hashlib
import json
import re
import subprocess
import time

import engines
from helm_release import Release
from kubernetes_case import Gate, KubernetesCase, block, is_ready

AS_POD = ["--via", "kubernetes", "--with", f"image={engines.BUSYBOX}"]
HOST = "carillon.example.org"


class RunningReleaseTests(KubernetesCase):
    @classmethod
    def setUpClass(cls):
        template = json.loads(
            engines.output(
                *("kubectl", "create", "--dry-run=client", "--output", "json", "--filename", "-"),
                input=(engines.REPOSITORY / "cluster/launchers/kubernetes-pod.yaml")
                .read_text()
                .replace("metadata: {}", "metadata: {name: any}"),
            )
        )["spec"]
        template["containers"][0]["env"] = [{"name": "REGION", "value": "eu"}]
        scheme = {"traefik.ingress.kubernetes.io/service.serversscheme": "https"}
        cls.template, zone = template, {"name": "ZONE", "value": "west"}
        values = {
            "workers": {"labels": {"note": "$(CARILLON_TOKEN)"}, "extraEnv": [zone]},
            "pods": {"templates": {"reports": {"spec": template}}},
            "ingress": {"enabled": True, "hosts": [HOST], "path": "/jobs"},
            "service": {"annotations": scheme},
            "metrics": {"tokenSecret": "metrics"},
        }
        cls.cluster = Release("chart-running", values)
        cls.addClassCleanup(cls.cluster.delete)
        cls.cluster.create_namespace()
        cls.cluster.set_secret("metrics", {"token": "a-token-for-the-metrics"})
        cls.cluster.install()

    def test_a_caller_without_a_token_is_refused(self):
        self.assertEqual(
            self.cluster.control("job", "list", anonymous=True, check=False).returncode, 77
        )

    def test_a_pod_gets_the_template_from_the_values(self):
        log = self.run_job("region", *AS_POD, "--with", "template=reports", "--command", "env")
        self.assertIn("REGION=eu", log)
        self.template["containers"][0]["env"][0]["value"] = "us"
        self.cluster.upgrade({"pods": {"templates": {"reports": {"spec": self.template}}}})
        self.assertIn("REGION=us", self.run_job("region"))

    def test_a_job_gets_the_variables_of_its_worker_from_the_values(self):
        self.assertIn("[west]", self.run_job("zone", "--command", 'echo "[$ZONE]"'))

    def test_links_in_notifications_lead_to_the_ingress(self):
        settings = self.cluster.control("notification", "setup", "-o", "json").stdout
        self.assertEqual(json.loads(settings)["consoleUrl"], f"https://{HOST}/jobs")

    def test_the_jobs_namespace_refuses_a_pod_that_is_not_restricted(self):
        create = ["run", "root", "--image", engines.BUSYBOX, "--dry-run=server"]
        done = engines.run("kubectl", "-n", self.cluster.jobs_namespace, *create, check=False)
        self.assertIn('violates PodSecurity "restricted', done.stderr)

    def test_no_job_can_read_a_token_or_a_key(self):
        # The job prints hashes, because the log might mask a token.
        search = """
            planted=$(cat /tmp/planted); env PLANTED="$planted" sleep 20 & sleep 1; rm /tmp/planted
            { env; cat /proc/[0-9]*/environ /proc/[0-9]*/cmdline
              find /etc/carillon /run /var/lib/carillon /tmp -type f -exec cat {} +; } 2>/dev/null |
              grep -aoE 'cl_[a-z0-9]{33}' | sort -u | while read -r t; do printf %s $t | sha256sum; done
            kill $!; echo "tls:" $(ls /etc/carillon/tls).
        """
        planted = "cl_" + "0" * 33
        self.run_job("plant", "--command", "printf 'cl_%033d' 0 > /tmp/planted")
        log = self.run_job("search", "--command", search)
        self.assertIn(hashlib.sha256(planted.encode()).hexdigest(), log)
        for holder in ("worker", "pod-worker", "admin"):
            token = self.cluster.secret(f"carillon-{holder}-token")["token"]
            self.assertNotIn(hashlib.sha256(token.encode()).hexdigest(), log)
        self.assertIn("tls: authority.pem.", log)

    def test_no_job_can_use_the_credentials_of_the_launcher(self):
        look = 'echo "account: $(ls /var/run/secrets /etc/carillon/kubernetes 2>/dev/null)."'
        self.assertIn("account: .", self.run_job("look", "--command", look))
        self.assertIn("account: .", self.run_job("look-in-pod", *AS_POD, "--command", look))

        intruder = self.start_job("intruder", "--on", "only-via=kubernetes", "--command", "true")
        time.sleep(5)
        (record,) = self.cluster.records("execution", "get", intruder)
        self.assertEqual((record["state"], record["waiting"]["reason"]), ("PENDING", "NO_WORKER"))

    def test_the_accounts_have_only_their_own_rights(self):
        own, jobs = self.cluster.namespace, self.cluster.jobs_namespace
        for account, namespace, request, expected in [
            ("pod-worker", jobs, "create pods", "yes"),
            ("pod-worker", jobs, "get secrets", "no"),
            ("pod-worker", own, "create pods", "no"),
            ("pod-worker", own, "create pods --subresource exec", "no"),
            ("pod-worker", own, "get secret/carillon-tls", "no"),
            ("admin", own, "get secret/carillon-ca", "yes"),
            ("admin", own, "update secret/carillon-ca", "no"),
            ("admin", own, "delete secret/carillon-ca", "no"),
            ("admin", own, "create pods/carillon-0 --subresource exec", "yes"),
            ("admin", own, "create pods/another --subresource exec", "no"),
            ("admin", own, "get secret/metrics", "no"),
        ]:
            user = f"system:serviceaccount:{own}:carillon-{account}"
            ask = ["auth", "can-i", *request.split(), "--as", user, "--namespace", namespace]
            with self.subTest(account=account, request=request):
                self.assertEqual(engines.output("kubectl", *ask, check=False), expected)

    def test_kubernetes_does_not_expand_a_label(self):
        self.assertIn("$(CARILLON_TOKEN)", json.dumps(self.cluster.records("worker", "list")))

    def test_the_metrics_need_their_token(self):
        (pod,) = self.cluster.pods("node")
        get = ["curl", "--silent", "--fail", f"http://{pod['status']['podIP']}:7690/metrics"]
        self.assertEqual(engines.run(*get, check=False).returncode, 22)
        header = "Authorization: Bearer a-token-for-the-metrics"
        self.assertIn("carillon_ready 1", engines.output(*get, "--header", header))

    def test_an_ingress_controller_serves_the_console_and_the_api(self):
        address = f"{engines.ADDRESS}:8443"
        command = [
            "traefik",
            f"--entrypoints.web.address={address}",
            "--entrypoints.web.http.tls=true",
            f"--providers.kubernetesingress.namespaces={self.cluster.namespace}",
            "--serverstransport.insecureskipverify=true",
            "--global.checknewversion=false",
        ]
        with open(self.cluster.directory / "traefik.log", "w") as log:
            controller = subprocess.Popen(command, stdout=log, stderr=log)
        self.addCleanup(controller.wait)
        self.addCleanup(controller.terminate)

        def get(path, *options):
            route = ["--connect-to", f"{HOST}:443:{address}", "--insecure", "--fail-with-body"]
            return engines.output("curl", "-sSL", *route, *options, f"https://{HOST}{path}")

        self.assertIn("Sign in", self.until("the console responds", lambda: get("/jobs/"), 60))
        header = f"Authorization: Bearer {self.cluster.token_file.read_text()}"
        self.assertIn('"admin"', get("/jobs/api/v1/access:whoAmI", "--header", header))

    def test_an_upgrade_with_a_wrong_token_or_address_stalls_while_the_old_workers_continue(self):
        # This token belongs to another cluster, as it were.
        wrong = self.cluster.control("access", "create-token", "gone", "-o", "name").stdout.strip()
        self.cluster.control("access", "revoke", "gone")
        self.cluster.set_secret("wrong", {"token": wrong})
        before = {kind: self.pod_names(kind) for kind in ("worker", "pod-worker")}
        changes = {
            "workers": {"tokenSecret": "wrong"},
            "pods": {"extraArgs": ["--endpoint=127.0.0.1:1"]},
        }
        done = self.cluster.upgrade(changes, seconds=40, check=False)
        self.assertNotEqual(done.returncode, 0)
        for kind, old in before.items():
            pods = self.cluster.pods(kind)
            self.assertEqual(len(pods), 2)
            self.assertEqual({pod["metadata"]["name"] for pod in pods if is_ready(pod)}, old)
            self.assertFalse(any("deletionTimestamp" in pod["metadata"] for pod in pods))
        self.run_job("meanwhile", "--command", "true")
        self.run_job("meanwhile-in-pod", *AS_POD, "--command", "true")

        self.cluster.helm("rollback", "carillon", "--wait")
        for kind, old in before.items():
            self.until("the broken pod is gone", lambda k=kind, o=old: self.pod_names(k) == o)


class SecretTests(KubernetesCase):
    def install(self, namespace, values=None, wait=True):
        self.cluster = Release(namespace, {"pods": {"enabled": False}, **(values or {})})
        self.addCleanup(self.cluster.delete)
        self.cluster.install(wait)

    def secrets(self):
        names = ("ca", "tls", "admin-token", "worker-token", "metrics-token")
        return {name: self.cluster.secret(f"carillon-{name}") for name in names}

    def test_the_secrets_outlive_upgrades_rollbacks_and_an_uninstallation(self):
        self.install("chart-secrets")
        self.create_job_with_secret()
        before, cluster = self.secrets(), self.cluster_id()
        self.cluster.upgrade({"admin": {"podLabels": {"round": "2"}}})
        self.cluster.helm("rollback", "carillon", "1", "--wait")
        self.cluster.helm("uninstall", "carillon", "--wait")
        self.until("the pods are gone", lambda: not self.cluster.get("pods")["items"])

        # This is how tools for GitOps install a chart.
        values = json.dumps(self.cluster.values)
        rendered = self.cluster.helm(
            "template", "carillon", self.cluster.chart, "-f", "-", input=values
        )
        for _ in range(2):
            self.cluster.kubectl("apply", "--filename", "-", input=rendered.stdout)
        self.cluster.kubectl("rollout", "status", "deployment", "--timeout", "5m")
        self.cluster.connect()
        self.assertEqual((self.secrets(), self.cluster_id()), (before, cluster))
        self.run_job("reads-secret")

    def test_tokens_are_replaced_and_certificates_are_renewed(self):
        self.install("chart-renewal")
        before = self.secrets()

        # Give the node a certificate that ends in ten days.
        pki = self.cluster.directory / "pki"
        (pki / "ca").mkdir(parents=True)
        for name, text in before["ca"].items():
            (pki / "ca" / name).write_text(text)
        (pki / "ca/key.pem").chmod(0o600)
        node = before["tls"]["names"].split()[0]
        engines.run("clusterctl", "cert", "init", pki, "--node", node, "--days", "10")
        files = ("certificate.pem", "key.pem")
        ending = {f"carillon-0.{file}": (pki / "carillon-0" / file).read_text() for file in files}
        patch = json.dumps({"stringData": ending})
        self.cluster.kubectl(
            "patch", "secret", "carillon-tls", "--patch-file=/dev/stdin", input=patch
        )
        self.cluster.control("access", "revoke", "carillon-worker")
        self.restart_admin()
        self.run_job("with-the-new-token", "--command", "true")

        after = self.secrets()
        changed = {name for name in after["tls"] if after["tls"][name] != before["tls"][name]}
        self.assertEqual(changed, set(ending))
        self.assertNotEqual(after["tls"]["carillon-0.key.pem"], ending["carillon-0.key.pem"])
        self.assertNotEqual(after["worker-token"], before["worker-token"])
        (pki / "renewed.pem").write_text(after["tls"]["carillon-0.certificate.pem"])
        renewed = engines.output("clusterctl", "cert", "show", pki / "renewed.pem", "-o", "name")
        show = ["cert", "show", "--endpoint", f"{self.cluster.host}:7600", "-o", "name"]
        self.until("the node uses it", lambda: renewed in self.cluster.control(*show).stdout)
        (pod,) = self.cluster.pods("node")
        self.assertEqual(pod["status"]["containerStatuses"][0]["restartCount"], 0)

        self.cluster.set_secret("carillon-admin-token", {"token": "mistyped"})
        self.restart_admin()
        self.wait_for_admin_log("replaced the Secret carillon-admin-token")
        self.wait_for_admin_log("ready")
        self.assertIn("you are admin", self.follow("clusterctl access whoami"))

    def test_a_new_cluster_is_closed_and_its_backup_and_recovery_key_are_enough_to_begin_again(
        self,
    ):
        self.install("chart-again")
        self.assertEqual(
            self.cluster.control("job", "list", anonymous=True, check=False).returncode, 77
        )
        (pod,) = self.cluster.pods("node")
        get = ["curl", "--silent", "--fail", f"http://{pod['status']['podIP']}:7690/metrics"]
        self.assertEqual(engines.run(*get, check=False).returncode, 22)
        header = f"Authorization: Bearer {self.secrets()['metrics-token']['token']}"
        self.assertIn("carillon_ready 1", engines.output(*get, "--header", "@-", input=header))

        self.create_job_with_secret()
        self.follow(block("> recovery.key") + block("backup save"))
        self.cluster.delete()

        self.cluster.install()
        # A single node has no other claims to delete.
        restore = re.sub("kubectl delete pvc .*", "", block("restore.enabled=true"))
        stop, wait, upload, unpack, *rest = restore.splitlines()
        self.follow("\n".join([stop, wait, upload]))
        # This is the key of the empty cluster that the second installation has created.
        wrong = "kubectl exec job/carillon-restore -- cat /var/lib/carillon/data/pki/recovery.key"
        with self.assertRaisesRegex(AssertionError, "check the recovery key"):
            self.follow(f"{wrong} > wrong.key\n" + unpack.replace("recovery.key", "wrong.key"))
        self.follow("\n".join([unpack, *rest]))
        self.cluster.connect()
        self.run_job("reads-secret")

    def test_access_control_begins_after_the_last_worker_without_a_token(self):
        self.install("chart-access", {"access": {"enabled": False}})

        def is_open():
            return self.cluster.control("job", "list", anonymous=True, check=False).returncode == 0

        gate = Gate(self)
        execution = self.start_job("long", "--command", gate.command("long"))
        self.until("the job runs", lambda: gate.starts)
        self.cluster.upgrade({"access": {"enabled": True}}, wait=False)
        self.wait_for_admin_log("workers without a token")
        self.until(
            "the new worker is there", lambda: len(self.cluster.records("host", "list")) == 2
        )
        time.sleep(20)
        self.assertTrue(is_open())
        gate.is_open = True
        self.until("access control is on", lambda: not is_open())
        self.cluster.connect()
        self.assert_completes_in_one_attempt(execution)
        self.run_job("long")

        self.cluster.upgrade({"access": {"enabled": False}})
        self.assertTrue(is_open())
        self.run_job("long")
