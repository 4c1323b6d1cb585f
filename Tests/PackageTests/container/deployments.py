"""Reads the compose file and the manifests, and starts containers as they say."""

import base64
import http.client
import json
import os
import re
import shutil
import time
import unittest

import engine
import yaml
from engine import REPOSITORY, Container, Definition, until

COMPOSE = REPOSITORY / "cluster/container/compose.yaml"
KUBERNETES = REPOSITORY / "cluster/kubernetes"
EXAMPLE = "/usr/share/carillon/examples/datacenter"


def compose_file():
    return yaml.safe_load(COMPOSE.read_text())


def kustomization():
    return yaml.safe_load((KUBERNETES / "kustomization.yaml").read_text())


def manifests():
    texts = [(KUBERNETES / name).read_text() for name in kustomization()["resources"]]
    return [document for text in texts for document in yaml.safe_load_all(text)]


def manifest(kind):
    (found,) = [each for each in manifests() if each["kind"] == kind]
    return found


def pod_environment(container, name):
    """As the kubelet does it: $(NAME) is an earlier variable."""
    fields = {"metadata.name": name, "metadata.namespace": kustomization()["namespace"]}
    values = {}
    for variable in container["env"]:
        if "valueFrom" in variable:
            value = fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]
        else:
            value = re.sub(r"\$\((\w+)\)", lambda match: values[match[1]], variable["value"])
        values[variable["name"]] = value
    return values


class Deployment(unittest.TestCase):
    """A subclass says how the container of a name is defined, and when it is ready."""

    names = []

    def setUp(self):
        self.network = engine.Network()
        self.volumes, self.containers = {}, {}
        self.addCleanup(self._clean)

    def _clean(self):
        self.network.close()
        for path in self.volumes.values():
            shutil.rmtree(path)

    def run(self, result):
        before = len(result.failures) + len(result.errors)
        super().run(result)
        if len(result.failures) + len(result.errors) > before:
            print(self.network.logs(), flush=True)

    def start(self, *names):
        for name in names:
            self.containers[name] = Container(self.network, self.definition(name))

    def wait_ready(self, *names):
        for name in names:
            until(f"{name} is ready", lambda name=name: self.is_ready(name))

    def control(self, *arguments, at=None, check=True):
        """Runs clusterctl in a node's container, with nothing but that container's environment."""
        at = at or next(name for name in self.names if self.containers[name].is_running)
        return self.containers[at].exec("clusterctl", *arguments, check=check)

    def ask(self, *arguments, at=None):
        return json.loads(self.control(*arguments, "-o", "json", at=at).stdout)

    def wait_voters(self, count=3):
        self.control("member", "list", "--wait-voters", str(count), "--timeout", "60s")

    def foundings(self):
        return sum(each.log.count("founded a new cluster") for each in self.network.started)

    def wait_log(self, name, text):
        until(f"{name} logs '{text}'", lambda: text in self.containers[name].log)

    def run_example(self):
        self.control("module", "apply", EXAMPLE)
        done = self.control("execution", "run", "sync-inventory", "--wait", "--timeout", "60s")
        self.assertIn("412 machines", done.stdout + done.stderr)

    def run_handler(self, script):
        """Returns what a handler with this text prints."""
        handlers = [{"name": "look", "handler": "look.sh", "retries": 0}]
        module = {"name": "look", "version": "1.0.0"}
        module["capabilities"] = {"jobs": {"handlers": handlers}}
        write = 'mkdir "$0" && echo "$1" >"$0/module.json" && echo "$2" >"$0/look.sh"'
        folder = "/var/lib/carillon/look"
        self.containers[self.names[0]].exec("sh", "-c", write, folder, json.dumps(module), script)
        self.control("module", "apply", folder)
        done = self.control("execution", "run", "look", "--wait", "--timeout", "60s")
        return done.stdout + done.stderr

    def lose_volume(self, name):
        self.containers[name].kill()
        shutil.rmtree(self.volumes.pop(name))


class Compose(Deployment):
    names = ["n1", "n2", "n3"]

    def setUp(self):
        super().setUp()
        self.services = compose_file()["services"]
        self.make_certificates()

    def make_certificates(self):
        self.start("certificates")
        self.assertEqual(self.containers["certificates"].wait(), 0)

    def volume(self, name, path):
        """A new volume has the owner and the mode of that path in the image."""
        if name not in self.volumes:
            self.volumes[name] = engine.new_directory()
            if (there := engine.image.root / path[1:]).exists():
                shutil.copymode(there, self.volumes[name])
                os.chown(self.volumes[name], there.stat().st_uid, there.stat().st_gid)
        return self.volumes[name]

    def definition(self, name):
        service = self.services[name]
        self.assertEqual(service["cap_drop"], ["ALL"])
        mounts = {
            path: (self.volume(name + path, path), False) for path in service.get("tmpfs", [])
        }
        for volume, path, *mode in (entry.split(":") for entry in service["volumes"]):
            mounts[path] = (self.volume(volume, path), mode == ["ro"])
        return Definition(
            name=service.get("hostname", name),
            hosts=[name],
            entrypoint=service.get("entrypoint"),
            command=[word.replace("$$", "$") for word in service.get("command", [])],
            environment=service.get("environment", {}),
            user=service.get("user"),
            capabilities=service.get("cap_add", []),
            mounts=mounts,
            read_only=service["read_only"],
            has_network=service.get("network_mode") != "none",
        )

    def is_ready(self, name):
        kind, *command = engine.image.config["Healthcheck"]["Test"]
        self.assertEqual(kind, "CMD")
        return self.containers[name].exec(*command, check=False).returncode == 0

    def stop(self, name):
        grace = int(self.services[name]["stop_grace_period"].removesuffix("s"))
        self.assertEqual(self.containers[name].stop(grace), 0)

    def published(self, name, port):
        """Where a port of the host's loopback leads."""
        ports = dict(entry.split(":")[1:] for entry in self.services[name]["ports"])
        return self.containers[name].address, int(ports[str(port)])


