"""The plain manifests in cluster/kubernetes, and what must agree between them."""

import re
import unittest

import kubernetes_validate
import manifests
import yaml
from rendering import PLAIN, container, find, parse, pods, render, variables

RESOURCES = yaml.safe_load((PLAIN / "kustomization.yaml").read_text())["resources"]
OBJECTS = [each for name in RESOURCES for each in parse((PLAIN / name).read_text())]
NODES = find(OBJECTS, "StatefulSet")["spec"]
WORKERS = find(OBJECTS, "Deployment", "carillon-worker")["spec"]


class ManifestTests(unittest.TestCase):
    def test_they_are_what_the_chart_renders(self):
        self.assertTrue(manifests.present() == manifests.outputs(), "run tools/generate")

    def test_the_kustomization_lists_every_file(self):
        files = {path.name for path in PLAIN.glob("*.yaml")} - {"kustomization.yaml"}
        self.assertEqual(set(RESOURCES), files)

    def test_they_are_valid_without_the_labels_of_helm(self):
        for path in [*(PLAIN / name for name in RESOURCES), *PLAIN.glob("recovery/*.yaml")]:
            for each in parse(path.read_text()):
                kubernetes_validate.validate(each, "1.37", strict=True)

    def test_what_an_existing_installation_cannot_change_stays(self):
        names = {(each["kind"], each["metadata"]["name"]) for each in OBJECTS}
        kinds = ("Namespace", "Service", "StatefulSet", "PodDisruptionBudget", "NetworkPolicy")
        others = {("Service", "carillon-nodes"), ("Deployment", "carillon-worker")}
        self.assertLessEqual({(kind, "carillon") for kind in kinds} | others, names)
        for spec, component in ((NODES, "node"), (WORKERS, "worker")):
            labels = {
                "app.kubernetes.io/name": "carillon",
                "app.kubernetes.io/component": component,
            }
            self.assertEqual(spec["selector"], {"matchLabels": labels})
            self.assertEqual(container(OBJECTS, component)["image"], "carillon")
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}
        self.assertEqual(
            NODES["volumeClaimTemplates"], [{"metadata": {"name": "data"}, "spec": claim}]
        )
        self.assertEqual(
            variables(OBJECTS, "node")["CARILLON_KEY_FILE"], "/etc/carillon/tls/secret.key"
        )

    def test_the_cluster_is_closed_and_its_workers_have_a_token(self):
        self.assertNotIn("CARILLON_INSECURE", variables(OBJECTS, "node"))
        self.assertEqual(variables(OBJECTS, "admin")["TOKEN_HOLDERS"], "worker")
        self.assertIn("CARILLON_TOKEN", variables(OBJECTS, "worker"))

    def test_the_patch_for_an_open_cluster_sets_the_same_variables_as_the_chart(self):
        values = yaml.safe_load((PLAIN.parent / "helm/plain-values.yaml").read_text())
        expected = render({**values, "access": {"enabled": False}})
        patches = parse((PLAIN / "patches/insecure.yaml").read_text())
        for component, patch in zip(("node", "admin", "worker"), patches, strict=True):
            find(OBJECTS, patch["kind"], patch["metadata"]["name"])
            (changes,) = patch["spec"]["template"]["spec"]["containers"]
            self.assertEqual(changes["name"], container(OBJECTS, component)["name"])
            patched = variables(OBJECTS, component)
            patched |= {each["name"]: each.get("value") for each in changes["env"]}
            # The patch leaves that Secret's volume in place, so the admin pod must still create it.
            patched.pop("GENERATE_METRICS_TOKEN", None)
            patched = {name: value for name, value in patched.items() if value is not None}
            self.assertEqual(patched, variables(expected, component))

    def test_the_scrape_names_every_node(self):
        join = variables(OBJECTS, "node")["CARILLON_JOIN"]
        targets = join.replace("$(DOMAIN):7600", "carillon-nodes.carillon.svc:7690").split(",")
        (job,) = yaml.safe_load((PLAIN / "prometheus.yml").read_text())["scrape_configs"]
        self.assertEqual(job["static_configs"], [{"targets": targets}])
        self.assertEqual(len(targets), NODES["replicas"])

    def test_nodes_find_each_other_before_they_are_ready(self):
        self.assertEqual(NODES["podManagementPolicy"], "Parallel")
        service = find(OBJECTS, "Service", NODES["serviceName"])["spec"]
        self.assertEqual(
            (service["clusterIP"], service["publishNotReadyAddresses"]), ("None", True)
        )

    def test_selectors_mean_the_nodes_and_not_the_workers(self):
        services = [each["spec"] for each in OBJECTS if each["kind"] == "Service"]
        (apart,) = NODES["template"]["spec"]["affinity"]["podAntiAffinity"].values()
        for selector in [
            *(service["selector"] for service in services),
            apart[0]["labelSelector"]["matchLabels"],
            find(OBJECTS, "PodDisruptionBudget")["spec"]["selector"]["matchLabels"],
            find(OBJECTS, "NetworkPolicy")["spec"]["podSelector"]["matchLabels"],
        ]:
            selected = [
                component
                for component, pod in pods(OBJECTS).items()
                if selector.items() <= pod["metadata"]["labels"].items()
            ]
            self.assertEqual(selected, ["node"])
        ports = {(p["name"], p["containerPort"]) for p in container(OBJECTS, "node")["ports"]}
        for service in services:
            self.assertLessEqual({(p["targetPort"], p["port"]) for p in service["ports"]}, ports)

    def test_the_grace_period_outlasts_the_hook_in_the_largest_cluster(self):
        hook = container(OBJECTS, "node")["lifecycle"]["preStop"]["exec"]["command"][-1]
        last_round, open_calls = 4 * 7, 10
        needed = sum(map(int, re.findall(r"\d+", hook))) + last_round + open_calls
        self.assertGreater(NODES["template"]["spec"]["terminationGracePeriodSeconds"], needed)

    def test_a_broken_update_of_the_workers_stalls(self):
        strategy = WORKERS["strategy"]
        self.assertEqual(strategy["rollingUpdate"]["maxUnavailable"], 0)
        worker = container(OBJECTS, "worker")
        self.assertEqual(worker["readinessProbe"]["httpGet"]["path"], "/readyz")
        self.assertIn("--label=ephemeral=true", worker["args"])
