"""Renders the chart, and finds things in the result."""

import functools
import json
import os
import subprocess
from pathlib import Path

import yaml

REPOSITORY = Path(__file__).resolve().parents[2]
CHART = REPOSITORY / "cluster/helm/carillon"
PLAIN = REPOSITORY / "cluster/kubernetes"


class Refused(Exception):
    pass


class StrictLoader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
    """Refuses a repeated key, which a template can produce and most parsers accept."""

    def construct_mapping(self, node, deep=False):
        keys = [key.value for key, _ in node.value]
        assert len(keys) == len(set(keys)), f"a key is repeated in {keys}"
        return super().construct_mapping(node, deep)


def parse(text):
    return [each for each in yaml.load_all(text, StrictLoader) if each]


@functools.cache
def helm(*arguments, values="{}"):
    command = [os.environ["HELM"], *arguments, "--values", "-"]
    done = subprocess.run(command, input=values, capture_output=True, text=True)
    if done.returncode != 0:
        raise Refused(done.stdout + done.stderr)
    return done.stdout


def render(values=None, release="carillon", namespace="ops"):
    values = json.dumps({"image": {"repository": "example.org/carillon"}, **(values or {})})
    return parse(helm("template", release, CHART, "--namespace", namespace, values=values))


def find(objects, kind, name=None):
    (found,) = [o for o in objects if o["kind"] == kind and name in (None, o["metadata"]["name"])]
    return found


def pods(objects):
    """Maps each component to its pod template."""
    specs = [each.get("spec", {}) for each in objects]
    templates = [spec["template"] for spec in specs if "template" in spec]
    return {each["metadata"]["labels"]["app.kubernetes.io/component"]: each for each in templates}


def container(objects, component):
    (only,) = pods(objects)[component]["spec"]["containers"]
    return only


def variables(objects, component):
    entries = container(objects, component)["env"]
    return {each["name"]: each.get("value", each.get("valueFrom")) for each in entries}


def volume(objects, component, name):
    """Returns None if the component's pods have no such volume."""
    return {each["name"]: each for each in pods(objects)[component]["spec"]["volumes"]}.get(name)