class Kubernetes(Deployment):
    def setUp(self):
        super().setUp()
        self.nodes = manifest("StatefulSet")
        self.workers = manifest("Deployment")
        self.pod = self.nodes["spec"]["template"]["spec"]
        self.pki = self.volumes["pki"] = engine.new_directory()
        self.scale(self.nodes["spec"]["replicas"])

    def scale(self, replicas):
        """Runs the script for the Secret, with the image's clusterctl."""
        self.names = [f"{self.nodes['metadata']['name']}-{number}" for number in range(replicas)]
        mounts = {"/mnt": (KUBERNETES, True), "/pki": (self.pki, False)}
        command = ["sh", "-c", f"/mnt/certificates /pki {replicas} >/pki/secret.yaml"]
        tool = Definition("tool", entrypoint=command, user="0:0", mounts=mounts)
        self.assertEqual(Container(self.network, tool).wait(), 0)
        self.secret = yaml.safe_load((self.pki / "secret.yaml").read_text())
        for volume in self.pod["volumes"]:
            for name in self.containers.keys() & self.names:
                self.project(volume["secret"], self.volumes[f"{name}/{volume['name']}"])

    def project(self, source, directory):
        """As the kubelet does it: links into a folder that it replaces at once."""
        self.assertEqual(source["secretName"], self.secret["metadata"]["name"])
        data = self.secret["data"]
        folder = directory / f"..{time.monotonic_ns()}"
        folder.mkdir()
        items = source.get("items", [{"key": key, "path": key} for key in data])
        for item in items:
            (folder / item["path"]).write_bytes(base64.b64decode(data[item["key"]]))
            (folder / item["path"]).chmod(source.get("defaultMode", 0o644) | 0o440)
            if not (directory / item["path"]).is_symlink():
                (directory / item["path"]).symlink_to(f"..data/{item['path']}")
        (directory / "..new").symlink_to(folder.name)
        (directory / "..new").rename(directory / "..data")

    def volume(self, name, group):
        """A volume belongs to root, and fsGroup may write to it."""
        if name not in self.volumes:
            self.volumes[name] = engine.new_directory()
            os.chown(self.volumes[name], 0, group)
            self.volumes[name].chmod(0o2775)
        return self.volumes[name]

    def definition(self, name):
        is_node = name in self.names
        pod = (self.nodes if is_node else self.workers)["spec"]["template"]["spec"]
        (container,) = pod["containers"]
        security = pod["securityContext"]
        claims = self.nodes["spec"]["volumeClaimTemplates"] if is_node else []
        sources = {
            each["metadata"]["name"]: self.volume(name, security["fsGroup"]) for each in claims
        }
        for volume in pod["volumes"]:
            directory = self.volume(f"{name}/{volume['name']}", security["fsGroup"])
            sources[volume["name"]] = directory
            if "secret" in volume:
                self.project(volume["secret"], directory)
        domain = f"{kustomization()['namespace']}.svc"
        # The clients' Service is a name of every node here, not an address of its own.
        hosts = [f"{name}.{self.nodes['spec']['serviceName']}.{domain}", f"carillon.{domain}"]
        return Definition(
            name=name,
            hosts=hosts if is_node else [name],
            entrypoint=container.get("command"),
            command=container.get("args"),
            environment=pod_environment(container, name),
            user=f"{security['runAsUser']}:{security['runAsGroup']}",
            mounts={
                mount["mountPath"]: (sources[mount["name"]], mount.get("readOnly", False))
                for mount in container["volumeMounts"]
            },
            read_only=container["securityContext"]["readOnlyRootFilesystem"],
        )

    def probe(self, name, kind):
        (container,) = self.pod["containers"]
        request = container[kind]["httpGet"]
        ports = {port["name"]: port["containerPort"] for port in container["ports"]}
        connection = http.client.HTTPConnection(
            self.containers[name].address,
            ports[request["port"]],
            timeout=container[kind]["timeoutSeconds"],
        )
        try:
            connection.request("GET", request["path"])
            return 200 <= connection.getresponse().status < 400
        except OSError:
            return False
        finally:
            connection.close()

    def is_ready(self, name):
        return self.probe(name, "startupProbe") and self.probe(name, "readinessProbe")

    def delete(self, name):
        """Runs the hook and sends SIGTERM, both within the grace period."""
        end = time.monotonic() + self.pod["terminationGracePeriodSeconds"]
        hook = self.pod["containers"][0]["lifecycle"]["preStop"]["exec"]["command"]
        self.containers[name].exec(*hook)
        self.assertEqual(self.containers[name].stop(end - time.monotonic()), 0)
