"""Installs the Helm chart in the box's Kubernetes, and talks to the installed cluster."""

import base64
import json
import subprocess
from pathlib import Path
from typing import Any

import engines

CHART = engines.REPOSITORY / "cluster/helm/carillon"

# The box's Kubernetes has one small machine.
_SMALL = {"resources": {"requests": {"cpu": "10m", "memory": "64Mi"}}}
_REPOSITORY, _TAG = engines.IMAGE.rsplit(":", 1)
DEFAULTS = {
    "image": {"repository": _REPOSITORY, "tag": _TAG},
    "nodes": {"replicas": 1, **_SMALL},
    "workers": {"replicas": 1, **_SMALL},
    "pods": {"replicas": 1, **_SMALL},
}

Done = subprocess.CompletedProcess[str]


def merged(base: dict[str, Any], changes: dict[str, Any]) -> dict[str, Any]:
    result = dict(base)
    for key, value in changes.items():
        is_nested = isinstance(value, dict) and isinstance(base.get(key), dict)
        result[key] = merged(base[key], value) if is_nested else value
    return result


class Installation:
    """Carillon in a namespace of its own, which enforces the standard `restricted`."""

    def __init__(self, namespace: str) -> None:
        self.namespace = namespace
        self.jobs_namespace = f"{namespace}-jobs"
        self.host = f"carillon.{namespace}.svc"
        self.directory = engines.new_directory()
        self.authority = self.directory / "authority.pem"
        self.token_file = self.directory / "token"

    def create_namespace(self) -> None:
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        self.apply({"kind": "Namespace", "metadata": {"name": self.namespace, "labels": labels}})

    def kubectl(self, *arguments: object, **options: Any) -> Done:
        return engines.run("kubectl", "--namespace", self.namespace, *arguments, **options)

    def apply(self, manifest: dict[str, Any]) -> None:
        self.kubectl("apply", "--filename", "-", input=json.dumps({"apiVersion": "v1", **manifest}))

    def get(self, *arguments: str) -> dict[str, Any]:
        return json.loads(self.kubectl("get", *arguments, "--output", "json").stdout)

    def pods(self, component: str) -> list[dict[str, Any]]:
        """Returns the pods of node, worker, pod-worker or admin, including terminating ones."""
        return self.get("pods", "--selector", f"app.kubernetes.io/component={component}")["items"]

    def secret(self, name: str) -> dict[str, str]:
        data = self.get("secret", name)["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def set_secret(self, name: str, data: dict[str, str]) -> None:
        self.apply({"kind": "Secret", "metadata": {"name": name}, "stringData": data})

    def connect(self) -> None:
        """Lets `control` reach the cluster, as its admin if there is a token."""
        engines.add_host(self.get("service", "carillon")["spec"]["clusterIP"], self.host)
        names = self.kubectl("get", "secrets", "--output", "name").stdout.split()
        if "secret/carillon-tls" in names:
            self.authority.write_text(self.secret("carillon-tls")["authority.pem"])
        if "secret/carillon-admin-token" in names:
            self.token_file.write_text(self.secret("carillon-admin-token")["token"])

    def control(self, *arguments: object, anonymous: bool = False, **options: Any) -> Done:
        """Runs clusterctl in the box."""
        variables = {
            "CARILLON_ENDPOINTS": f"{self.host}:7600",
            "CARILLON_TLS_AUTHORITY": str(self.authority),
        }
        has_token = self.token_file.exists() and not anonymous
        token = ["--token-file", self.token_file] if has_token else []
        return engines.run("clusterctl", *token, *arguments, env=variables, **options)

    def records(self, *arguments: object) -> list[dict[str, Any]]:
        lines = self.control(*arguments, "--output", "json").stdout.splitlines()
        return [json.loads(line) for line in lines]

    def describe(self) -> str:
        """Returns what helps to explain a failure."""
        parts = [self.kubectl("get", "pods,pvc").stdout]
        parts += self.kubectl("events", "--types", "Warning").stdout.splitlines()[-15:]
        selector = ["--selector", "app.kubernetes.io/name=carillon"]
        logs = self.kubectl("logs", *selector, "--prefix", "--tail", "15", check=False)
        return "\n".join([*parts, logs.stdout, logs.stderr])

    def delete(self) -> None:
        """Deletes both namespaces, without waiting for jobs to finish or nodes to hand over."""
        for namespace in (self.namespace, self.jobs_namespace):
            delete = ["kubectl", "--namespace", namespace, "delete", "--wait=false"]
            engines.run(*delete, "statefulsets,deployments,jobs", "--all")
            engines.run(*delete, "pods", "--all", "--grace-period=1")
        both = [self.namespace, self.jobs_namespace]
        engines.run("kubectl", "delete", "namespace", *both, "--ignore-not-found")


class Release(Installation):
    """A release named carillon. By default, it has one node and one worker of each kind."""

    def __init__(
        self, namespace: str, values: dict[str, Any] | None = None, chart: Path = CHART
    ) -> None:
        super().__init__(namespace)
        self.values = merged(DEFAULTS, values or {})
        self.chart = chart

    def helm(self, *arguments: object, **options: Any) -> Done:
        return engines.run("helm", "--namespace", self.namespace, *arguments, **options)

    def install(self, wait: bool = True) -> None:
        engines.add_volumes(self.values["nodes"]["replicas"] + 1)
        self.create_namespace()
        self._deploy("install", self.values, wait, seconds=400, check=True)

    def upgrade(
        self, changes: dict[str, Any], wait: bool = True, seconds: int = 500, check: bool = True
    ) -> Done:
        """Later upgrades keep the changes, unless this one fails."""
        values = merged(self.values, changes)
        done = self._deploy("upgrade", values, wait, seconds, check)
        if done.returncode == 0:
            self.values = values
        return done

    def _deploy(
        self, verb: str, values: dict[str, Any], wait: bool, seconds: int, check: bool
    ) -> Done:
        options = ["--values", "-", "--timeout", f"{seconds}s", *(["--wait"] if wait else [])]
        done = self.helm(
            verb, "carillon", self.chart, *options, input=json.dumps(values), check=False
        )
        if done.returncode != 0 and check:
            raise AssertionError(f"helm {verb} failed: {done.stderr}\n{self.describe()}")
        if done.returncode == 0 and wait:
            self.connect()
        return done
