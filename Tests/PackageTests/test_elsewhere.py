"""The quickstart without a toolchain, the tar, and tools/install from a git URL."""

import re
import shutil
import unittest
from pathlib import Path

from machine import ALL, BARE_ROOT, BIN, REPOSITORY, WORK, Machine, downloaded, installed, run

AS_USER = "setpriv --reuid=alice --regid=alice --clear-groups env HOME=/home/alice"


class Quickstart(unittest.TestCase):
    def setUp(self):
        self.machine = Machine("quick", installed()).boot()
        self.addCleanup(self.machine.discard)
        self.machine.sh("useradd --create-home alice")

    def test_as_a_user_who_has_another_cluster(self):
        said = self.machine.sh(f"{AS_USER} CARILLON_ENDPOINTS=127.0.0.1:1 carillon-quickstart")
        self.assertRegex(
            said, r"(?s)installed in /usr/bin: no build needed.*9 × on-vm-created COMPLETED"
        )
        self.machine.sh("test -d /home/alice/.local/state/carillon/quickstart/cluster/n3")
        self.assertRegex(said, r"Web console: http://127\.0\.0\.1:768\d/\S*ticket=")
        self.machine.sh("clusterctl job list --endpoint 127.0.0.1:7601", 77)
        self.machine.sh(f"{AS_USER} clusterctl job get sync-inventory")
        self.machine.sh(f"{AS_USER} carillon-quickstart clean")
        self.machine.sh("grep -rs cl_ /home/alice/.config", 1)
        self.assertEqual(self.machine.sh("find /home/alice/.local -type f"), "")

    def test_without_namespaces_it_runs_its_job_and_says_what_is_unprotected(self):
        restricted = (
            "systemd-run -p Type=oneshot -p RestrictNamespaces=yes -p StandardOutput=file:/srv/out"
        )
        said = self.machine.sh(f"{restricted} {AS_USER} carillon-quickstart; cat out")
        self.assertRegex(said, r"(?s)can read the cluster's keys.*9 × on-vm-created COMPLETED")

    @unittest.skipUnless(ALL, "--all")
    def test_a_checkout_uses_the_package_and_kills_the_leader(self):
        shutil.copytree(REPOSITORY / "tools", self.machine.root / "srv/checkout/tools")
        said = self.machine.sh("checkout/tools/quickstart --kill-leader --seconds 12")
        self.assertRegex(said, r"(?s)no build.*--build.*kill -9.* 0 lost, 0 doubled, 0 errors")

    @unittest.skipUnless(ALL, "--all")
    def test_failover_finds_its_scenarios_and_clusterd(self):
        self.assertIn("leader-kill", self.machine.sh("failover list"))
        self.machine.sh(f"cd /home/alice; {AS_USER} failover run transfer --tries 1")


@unittest.skipUnless(ALL, "--all")
class WithoutThePackage(unittest.TestCase):
    """The root has none of the libraries that the package depends on."""

    def setUp(self):
        self.machine = Machine("other", [BARE_ROOT]).boot()
        self.addCleanup(self.machine.discard)

    def test_the_tar(self):
        flags = ["--out", self.machine.root / "srv", "--only", "tar", "--compression", "none"]
        run(REPOSITORY / "tools/package", "--bin", BIN, *flags)
        self.machine.sh(
            "tar xf carillon-*.tar; carillon-*/install --service; carillon-start --found"
        )
        self.machine.sh("clusterctl job create kept --handler none")
        self.machine.sh("carillon-*/install; carillon-start; clusterctl job get kept")
        self.machine.sh("carillon-*/install --remove; test -d /var/lib/carillon/state")
        self.assertEqual(self.machine.sh("find /usr/local /etc/systemd -path '*carillon*'"), "")
        self.assertEqual(self.machine.sh("ls /usr/local/bin"), "")

    def test_from_a_git_url_into_a_prefix(self):
        clone = WORK / "empty folder/carillon"
        run("git", "clone", "--quiet", REPOSITORY.as_uri(), clone)
        run(
            clone / "tools/install",
            "--bin",
            BIN,
            "--prefix",
            self.machine.root / "opt/my tools",
            cwd="/",
        )
        shutil.rmtree(clone)
        self.machine.sh(
            "systemd-run --uid root --service-type=notify '/opt/my tools/bin/clusterd' dev"
        )
        self.machine.sh(
            "'/opt/my tools/bin/clusterctl' --timeout 30s job create one --handler none"
        )


@unittest.skipUnless(ALL, "--all")
class FromAGitURL(unittest.TestCase):
    def test_the_package_is_installed_and_outlives_the_checkout(self):
        # Everything but the compiler's run: the programs are given.
        machine = Machine("clone", downloaded()[0])
        self.addCleanup(machine.discard)
        tools = "git, dpkg-dev, patchelf, gcc, libc6-dev, python3-venv"
        machine.sh(f'apt satisfy --no-install-recommends "{tools}, $(dpkg-deb -f *.deb Depends)"')
        # The manual's generator comes from PyPI, which the host may reach through a proxy.
        shutil.copy("/etc/ssl/certs/ca-certificates.crt", machine.root / "srv")
        machine.write("/etc/pip.conf", "[global]\ncert = /srv/ca-certificates.crt\n")
        run("git", "clone", "--quiet", "--bare", REPOSITORY, machine.root / "srv/origin")
        programs = [BIN / name for name in ("clusterd", "clusterctl", "failover")]
        for file in programs:
            shutil.copy(file, machine.root / "mnt")
        carried = r"=> (\S+/(?:swift/linux/|librocksdb)\S+)"
        runtime = set(re.findall(carried, run("ldd", *programs)))
        for library in runtime:
            run("install", "-D", library, machine.root / Path(library).relative_to("/"))
        machine.sh("git clone file:///srv/origin carillon && carillon/tools/install --bin /mnt")
        machine.sh(f"rm -r carillon /mnt/* {' '.join(runtime)}")
        machine.boot().sh("cd /; carillon-start --found; clusterctl status")
