"""The rules, the dashboard and the page agree. Needs no node."""

import itertools
import re
import unittest
from pathlib import Path

import yaml
from nodes import ROOT
from prometheus import promtool
from shipped import DASHBOARD, FOLDER, PAGE, PANELS, RULES, SECTIONS, commands
from stories import FAULTY

SCRAPE = ROOT / "cluster/kubernetes/prometheus.yml"


class FileTests(unittest.TestCase):
    def test_promtool_accepts_the_configuration_and_the_rules(self):
        promtool("check", "config", FOLDER / "prometheus.yml")
        promtool("check", "config", SCRAPE)
        promtool("check", "rules", "--lint-fatal", FOLDER / "alarms.yml")

    def test_the_rules_with_their_real_durations(self):
        promtool("test", "rules", Path(__file__).with_name("durations.yml"))

    def test_rules_and_dashboard_find_the_job_of_the_scrape_for_kubernetes(self):
        (job,) = yaml.safe_load(SCRAPE.read_text())["scrape_configs"]
        queries = [rule["expr"] for rule in RULES.values()]
        queries += [variable.get("definition", "") for variable in DASHBOARD["templating"]["list"]]
        patterns = re.findall(r'job=~"(.*?)"', " ".join(queries))
        self.assertGreaterEqual(len(patterns), 3)
        for pattern in patterns:
            self.assertTrue(re.fullmatch(pattern, job["job_name"]), pattern)

    def test_each_rule_has_a_real_fault(self):
        self.assertCountEqual([alarm for kind in FAULTY for alarm in kind.alarms], RULES)

    def test_each_rule_points_to_its_section_of_the_page(self):
        self.assertCountEqual(SECTIONS, RULES)
        for name, rule in RULES.items():
            self.assertEqual(
                rule["annotations"]["runbook"], f"docs/operate/alarms.md#{name.lower()}"
            )
            self.assertRegex(rule["annotations"]["runbook_url"], f"/alarms.html#{name.lower()}$")
            self.assertIn(len(commands(name)), (1, 2), name)

    def test_the_table_of_the_page_has_each_severity_and_duration(self):
        rows = re.findall(r"^\| \[(\w+)\]\S+ \| (\w+) \| .* \| (\d+) ([mh])\w* \|$", PAGE, re.M)
        self.assertEqual(
            {name: (severity, count + unit) for name, severity, count, unit in rows},
            {name: (rule["labels"]["severity"], rule["for"]) for name, rule in RULES.items()},
        )

    def test_rules_and_dashboard_use_documented_metrics(self):
        documented = re.findall(
            r"^\| `(\w+)`", (ROOT / "docs/reference/metrics.md").read_text(), re.M
        )
        queries = [rule["expr"] for rule in RULES.values()]
        queries += [target["expr"] for panel in PANELS for target in panel["targets"]]
        for name in re.findall(r"\b(?:carillon|process)_\w+", " ".join(queries)):
            self.assertIn(re.sub("_(bucket|sum|count)$", "", name), documented)

    def test_each_panel_is_described_and_shows_one_cluster(self):
        for panel in PANELS:
            with self.subTest(panel["title"]):
                self.assertTrue(panel["description"] and panel["fieldConfig"]["defaults"]["unit"])
                self.assertEqual(panel["datasource"]["uid"], "${datasource}")
                for target in panel["targets"]:
                    series = re.findall(r"\b(?:carillon_|process_|up\b|ALERTS)", target["expr"])
                    self.assertEqual(target["expr"].count('job="$cluster"'), len(series))

    def test_panels_have_ids_and_places_of_their_own(self):
        ids, cells = [], []
        for panel in DASHBOARD["panels"]:
            x, y, w, h = (panel["gridPos"][key] for key in "xywh")
            self.assertLessEqual(x + w, 24)
            ids.append(panel["id"])
            cells += itertools.product(range(x, x + w), range(y, y + h))
        self.assertEqual(len(ids), len(set(ids)))
        self.assertEqual(len(cells), len(set(cells)))
