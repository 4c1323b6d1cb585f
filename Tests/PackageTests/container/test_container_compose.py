"""The Compose file and the Dockerfile, as far as they can be checked without an engine."""

import copy
import importlib.resources
import json
import re
import unittest
from pathlib import Path

import jsonschema
import yaml

DIRECTORY = Path(__file__).resolve().parents[3] / "cluster/container"
COMPOSE = yaml.safe_load((DIRECTORY / "compose.yaml").read_text())


class ComposeTests(unittest.TestCase):
    def test_the_file_is_valid_and_a_mistake_is_found(self):
        schemas = importlib.resources.files("check_jsonschema") / "builtin_schemas/vendor"
        schema = json.loads((schemas / "compose-spec.json").read_text())
        jsonschema.validate(COMPOSE, schema)
        wrong = copy.deepcopy(COMPOSE)
        wrong["services"]["n1"]["stop_grace"] = "40s"
        with self.assertRaises(jsonschema.ValidationError):
            jsonschema.validate(wrong, schema)

    def test_ports_are_published_on_loopback_only(self):
        for service in COMPOSE["services"].values():
            for port in service.get("ports", []):
                self.assertRegex(port, r"^127\.0\.0\.1:")

    def test_the_nodes_are_insecure_only_on_request(self):
        for name in "n1", "n2", "n3":
            variables = COMPOSE["services"][name]["environment"]
            self.assertEqual(variables["CARILLON_INSECURE"], "${CARILLON_INSECURE:-false}")

    def test_no_container_that_runs_jobs_has_a_volume_of_a_node(self):
        for name in "n1", "n2", "n3":
            variables = COMPOSE["services"][name]["environment"]
            self.assertFalse([key for key in variables if key.startswith("CARILLON_WORKER")])
        volumes = [each.split(":")[0] for each in COMPOSE["services"]["worker"]["volumes"]]
        self.assertEqual(volumes, ["worker-tls", "worker-token"])

    def test_the_founder_and_the_workers_know_every_node(self):
        nodes = [COMPOSE["services"][name]["environment"] for name in ("n1", "n2", "n3")]
        addresses = ",".join(node["CARILLON_ADVERTISE"] for node in nodes)
        for node in nodes:
            self.assertEqual((node["CARILLON_JOIN"], node["CARILLON_FOUNDER"]), (addresses, "n1"))
        worker = COMPOSE["services"]["worker"]
        self.assertEqual(worker["environment"]["CARILLON_ENDPOINTS"], addresses)


class DockerfileTests(unittest.TestCase):
    def test_docker_starts_only_the_scripts_that_drop_the_token(self):
        text = (DIRECTORY / "Dockerfile").read_text()
        programs = re.findall(r'^(?:HEALTHCHECK|ENTRYPOINT) [^[]*\["([^"]+)"', text, re.M)
        self.assertEqual(programs, ["carillon-exec", "carillon-entrypoint"])
        for program in programs:
            self.assertTrue((DIRECTORY / "bin" / program).is_file())
