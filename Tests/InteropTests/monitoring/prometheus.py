"""A real Prometheus with the shipped rules."""

import atexit
import json
import subprocess
import urllib.error
import urllib.parse
import urllib.request

from nodes import eventually, free_port
from shipped import shortened_rules

DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def get(address, path):
    with DIRECT.open(f"http://{address}{path}", timeout=30) as answer:
        return answer.read().decode()


def promtool(*arguments, text=None):
    done = subprocess.run(["promtool", *arguments], input=text, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


class Prometheus:
    def __init__(self, directory, clusters):
        directory.mkdir()
        self.address = f"127.0.0.1:{free_port()}"
        jobs = [
            {
                "job_name": cluster.job,
                "static_configs": [{"targets": [node.instance for node in cluster.nodes]}],
            }
            for cluster in clusters
        ]
        settings = {
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "rule_files": ["alarms.yml"],
            "scrape_configs": jobs,
        }
        (directory / "prometheus.yml").write_text(json.dumps(settings))
        (directory / "alarms.yml").write_text(shortened_rules())
        self.log = directory / "log"
        with open(self.log, "w") as log:
            command = ["prometheus", "--config.file", "prometheus.yml"]
            command += ["--storage.tsdb.path", "data", "--web.listen-address", self.address]
            self.process = subprocess.Popen(command, cwd=directory, stdout=log, stderr=log)
        # The cleanup of a class does not run if its setup is interrupted.
        atexit.register(self.stop)

    def wait_for(self, targets):
        def is_ready():
            assert self.process.poll() is None, self.log.read_text()
            return "Server is ready" in self.log.read_text()

        eventually("Prometheus is ready", is_ready)
        eventually("all nodes are scraped", lambda: len(self.query("up == 1")) == targets, 60)

    def stop(self):
        self.process.kill()
        self.process.wait()

    def ask(self, path, **parameters):
        path = f"/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            return json.loads(get(self.address, path))["data"]
        except urllib.error.HTTPError as error:
            raise AssertionError(f"{parameters}: {error.read().decode()}") from None

    def query(self, expression):
        return self.ask("query", query=expression)["result"]

    def alerts(self, job):
        """Returns the job's pending and firing alerts."""
        return [alert for alert in self.ask("alerts")["alerts"] if alert["labels"]["job"] == job]

    def ever_fired(self, job):
        """The labels of each alarm that has fired."""
        series = self.query(f'count_over_time(ALERTS{{job="{job}", alertstate="firing"}}[1h])')
        return [one["metric"] for one in series]
