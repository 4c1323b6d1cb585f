"""The AppArmor profile is installed only where the system's parser understands it."""

import unittest

from machine import BARE_ROOT, BIN, REPOSITORY, Machine, debian_13, run, with_package_file

PROFILE = "/etc/apparmor.d/carillon"
# The machines share this one's kernel, so nothing is loaded.
PARSE = "apparmor_parser --skip-kernel-load --skip-cache"
INSTALL = "apt install --no-install-recommends"


class AppArmor(unittest.TestCase):
    def assert_profile_names(self, machine: Machine, folder: str) -> None:
        names = machine.sh(f"{PARSE} {PROFILE} 2>/dev/null; {PARSE} --names {PROFILE} 2>/dev/null")
        self.assertEqual(sorted(names.split()), ["carillon-clusterctl", "carillon-clusterd"])
        rules = machine.sh(f"{PARSE} --preprocess {PROFILE}")
        for program in ("clusterd", "clusterctl"):
            self.assertIn(f" {folder}/{program} flags=(unconfined) {{\n  userns,", rules)

    def test_version_4_gets_it_from_the_package_and_from_the_tar(self):
        machine = debian_13()
        self.addCleanup(machine.discard)
        machine.sh(f"{INSTALL} apparmor; {INSTALL} ./carillon_*.deb")
        self.assertIn("version 4.", machine.sh("apparmor_parser --version"))
        self.assert_profile_names(machine, "/usr/bin")
        machine.sh(f"dpkg --remove carillon; test ! -e {PROFILE}; dpkg --purge carillon")

        flags = ["--out", machine.root / "srv", "--only", "tar", "--compression", "none"]
        run(REPOSITORY / "tools/package", "--bin", BIN, *flags)
        machine.sh(
            f"tar xf carillon-*.tar; carillon-*/install --prefix /opt/c; test ! -e {PROFILE}"
        )
        machine.sh("carillon-*/install --prefix /opt/c --service")
        self.assert_profile_names(machine, "/opt/c/bin")
        machine.sh(f"carillon-*/install --prefix /opt/c --remove; test ! -e {PROFILE}")

    def test_version_3_does_not_get_it(self):
        machine = with_package_file(Machine("apparmor-3", [BARE_ROOT]))
        self.addCleanup(machine.discard)
        machine.sh(f"{INSTALL} apparmor; {INSTALL} ./carillon_*.deb")
        self.assertIn("version 3.", machine.sh("apparmor_parser --version"))
        machine.sh(f"{PARSE} /usr/share/carillon/apparmor-profile", 1)
        machine.sh(f"test ! -e {PROFILE}; {PARSE} /etc/apparmor.d")
