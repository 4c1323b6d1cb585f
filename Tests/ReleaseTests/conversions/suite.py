"""Selects the cases of a test, and gives each one a cluster and a seed of its own."""

import shutil
import tempfile
import unittest
from collections.abc import Callable, Sequence
from random import Random
from typing import Any

from aged_cluster import AgedCluster
from releases import Release


class Conversion(unittest.TestCase):
    seed, is_full, wanted = 1, False, ""

    def run_cases(self, body: Callable[..., None], cases: Sequence[tuple[Any, ...]]) -> None:
        """Runs all cases with --full, and otherwise one. A case is (release, nodes, argument…)."""
        named = {" ".join([case[0].name, *map(str, case[1:])]): case for case in cases}
        names = [name for name in named if self.wanted in name]
        if not names:
            self.skipTest(f"no case contains '{self.wanted}'")
        if not self.is_full and not self.wanted:
            names = [Random(f"{self.seed} {self.id()}").choice(names)]
        for name in names:
            with self.subTest(f"--seed {self.seed} --case '{name}'"):
                release, size, *arguments = named[name]
                self.run_case(name, release, size, lambda one: body(one, *arguments))  # noqa: B023

    def run_case(
        self, name: str, release: Release, size: int, body: Callable[[AgedCluster], None]
    ) -> None:
        with AgedCluster(release, size, Random(f"{self.seed} {self.id()} {name}")) as cluster:
            try:
                body(cluster)
            except Exception as error:
                # A seed does not repeat the timing, so only the data reproduces a fault for certain.
                report, folder = cluster.report(), tempfile.mkdtemp(prefix="carillon-conversion.")
                for process in cluster.processes:
                    process.kill()
                shutil.copytree(cluster.directory, folder, dirs_exist_ok=True)
                error.add_note(f"{report}\nThe logs are in {folder}, and the old data in stopped/.")
                raise
