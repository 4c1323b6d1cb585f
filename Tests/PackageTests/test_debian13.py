"""The package, which is built on Debian 12, in a bare Debian 13."""

import json
import unittest

from machine import debian_13

JOB = {"name": "greet", "handler": "greet.sh"}
MODULE = {"name": "hello", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [JOB]}}}


class Debian13(unittest.TestCase):
    def test_the_package_installs_and_its_node_runs_a_handler(self):
        machine = debian_13()
        self.addCleanup(machine.discard)
        self.assertRegex(machine.sh("cat /etc/debian_version"), r"^13\.")
        # Only what the package depends on is installed, but what it recommends has to exist.
        machine.sh("apt install --no-install-recommends ./carillon_*.deb")
        machine.sh('apt satisfy --simulate "$(dpkg-deb --field carillon_*.deb Recommends)"')

        machine.write("/srv/hello/module.json", json.dumps(MODULE))
        machine.write("/srv/hello/greet.sh", '#!/bin/sh\necho \'{"said": "hello"}\' >&3\n')
        machine.boot().sh(
            "carillon-start --found; chmod +x hello/*.sh; clusterctl module apply hello"
        )
        self.assertIn("COMPLETED", machine.sh("clusterctl execution run greet --wait -o json"))
        machine.sh("carillon-start")
        self.assertIn("COMPLETED", machine.sh("clusterctl execution list --job greet -o json"))
