"""The package loads its AppArmor profile into a kernel, and unloads it again."""

import unittest

from emulator import Emulator
from machine import debian_13

LOADED = "grep carillon /sys/kernel/security/apparmor/profiles | sort"


class Profile(unittest.TestCase):
    # Only Ubuntu's kernels restrict user namespaces, so this cannot show that the profile grants them.
    def test_it_is_loaded_applies_to_clusterd_and_is_unloaded(self):
        image = debian_13()
        image.sh("apt install --no-install-recommends apparmor ./carillon_*.deb; rm carillon_*.deb")
        machine = Emulator(image, "/opt/emulator/agent")
        self.addCleanup(machine.power_off)
        machine.sh("mount -t securityfs securityfs /sys/kernel/security; dpkg-reconfigure carillon")
        self.assertEqual(
            machine.sh(LOADED), "carillon-clusterctl (unconfined)\ncarillon-clusterd (unconfined)\n"
        )
        label = machine.sh(
            """clusterd worker --endpoint 127.0.0.1:7600 --data /var/lib/worker >/tmp/log 2>&1 &
            until grep -qs slots= /tmp/log; do kill -0 $!; sleep 2; done
            cat /proc/$!/attr/apparmor/current; kill -KILL $!"""
        )
        self.assertEqual(label, "carillon-clusterd (unconfined)\n")
        machine.sh("dpkg --remove carillon")
        self.assertEqual(machine.sh(LOADED), "")
