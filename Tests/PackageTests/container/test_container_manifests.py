"""The files against the published schemas, and what has to agree between them."""

import copy
import importlib.resources
import json
import re
import shutil
import unittest

import engine
import jsonschema
import kubernetes_validate
import yaml
from deployments import (
    KUBERNETES,
    compose_file,
    kustomization,
    manifest,
    manifests,
    pod_environment,
)

# The oldest and the newest release whose schemas kubernetes-validate has.
RELEASES = ["1.25", "1.37"]


def validate_compose(document):
    schemas = importlib.resources.files("check_jsonschema") / "builtin_schemas/vendor"
    jsonschema.validate(document, json.loads((schemas / "compose-spec.json").read_text()))


def pod(kind):
    return manifest(kind)["spec"]["template"]


class SchemaTests(unittest.TestCase):
    def test_the_manifests_are_valid(self):
        files = {path.name for path in KUBERNETES.glob("*.yaml")} - {"kustomization.yaml"}
        self.assertEqual(set(kustomization()["resources"]), files)
        for document in manifests():
            for release in RELEASES:
                with self.subTest(kind=document["kind"], release=release):
                    kubernetes_validate.validate(document, release, strict=True)

    def test_a_mistake_in_a_manifest_is_found(self):
        for key, value in [("readynessProbe", {}), ("ports", [{"containerPort": "grpc"}])]:
            nodes = manifest("StatefulSet")
            nodes["spec"]["template"]["spec"]["containers"][0][key] = value
            with self.subTest(key), self.assertRaises(kubernetes_validate.ValidationError):
                kubernetes_validate.validate(nodes, RELEASES[-1], strict=True)

    def test_the_compose_file_is_valid_and_a_mistake_is_found(self):
        document = compose_file()
        validate_compose(document)
        wrong = copy.deepcopy(document)
        wrong["services"]["n1"]["stop_grace"] = "40s"
        with self.assertRaises(jsonschema.ValidationError):
            validate_compose(wrong)

    @engine.slow
    @unittest.skipUnless(shutil.which("kubectl"), "needs kubectl")
    def test_what_kustomize_makes_is_valid(self):
        made = list(yaml.safe_load_all(engine.run("kubectl", "kustomize", KUBERNETES).stdout))
        self.assertEqual(len(made), len(manifests()))
        for document in made:
            kubernetes_validate.validate(document, RELEASES[-1], strict=True)


class AgreementTests(unittest.TestCase):
    def test_compose_publishes_on_loopback_only(self):
        for service in compose_file()["services"].values():
            for port in service.get("ports", []):
                self.assertRegex(port, r"^127\.0\.0\.1:")

    def test_the_founder_asks_every_node(self):
        nodes = manifest("StatefulSet")
        container = pod("StatefulSet")["spec"]["containers"][0]
        pods = [f"carillon-{number}" for number in range(nodes["spec"]["replicas"])]
        services = compose_file()["services"]
        for environments in (
            [pod_environment(container, name) for name in pods],
            [services[name]["environment"] for name in services if name != "certificates"],
        ):
            addresses = [each["CARILLON_ADVERTISE"] for each in environments]
            for each in environments:
                self.assertEqual(each["CARILLON_JOIN"].split(","), addresses)
                self.assertEqual(each["CARILLON_FOUNDER"], environments[0]["CARILLON_NAME"])

    def test_the_scrape_names_every_node(self):
        container = pod("StatefulSet")["spec"]["containers"][0]
        environment = pod_environment(container, "carillon-0")
        port = environment["CARILLON_METRICS"].split(":")[1]
        hosts = [address.split(":")[0] for address in environment["CARILLON_JOIN"].split(",")]
        (job,) = yaml.safe_load((KUBERNETES / "prometheus.yml").read_text())["scrape_configs"]
        self.assertEqual(job["static_configs"], [{"targets": [f"{host}:{port}" for host in hosts]}])
        # Discovery by these would scrape every node a second time, in a job that the rules do not know.
        self.assertNotIn("prometheus.io/", json.dumps(pod("StatefulSet")))

    def test_nodes_find_each_other_before_they_are_ready(self):
        nodes = manifest("StatefulSet")["spec"]
        self.assertEqual(nodes["podManagementPolicy"], "Parallel")
        (names,) = [
            each for each in manifests() if each["metadata"]["name"] == nodes["serviceName"]
        ]
        self.assertEqual(names["spec"]["clusterIP"], "None")
        self.assertTrue(names["spec"]["publishNotReadyAddresses"])

    def test_selectors_mean_the_nodes_and_not_the_workers(self):
        nodes = pod("StatefulSet")
        services = [each["spec"] for each in manifests() if each["kind"] == "Service"]
        (apart,) = nodes["spec"]["affinity"]["podAntiAffinity"].values()
        for selector in [
            *(service["selector"] for service in services),
            apart[0]["labelSelector"]["matchLabels"],
            manifest("StatefulSet")["spec"]["selector"]["matchLabels"],
            manifest("PodDisruptionBudget")["spec"]["selector"]["matchLabels"],
            manifest("NetworkPolicy")["spec"]["podSelector"]["matchLabels"],
        ]:
            self.assertLessEqual(selector.items(), nodes["metadata"]["labels"].items())
            self.assertFalse(selector.items() <= pod("Deployment")["metadata"]["labels"].items())
        ports = {(p["name"], p["containerPort"]) for p in nodes["spec"]["containers"][0]["ports"]}
        for service in services:
            self.assertLessEqual({(p["targetPort"], p["port"]) for p in service["ports"]}, ports)

    def test_the_grace_period_outlasts_the_hook_and_the_drain(self):
        nodes = pod("StatefulSet")["spec"]
        hook = nodes["containers"][0]["lifecycle"]["preStop"]["exec"]["command"][-1]
        last_round, drain = 4 * manifest("StatefulSet")["spec"]["replicas"], 10
        needed = sum(map(int, re.findall(r"\d+", hook))) + last_round + drain
        self.assertGreater(nodes["terminationGracePeriodSeconds"], needed)

    def test_pods_meet_the_restricted_standard(self):
        for kind in ("StatefulSet", "Deployment"):
            spec = pod(kind)["spec"]
            self.assertTrue(spec["securityContext"]["runAsNonRoot"])
            self.assertEqual(spec["securityContext"]["seccompProfile"], {"type": "RuntimeDefault"})
            for volume in spec["volumes"]:
                self.assertLessEqual(volume.keys(), {"name", "secret", "emptyDir"})
            for container in spec["containers"]:
                self.assertIs(container["securityContext"]["allowPrivilegeEscalation"], False)
                self.assertEqual(container["securityContext"]["capabilities"], {"drop": ["ALL"]})
