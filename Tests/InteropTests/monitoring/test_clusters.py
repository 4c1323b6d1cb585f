"""Each rule fires on a real fault and resolves when it is fixed, and no other rule fires."""

import math
import re
import shutil
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from prometheus import Prometheus, get, promtool
from shipped import DASHBOARD, PANELS, RULES
from stories import FAULTY, Healthy


class ClusterTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = Path(tempfile.mkdtemp()).resolve()
        cls.addClassCleanup(shutil.rmtree, directory)
        cls.clusters = [kind(directory) for kind in [Healthy, *FAULTY]]
        cls.healthy = cls.clusters[0]
        threads = ThreadPoolExecutor(len(cls.clusters))
        cls.addClassCleanup(threads.shutdown)
        for cluster in cls.clusters:
            cls.addClassCleanup(cluster.stop)
        list(threads.map(lambda cluster: cluster.start(), cls.clusters))

        cls.prometheus = Prometheus(directory / "prometheus", cls.clusters)
        cls.addClassCleanup(cls.prometheus.stop)
        cls.prometheus.wait_for(sum(cluster.size for cluster in cls.clusters))
        cls.start = time.time()
        cls.stories = {}
        for cluster in cls.clusters:
            cluster.prometheus = cls.prometheus
            if not cluster.obstacle:
                cls.stories[cluster] = threads.submit(cluster.story)
        wait(cls.stories.values())

    def check_alarm(self, alarm):
        (cluster,) = [cluster for cluster in self.clusters if alarm in cluster.alarms]
        if cluster.obstacle:
            self.skipTest(cluster.obstacle)
        self.stories[cluster].result()
        self.assertIn(alarm, [labels["alertname"] for labels in cluster.fired])
        self.assertIn(alarm, cluster.ended)

    def test_a_healthy_cluster_fires_nothing(self):
        self.stories[self.healthy].result()
        job = self.healthy.job
        waiting = self.prometheus.query(f'carillon_queue_waiting_executions{{job="{job}"}}')
        reasons = {series["metric"]["reason"] for series in waiting}
        self.assertLessEqual({"queue_paused", "job_disabled", "not_before"}, reasons)
        self.assertEqual(self.prometheus.ever_fired(job), [])

    def test_a_fault_fires_no_other_alarm_and_blames_no_other_node(self):
        for cluster in self.clusters:
            for labels in self.prometheus.ever_fired(cluster.job):
                is_expected = any(one.items() <= labels.items() for one in cluster.fired)
                self.assertTrue(is_expected, labels)

    def test_no_rule_failed_to_evaluate(self):
        own = get(self.prometheus.address, "/metrics")
        failures = re.findall(r"^prometheus_rule_evaluation_failures_total\S* (\S+)", own, re.M)
        self.assertEqual(set(failures), {"0"}, self.prometheus.log.read_text())

    def test_promtool_accepts_the_metrics_of_leader_and_followers(self):
        for node in self.healthy.nodes:
            promtool("check", "metrics", text=get(node.instance, "/metrics"))

    def test_each_variable_of_the_dashboard_has_values(self):
        expected = {
            "cluster": {cluster.job for cluster in self.clusters},
            "node": {node.instance for node in self.healthy.nodes},
        }
        found = {}
        for variable in DASHBOARD["templating"]["list"]:
            if variable["type"] == "query":
                query = variable["query"]["query"].replace("$cluster", self.healthy.job)
                selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", query).groups()
                values = self.prometheus.ask(f"label/{label}/values", **{"match[]": selector})
                found[variable["name"]] = set(values)
        self.assertEqual(found, expected)

    def test_each_query_of_the_dashboard_has_numbers_and_a_legend(self):
        for panel in PANELS:
            for target in panel["targets"]:
                with self.subTest(panel=panel["title"], query=target["expr"]):
                    # Only the faulty clusters have data for the panels on alarms and failures.
                    found = (self.plotted(target["expr"], cluster) for cluster in self.clusters)
                    series = next(filter(None, found), [])
                    self.assertTrue(series, "no data")
                    labels = re.findall(r"{{(\w+)}}", target["legendFormat"])
                    legends = [tuple(one[label] for label in labels) for one in series]
                    self.assertEqual(len(legends), len(set(legends)), "lines share a legend")

    def plotted(self, query, cluster):
        """The labels of the lines that Grafana would draw for all of the cluster's nodes."""
        variables = {"$cluster": cluster.job, "$node": ".*", "$__rate_interval": "10s"}
        for name, value in variables.items():
            query = query.replace(name, value)
        span = {"start": self.start, "end": time.time(), "step": 1}
        return [
            series["metric"]
            for series in self.prometheus.ask("query_range", query=query, **span)["result"]
            if any(math.isfinite(float(value)) for _, value in series["values"])
        ]


for name in RULES:
    setattr(ClusterTests, f"test_{name}", lambda self, name=name: self.check_alarm(name))
