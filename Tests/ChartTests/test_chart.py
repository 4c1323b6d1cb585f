"""What the chart renders for its values, and which values it refuses."""

import json
import re
import unittest

import kubernetes_validate
import yaml
from rendering import (
    CHART,
    REPOSITORY,
    Refused,
    container,
    find,
    helm,
    parse,
    pods,
    render,
    variables,
    volume,
)

# The oldest and the newest release whose schemas kubernetes-validate has.
RELEASES = ["1.25", "1.37"]
HOSTILE = "a\"b'c\\d #e: {{ .Release.Name }} $(CARILLON_TOKEN) `f`\n---\nkind: Secret\n"
SCHEDULING = {
    "nodeSelector": {"disk": "ssd"},
    "tolerations": [{"key": "dedicated", "operator": "Exists"}],
    "priorityClassName": "high",
    "affinity": {"podAffinity": {}},
    "topologySpreadConstraints": [
        {"topologyKey": "rack", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    ],
}


def everything(text):
    """Returns values that use every option, with this text wherever the schema allows any."""
    common = {
        **SCHEDULING,
        "resources": {"limits": {"memory": "3Gi"}},
        "podLabels": {"team": text},
        "podAnnotations": {"note": text},
        "extraEnv": [{"name": "EXTRA", "value": text}],
        "extraVolumes": [{"name": "extra", "configMap": {"name": "extra"}}],
        "extraVolumeMounts": [{"name": "extra", "mountPath": text}],
    }
    worker = {**common, "labels": {"note": text}, "queues": [text], "extraArgs": [text]}
    template = {"spec": {"containers": [{"name": "job", "workingDir": text}]}}
    return {
        "image": {"repository": "r", "digest": "sha256:" + "0" * 64, "pullPolicy": "Always"},
        "imagePullSecrets": [{"name": "registry"}],
        "nodes": {
            **common,
            "replicas": 5,
            "config": {"note": text},
            "consoleHosts": ["old.example.org"],
            "storage": {"className": "fast", "size": "50Gi"},
            "serviceAccountName": "bucket",
        },
        "workers": {**worker, "drainSeconds": 3600, "tokenSecret": "own"},
        "pods": {**worker, "templates": {"big": template}},
        "admin": common,
        "tls": {"source": "certManager", "extraHosts": ["api.example.org"]},
        "service": {"type": "LoadBalancer", "annotations": {"note": text}},
        "ingress": {
            "enabled": True,
            "className": "nginx",
            "annotations": {"note": text},
            "hosts": ["ops.example.org"],
            "path": "/jobs",
            "tls": [{"secretName": "web", "hosts": [text]}],
        },
        "metrics": {
            "tokenSecret": "metrics",
            "serviceMonitor": {"enabled": True, "labels": {"note": text}},
        },
        "networkPolicy": {"clients": [{"namespaceSelector": {"matchLabels": {"note": text}}}]},
    }


VARIANTS = {
    "defaults": {},
    "everything": everything("plain"),
    "restore": {**everything("plain"), "restore": {"enabled": True}},
    "recover": {"recover": {"enabled": True, "node": 2}},
    "smallest": {
        "nodes": {"replicas": 1, "antiAffinity": "none"},
        "tls": {"source": "secret", "secretName": "1234"},
        "secretKey": {"secretName": "true"},
        "access": {"enabled": False},
        "pods": {"createNamespace": False, "namespace": "42"},
        "networkPolicy": {"enabled": False},
        "podDisruptionBudget": {"enabled": False},
    },
}


class EveryVariantTests(unittest.TestCase):
    def each_pod(self):
        for variant, values in VARIANTS.items():
            for component, pod in pods(render(values)).items():
                yield (variant, component), pod["spec"]

    def test_helm_finds_nothing_to_complain_about(self):
        helm("lint", "--strict", CHART, values=json.dumps({"image": {"repository": "r"}}))

    def test_the_objects_match_the_schemas_of_kubernetes(self):
        objects = {json.dumps(each): each for v in VARIANTS.values() for each in render(v)}
        for index, each in enumerate(objects.values()):
            if not each["apiVersion"].startswith(("cert-manager.io", "monitoring.coreos.com")):
                with self.subTest(kind=each["kind"], name=each["metadata"]["name"]):
                    kubernetes_validate.validate(each, RELEASES[index % 2], strict=True)

    def test_the_schemas_find_a_misspelled_field(self):
        nodes = find(render(), "StatefulSet")
        nodes["spec"]["template"]["spec"]["containers"][0]["readynessProbe"] = {}
        with self.assertRaises(kubernetes_validate.ValidationError):
            kubernetes_validate.validate(nodes, RELEASES[-1], strict=True)

    def test_every_pod_meets_the_restricted_standard(self):
        allowed = {"name", "secret", "emptyDir", "configMap", "projected", "persistentVolumeClaim"}
        for where, spec in self.each_pod():
            self.assertIs(spec["securityContext"]["runAsNonRoot"], True, where)
            self.assertEqual(spec["securityContext"]["seccompProfile"]["type"], "RuntimeDefault")
            self.assertLessEqual({key for volume in spec["volumes"] for key in volume}, allowed)
            for each in spec["containers"]:
                self.assertIs(each["securityContext"]["allowPrivilegeEscalation"], False, where)
                self.assertEqual(each["securityContext"]["capabilities"], {"drop": ["ALL"]})

    def test_the_nodes_are_insecure_only_on_request(self):
        for variant, values in VARIANTS.items():
            expected = "true" if variant == "smallest" else None
            self.assertEqual(variables(render(values), "node").get("CARILLON_INSECURE"), expected)

    def test_a_tag_may_be_a_number(self):
        for tag in 0, 2, 20270105, "1.10":
            values = {"image": {"repository": "example.org/carillon", "tag": tag}}
            self.assertEqual(
                container(render(values), "node")["image"], f"example.org/carillon:{tag}"
            )

    def test_every_mount_has_its_volume(self):
        for where, spec in self.each_pod():
            mounts = {mount["name"] for mount in spec["containers"][0]["volumeMounts"]}
            claims = {"data"} if where[1] == "node" else set()
            self.assertEqual(mounts, {volume["name"] for volume in spec["volumes"]} | claims, where)

    def test_only_the_pods_that_call_kubernetes_have_a_token_for_it(self):
        for where, spec in self.each_pod():
            expected = where[1] in ("pod-worker", "admin", "restore", "recover")
            self.assertIs(spec["automountServiceAccountToken"], expected, where)

    def test_a_worker_shows_its_jobs_no_token_and_no_key(self):
        for where, spec in self.each_pod():
            if where[1].endswith("worker"):
                (worker,) = spec["containers"]
                self.assertFalse({"command", "lifecycle"} & worker.keys(), where)
                for probe in ("startupProbe", "livenessProbe", "readinessProbe"):
                    self.assertIn("httpGet", worker[probe])
                secrets = [volume["secret"] for volume in spec["volumes"] if "secret" in volume]
                paths = [item["path"] for secret in secrets for item in secret["items"]]
                self.assertEqual(paths, ["authority.pem"])

    def test_helm_owns_no_secret_and_renders_the_same_twice(self):
        for values in VARIANTS.values():
            self.assertNotIn("Secret", {each["kind"] for each in render(values)})
        self.assertEqual(render(), render({"nameOverride": ""}))

    def test_two_releases_share_no_object_and_no_pod(self):
        values = VARIANTS["restore"]
        first, second = render(values), render(values, release="x" * 53)

        def names(objects):
            return {
                (o["kind"], o["metadata"].get("namespace"), o["metadata"]["name"]) for o in objects
            }

        self.assertFalse(names(first) & names(second))
        self.assertLessEqual(len(find(second, "Namespace")["metadata"]["name"]), 63)
        selector = find(first, "Service", "carillon")["spec"]["selector"]
        self.assertFalse(selector.items() <= pods(second)["node"]["metadata"]["labels"].items())

    def test_a_namespace_that_looks_like_a_number_stays_text(self):
        for each in render(VARIANTS["restore"], namespace="2027"):
            for part in [each["metadata"], *each.get("subjects", [])]:
                self.assertIsInstance(part.get("namespace", ""), str)


class OptionTests(unittest.TestCase):
    def test_the_version_is_that_of_the_programs(self):
        (source,) = REPOSITORY.glob("Sources/1-Values/*/Release.swift")
        version = re.search(r'let version = "(.*)"', source.read_text())[1]
        chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
        self.assertEqual((chart["version"], chart["appVersion"]), (version, version))
        self.assertEqual(container(render(), "node")["image"], f"example.org/carillon:{version}")

    def test_the_common_options_reach_their_pods(self):
        objects = render(VARIANTS["everything"])
        for component in ("node", "worker", "pod-worker", "admin"):
            spec, main = pods(objects)[component]["spec"], container(objects, component)
            self.assertEqual({key: spec[key] for key in SCHEDULING}, SCHEDULING)
            self.assertEqual(spec["imagePullSecrets"], [{"name": "registry"}])
            self.assertEqual(main["image"], "r@sha256:" + "0" * 64)
            self.assertEqual(main["imagePullPolicy"], "Always")
            self.assertEqual(main["resources"]["limits"]["memory"], "3Gi")
            self.assertEqual(variables(objects, component)["EXTRA"], "plain")

    def test_the_grace_period_follows_the_drain(self):
        objects = render(VARIANTS["everything"])
        for component, drain in (("worker", 3600), ("pod-worker", 86400)):
            self.assertIn(f"--drain={drain}", container(objects, component)["args"])
            grace = pods(objects)[component]["spec"]["terminationGracePeriodSeconds"]
            self.assertEqual(grace, drain + 15)

    def test_one_value_scales_the_nodes_and_their_certificates(self):
        objects = render(VARIANTS["everything"])
        names = [f"carillon-{number}" for number in range(5)]
        join = variables(objects, "node")["CARILLON_JOIN"].split(",")
        self.assertEqual(join, [f"{name}.$(DOMAIN):7600" for name in names])
        sources = pods(objects)["node"]["spec"]["volumes"][0]["projected"]["sources"]
        for name, source in zip(names, sources, strict=True):
            spec = find(objects, "Certificate", name)["spec"]
            self.assertEqual(spec["secretName"], source["secret"]["name"])
            self.assertEqual(spec["uris"], [f"urn:carillon:node:{name}"])
            hosts = {f"{name}.carillon-nodes.ops.svc", "carillon.ops.svc", "api.example.org"}
            self.assertLessEqual(hosts, set(spec["dnsNames"]))
            find(objects, "Issuer", spec["issuerRef"]["name"])

    def test_an_issuer_of_the_user_replaces_those_of_the_chart(self):
        issuer = {"kind": "ClusterIssuer", "name": "vault"}
        objects = render({"tls": {"source": "certManager", "certManager": {"issuerRef": issuer}}})
        issued = [o["spec"].get("issuerRef") for o in objects if "cert-manager" in o["apiVersion"]]
        self.assertEqual(issued, [issuer] * 3)

    def test_the_nodes_accept_the_hosts_and_the_path_of_the_ingress(self):
        found = variables(render(VARIANTS["everything"]), "node")
        self.assertEqual(found["CARILLON_CONSOLE_HOSTS"], "old.example.org,ops.example.org")
        self.assertEqual(found["CARILLON_CONSOLE_PATH"], "/jobs")

    def test_the_monitor_scrapes_each_node_once_in_a_job_that_the_alarms_know(self):
        objects = render(VARIANTS["everything"])
        monitor = find(objects, "ServiceMonitor")["spec"]
        (endpoint,) = monitor["endpoints"]
        scraped = [
            each["metadata"]["name"]
            for each in objects
            if each["kind"] == "Service"
            and monitor["selector"]["matchLabels"].items() <= each["metadata"]["labels"].items()
            and endpoint["port"] in [port["name"] for port in each["spec"]["ports"]]
        ]
        self.assertEqual(scraped, ["carillon-nodes"])
        credentials = endpoint["authorization"]["credentials"]
        self.assertEqual(credentials, {"name": "metrics", "key": "token"})
        alarms = (REPOSITORY / "cluster/monitoring/alarms.yml").read_text()
        pattern = re.search(r'job=~"(.*?)"', alarms)[1]
        self.assertTrue(re.fullmatch(pattern, endpoint["relabelings"][0]["replacement"]))

    def test_the_nodes_and_the_monitor_get_the_same_token_for_metrics(self):
        for access, own, expected, is_generated in [
            (True, "", "carillon-metrics-token", True),
            (True, "mine", "mine", False),
            (False, "mine", "mine", False),
            (False, "", None, False),
        ]:
            metrics = {"tokenSecret": own, "serviceMonitor": {"enabled": True}}
            objects = render({"access": {"enabled": access}, "metrics": metrics})
            (endpoint,) = find(objects, "ServiceMonitor")["spec"]["endpoints"]
            mounted = volume(objects, "node", "metrics-token")
            sent = endpoint.get("authorization")
            with self.subTest(access=access, own=own):
                self.assertEqual(mounted and mounted["secret"]["secretName"], expected)
                self.assertEqual(sent and sent["credentials"]["name"], expected)
                generates = "GENERATE_METRICS_TOKEN" in variables(objects, "admin")
                self.assertEqual(generates, is_generated)

    def test_the_key_of_an_earlier_release_is_optional_and_a_named_key_is_required(self):
        for source, named, directory, secret in [
            ("generated", "", "keys", "carillon-key"),
            ("certManager", "", "keys", "carillon-key"),
            ("secret", "", "tls", None),
            ("secret", "mine", "keys", "mine"),
        ]:
            objects = render({"tls": {"source": source}, "secretKey": {"secretName": named}})
            found, mounted = variables(objects, "node"), volume(objects, "node", "key")
            with self.subTest(source=source, named=named):
                path = f"/etc/carillon/{directory}/secret.key"
                self.assertEqual(found["CARILLON_KEY_FILE"], path)
                self.assertEqual("CARILLON_KEY_FILE_OPTIONAL" in found, not named)
                self.assertEqual(mounted and mounted["secret"]["secretName"], secret)
                if mounted:
                    self.assertIs(mounted["secret"]["optional"], not named)

    def test_the_previous_releases_default_backup_values_are_accepted(self):
        backup = {"enabled": False, "schedule": "15 3 * * *", "keep": 14, "existingClaim": ""}
        self.assertEqual(render({"backup": backup}), render())

    def test_the_admin_pod_can_enter_only_the_nodes(self):
        rules = find(render(), "Role", "carillon-admin")["rules"]
        (rule,) = [each for each in rules if "pods/exec" in each["resources"]]
        self.assertEqual(rule["resourceNames"], [f"carillon-{number}" for number in range(7)])

    def test_the_admin_pod_leaves_a_token_of_the_user_alone(self):
        objects = render(VARIANTS["everything"])
        reference = variables(objects, "worker")["CARILLON_TOKEN"]["secretKeyRef"]
        self.assertEqual(reference, {"name": "own", "key": "token"})
        self.assertEqual(variables(objects, "admin")["TOKEN_HOLDERS"], "pod-worker")

    def test_a_recovery_stops_the_nodes(self):
        for task, claim in (("restore", "data-carillon-0"), ("recover", "data-carillon-2")):
            objects = render(VARIANTS[task])
            self.assertEqual(find(objects, "StatefulSet")["spec"]["replicas"], 0)
            data = volume(objects, task, "data")
            self.assertEqual(data["persistentVolumeClaim"]["claimName"], claim)

    def test_the_examples_of_the_manual_are_accepted(self):
        page = (REPOSITORY / "docs/operate/kubernetes.md").read_text()
        examples = re.findall(r"```yaml\n(.*?)```", page, re.DOTALL)
        self.assertTrue(examples)
        for example in examples:
            render(yaml.safe_load(example))


class BadInputTests(unittest.TestCase):
    def test_text_stays_text(self):
        def unpacked(value):
            """Parses the files in ConfigMaps that contain values."""
            if isinstance(value, dict):
                return {
                    key: parse(each) if key in ("big.yaml", "clusterd.json") else unpacked(each)
                    for key, each in value.items()
                    if not key.startswith("checksum/")
                }
            return [unpacked(each) for each in value] if isinstance(value, list) else value

        hostile = render(everything(HOSTILE))
        escaped = HOSTILE.replace("$", "$$")
        self.assertIn(f"--label=note={escaped}", container(hostile, "worker")["args"])
        text = json.dumps(unpacked(hostile))
        for spelling in (escaped, HOSTILE):
            text = text.replace(json.dumps(spelling)[1:-1], "plain")
        self.assertEqual(json.loads(text), unpacked(render(VARIANTS["everything"])))

    def test_no_section_of_the_values_accepts_an_unknown_key(self):
        def sections(schema):
            for name, each in schema.get("properties", {}).items():
                if "properties" in each:
                    yield name, each
                    yield from sections(each)

        for name, each in sections(json.loads((CHART / "values.schema.json").read_text())):
            self.assertIs(each["additionalProperties"], False, name)

    def test_invalid_values_are_refused_with_their_name(self):
        for values, expected in [
            ({"replicas": 3}, "replicas"),
            ({"workers": {"drain": 5}}, "drain"),
            ({"workers": {"drainSeconds": "10m"}}, "drainSeconds"),
            ({"workers": {"labels": {"only-via": "kubernetes"}}}, "only-via"),
            ({"workers": {"podLabels": {"app.kubernetes.io/component": "node"}}}, "podLabels"),
            ({"nodes": {"replicas": 2}}, "replicas"),
            ({"access": {"enabled": None}}, "enabled"),
            ({"image": {"repository": ""}}, "image.repository is not set"),
            ({"backup": {"enabled": True}}, "clusterctl backup setup"),
            ({"fullnameOverride": "1st"}, "not a valid name for a Service"),
            ({"clusterDomain": HOSTILE}, "clusterDomain"),
            ({"pods": {"namespace": "ops"}}, "pods.namespace cannot be 'ops'"),
            ({"pods": {"namespace": "kube-system"}}, "pods.namespace cannot be"),
            (
                {"pods": {"templates": {"a": {"spec": {"containers": [{"name": "b"}]}}}}},
                "containers",
            ),
            ({"admin": {"enabled": False}}, "needs the admin pod"),
            ({"tls": {"secretName": "mine"}}, "no effect without tls.source=secret"),
            ({"ingress": {"enabled": True}}, "ingress.hosts is empty"),
            ({"ingress": {"hosts": ["a,b"]}}, "hosts"),
            ({"service": {"type": "NodePort"}, "access": {"enabled": False}}, "access.enabled"),
            ({"restore": {"enabled": True}, "recover": {"enabled": True}}, "exclude each other"),
            ({"recover": {"enabled": True, "node": 3}}, "recover.node 3 does not exist"),
        ]:
            with self.subTest(values), self.assertRaisesRegex(Refused, re.escape(expected)):
                render(values)
