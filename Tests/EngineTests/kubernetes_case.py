"""What the tests of docs/operate/kubernetes.md share."""

import re
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import engines
from helm_release import Installation

PAGE = engines.REPOSITORY / "docs/operate/kubernetes.md"


def block(containing):
    """Returns the page's only bash block with this text."""
    blocks = re.findall(r"```bash\n(.*?)```", PAGE.read_text(), re.DOTALL)
    (found,) = [each for each in blocks if containing in each]
    return found


def is_ready(pod):
    conditions = pod["status"].get("conditions", [])
    return any(each["type"] == "Ready" and each["status"] == "True" for each in conditions)


class Gate:
    """Keeps jobs running until the test lets them finish, and counts how often they start."""

    def __init__(self, case):
        self.starts = []
        self.is_open = False
        gate = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                if self.path != "/open":
                    gate.starts.append(self.path[1:])
                self.send_response(200 if gate.is_open or self.path != "/open" else 503)
                self.end_headers()

            def log_message(self, *arguments):
                pass

        server = ThreadingHTTPServer((engines.ADDRESS, 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        case.addCleanup(server.server_close)
        case.addCleanup(server.shutdown)
        self.url = f"http://{engines.ADDRESS}:{server.server_port}"

    def command(self, name):
        return f"curl -sf {self.url}/{name}; until curl -sf {self.url}/open; do sleep 1; done"


class KubernetesCase(unittest.TestCase):
    cluster: Installation

    def follow(self, commands, seconds=900):
        """Runs commands of the page in the cluster's namespace and directory."""
        directory = self.cluster.directory
        config = directory / "kubeconfig"
        if not config.exists():
            config.write_text(engines.output("kubectl", "config", "view", "--raw"))
            context = ["config", "set-context", "--current", "--namespace", self.cluster.namespace]
            engines.run("kubectl", *context, env={"KUBECONFIG": config})
        if not (directory / "cluster").exists():
            (directory / "cluster").symlink_to(engines.REPOSITORY / "cluster")
        alias = re.search(r"alias .*", block("alias clusterctl"))[0]
        script = "\n".join(["shopt -s expand_aliases", alias, block("change() "), commands])
        variables = {"KUBECONFIG": config, "HOME": directory}
        try:
            return engines.output(
                "bash", "-ec", script, env=variables, cwd=directory, timeout=seconds
            )
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.cluster.describe()}") from None

    def until(self, what, condition, seconds=180):
        try:
            return engines.until(what, condition, seconds)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.cluster.describe()}") from None

    def run_job(self, name, *options):
        """Runs a job, which `options` create, and returns its log."""
        if options:
            self.cluster.control("job", "create", name, *options)
        done = self.cluster.control("run", name, "--wait", "--timeout", "120s")
        return done.stdout + done.stderr

    def start_job(self, name, *options):
        self.cluster.control("job", "create", name, *options)
        return self.cluster.control("run", name, "--output", "name").stdout.strip()

    def assert_completes_in_one_attempt(self, execution):
        def ended():
            (record,) = self.cluster.records("execution", "get", execution)
            return record if record["state"] not in ("PENDING", "RUNNING", "BLOCKED") else None

        record = self.until("the execution ends", ended)
        self.assertEqual((record["state"], record.get("attempt", 1)), ("COMPLETED", 1), record)

    def create_job_with_secret(self):
        self.cluster.control("secret", "set", "word", input="sesame-1234")
        command = ["--command", 'test "$WORD" = sesame-1234']
        self.run_job("reads-secret", "--secret", "word=WORD", *command)

    def wait_for_voters(self, count):
        def complete():
            (status,) = self.cluster.records("status")
            return status["voters"] == status["votersUp"] == len(status["members"]) == count

        self.until(f"{count} voters are up", complete)

    def cluster_id(self):
        return self.cluster.records("status")[0]["cluster"]

    def pod_names(self, component):
        return {pod["metadata"]["name"] for pod in self.cluster.pods(component)}

    def restart_admin(self):
        """Makes the admin pod check everything now, instead of within a minute."""
        self.cluster.kubectl("delete", "pod", "--selector", "app.kubernetes.io/component=admin")

    def wait_for_admin_log(self, text):
        def logged():
            return text in self.cluster.kubectl("logs", "deploy/carillon-admin").stdout

        self.until(f"the admin pod logs '{text}'", logged)
