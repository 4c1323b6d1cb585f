"""Inventories that the real Ansible has read, and the hosts that Carillon then selects.

Every address is on loopback, and no worker may serve the hosts, so nothing connects to them.
"""

import json
import random
import subprocess
from math import inf

from modules import NodeCase
from nodes import HOST, ROOT
from samples import SAMPLE

PROGRAMS = ROOT / ".venv/bin"
HOSTS = "web1 web10 Web1 db-1.example.test app_2 007 1e3 true AND 127.0.0.9 x".split()
GROUPS = "web Web web-eu eu.west db_2 2027 NOT größe all_but host".split()
# Runs `ansible --list-hosts` for each pattern. Importing Ansible only once saves most of the time.
LIST_HOSTS = """
import os, sys
from ansible.cli.adhoc import main
for pattern in sys.argv[2:]:
    if os.fork() == 0:
        main(["ansible", "--inventory", sys.argv[1], "--list-hosts", pattern])
    assert os.wait()[1] == 0, pattern
"""


class RandomInventory:
    """Nested groups, hosts in several groups, an empty group, and a host without a group."""

    def __init__(self, seed):
        self.random, self.port = random.Random(seed), 0
        self.groups = self.random.sample(GROUPS, 7)
        self.children = {
            group: [child for child in self.groups[index + 1 :] if self.random.random() < 0.2]
            for index, group in enumerate(self.groups)
        }
        self.ports, self.memberships = {}, {}
        for index, host in enumerate(self.random.sample(HOSTS, 9)):
            self.ports[host] = index + 1
            self.regroup(host, min(index, self.random.randint(1, 2)))

    def regroup(self, host, count):
        self.memberships[host] = self.random.sample(self.groups[:-1], count)

    def change(self):
        """Removes, renames and moves one host each. Returns the first two old names."""
        left, renamed, moved = self.random.sample(sorted(self.ports), 3)
        for table in self.ports, self.memberships:
            del table[left]
            table[f"new-{renamed}"] = table.pop(renamed)
        self.regroup(moved, 1)
        return left, renamed

    def tree(self):
        groups = {
            group: {
                "hosts": {host: {} for host, own in self.memberships.items() if group in own},
                "children": {child: {} for child in self.children[group]},
            }
            for group in self.groups
        }
        hosts = {host: {"ansible_port": port} for host, port in self.ports.items()}
        return {"all": {"hosts": hosts, "children": groups}}

    def patterns(self, count):
        """Yields patterns in Ansible's syntax, each with the selector that means the same."""
        terms = {group: f"group.{group}=true" for group in ["all", *self.groups]}
        terms |= {host: f"host={host}" for host in self.random.sample(sorted(self.ports), 2)}
        yield "all", ""
        # The numbers of united, intersected and excluded terms.
        shapes = [(1, 0, 0), (3, 0, 0), (0, 0, 1), (2, 1, 0), (2, 0, 1), (0, 0, 2), (3, 1, 1)]
        for shape in (shapes * count)[:count]:
            united, shared, excluded = (self.random.sample(sorted(terms), size) for size in shape)
            words = (united or ["all"]) + [f"&{one}" for one in shared]
            words += [f"!{one}" for one in excluded]
            parts = [f"({' OR '.join(terms[one] for one in united)})"] if united else []
            parts += [terms[one] for one in shared] + [f"NOT {terms[one]}" for one in excluded]
            yield ",".join(words), " AND ".join(parts)


def flat(**hosts):
    """Returns an inventory whose hosts, each with its variables, are all in the group `web`."""
    return {"all": {"children": {"web": {"hosts": hosts}}}}


class Inventories(NodeCase):
    maxDiff = None

    def ansible(self, program, *arguments):
        self.assertTrue((PROGRAMS / "ansible").exists(), "install Ansible with tools/setup --tests")
        (self.folder / "ansible.cfg").touch()
        done = subprocess.run(
            [PROGRAMS / program, *arguments],
            env={"HOME": str(self.folder), "LC_ALL": "C.UTF-8"},
            cwd=self.folder,
            input="",
            capture_output=True,
            text=True,
            timeout=120,
        )
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def export(self, tree):
        """Writes an inventory, and returns what `ansible-inventory --list` makes of it."""
        tree["all"]["vars"] = {"ansible_host": HOST}
        (self.folder / "hosts.json").write_text(json.dumps(tree))
        return self.ansible("ansible-inventory", "--inventory", "hosts.json", "--list")

    def load(self, listing, *flags, status=0):
        """Imports the output of `export`, and returns the warnings."""
        flags += "--workers", "host=nobody", "--no-wait"
        return self.ctl("host", "import", "-", *flags, stdin=listing, status=status).stderr

    def stored(self):
        return {host["name"]: host for host in self.api.ok("GET", "/hosts").get("hosts", [])}

    def selected(self, selector):
        flags = ["--on", selector] if selector else []
        flags += "--target", "all", "--dry-run", "-o", "json"
        (part,) = json.loads(self.ctl("run", *flags, "--", "true").stdout)["plan"]["parts"]
        self.assertNotIn("omittedHosts", part)
        return {host["name"] for host in part.get("hosts", [])}

    def listed_by_ansible(self, patterns):
        output = self.ansible("python", "-c", LIST_HOSTS, "hosts.json", *patterns)
        return [set(block.split()[1:]) for block in output.split("  hosts (")[1:]]

    def departed(self):
        """Returns the lines in which `doctor` lists the hosts that have left."""
        lines = self.ctl("doctor", status=None).stdout.splitlines()
        return "".join(line for line in lines if "left their inventory" in line)

    def test_selectors_choose_the_same_hosts_as_ansible(self):
        def compare(cases, expected, only=""):
            for (pattern, selector), hosts in zip(cases, expected, strict=True):
                selector = " AND ".join(filter(None, [only, selector]))
                self.assertEqual(self.selected(selector), hosts, f"{pattern} as {selector}")

        for seed in range(2) if SAMPLE is None else [SAMPLE]:
            inventory, source = RandomInventory(seed), f"seed-{seed}"
            with self.subTest(seed=seed):
                self.assertEqual(self.load(self.export(inventory.tree()), "--source", source), "")
                cases = list(inventory.patterns(7))
                compare(cases, self.listed_by_ansible(pattern for pattern, _ in cases))

                left, renamed = inventory.change()
                gone = {left, renamed}
                listing, cases = self.export(inventory.tree()), list(inventory.patterns(7))
                expected = self.listed_by_ansible(pattern for pattern, _ in cases)
                warnings, findings = self.load(listing), self.departed()
                for host in gone:
                    self.assertIn(f"{host}: left the source '{source}'", warnings)
                    self.assertIn(f"{host} ({source})", findings)
                # Until they are pruned, the hosts that have left exist, but are in no group.
                # A renamed machine counts only under its new name.
                self.assertEqual(self.selected(""), expected[0] | {left})
                groups = " OR ".join(f"group.{group}=true" for group in inventory.groups)
                self.assertEqual(self.selected(groups) & gone, set())
                compare(cases[:1], expected[:1], only="group.all=true")
                self.load(listing, "--prune")
                compare(cases, expected)
                self.assertEqual(self.departed(), "")
            for host in self.stored():
                self.api.ok("DELETE", f"/hosts/{host}")

    def test_an_empty_inventory_prunes_nothing_without_a_confirmation(self):
        self.load(self.export(flat(a={}, b={})))
        self.ctl("host", "add", "own", "--with", f"host={HOST}", "--workers", "nobody", "--no-wait")
        before = self.ctl("host", "export").stdout
        # Ansible only warns about an inventory that it cannot read, and lists no hosts.
        empty = self.ansible("ansible-inventory", "--inventory", "mistyped.json", "--list")
        for listing, flags, status, words in [
            (empty, [], 65, "no usable host"),
            (empty, ["--yes"], 65, "no usable host"),
            (empty, ["--prune"], 64, "confirmation required"),
            (empty, ["--prune", "--source", "inventory"], 64, "confirmation required"),
            (empty, ["--prune", "--yes", "--dry-run"], 0, "a, b: left the source"),
            (empty, ["--prune", "--yes", "--source", "other"], 0, ""),
            ("", ["--prune", "--yes"], 65, "invalid JSON"),
            ("{}", ["--prune", "--yes"], 65, "does not list each host's variables"),
        ]:
            with self.subTest(listing=listing[:2], flags=flags):
                self.assertIn(words, self.load(listing, *flags, status=status))
                self.assertEqual(self.ctl("host", "export").stdout, before)
        self.load(empty, "--prune", "--yes")
        self.assertEqual(list(self.stored()), ["own"])

    def test_no_host_is_kept_or_removed_silently_when_the_source_is_unclear(self):
        self.load(self.export(flat(a={}, b={"ansible_port": 1}, c={"ansible_port": 2})))
        part, others = self.export(flat(a={})), self.export(flat(d={"ansible_port": 3}))
        for listing, flags, status, words in [
            (part, [], 0, "b, c: not in this inventory, and kept"),
            (part, ["--prune"], 64, "confirmation required"),
            (others, ["--prune"], 0, "a, b, c: not in this inventory, and kept"),
        ]:
            with self.subTest(words):
                self.assertIn(words, self.load(listing, *flags, status=status))
                self.assertLessEqual({"a", "b", "c"}, self.selected("group.web=true"))

    def test_a_value_that_cannot_be_honoured_skips_only_its_host(self):
        def ssh(arguments):
            return {"ansible_ssh_common_args": arguments}

        become = {"ansible_become": True}
        skipped = {
            "-oProxyCommand": {},
            "$(id)": {},
            "host-option": {"ansible_host": "-oProxyCommand=id"},
            "host-command": {"ansible_host": f"{HOST};id"},
            "host-line": {"ansible_host": f"{HOST}\nid"},
            "user-option": {"ansible_user": "-Ffile"},
            "user-command": {"ansible_user": "`id`"},
            "user-template": {"ansible_user": "{{ lookup('pipe', 'id') }}"},
            "port-words": {"ansible_port": "22 -v"},
            "become-option": become | {"ansible_become_user": "-s"},
            "become-command": become | {"ansible_become_user": "app'; id; '"},
            "become-program": become | {"ansible_become_exe": "id"},
            "become-flags": become | {"ansible_become_flags": "-i"},
            "jump-option": ssh("-J -Ffile"),
            "jump-inner-option": ssh("-J ops@-Ffile"),
            "jump-command": ssh("-J '$(id)'"),
            "proxy-command": ssh(f"-o ProxyCommand='ssh -W %h:%p {HOST}; id'"),
            "configuration": ssh("-F file"),
            "program": {"ansible_ssh_executable": "id"},
            "crowded": {},
        }
        paramiko = {"ansible_connection": "paramiko", "ansible_paramiko_user": "ops"}
        kept = {
            "plain": ({}, {}),
            "infinite": ({"limit": inf}, {}),
            "local-command": (ssh("-o PermitLocalCommand=yes -o LocalCommand=id"), {}),
            "proxied": (ssh(f"-o ProxyCommand='ssh -i key -W %h:%p {HOST}'"), {"jump": HOST}),
            "paramiko": (
                paramiko | {"ansible_paramiko_proxy_command": f"ssh -W %h:%p {HOST}"},
                {"user": "ops", "jump": HOST},
            ),
        }
        tree = flat(**skipped, **{host: variables for host, (variables, _) in kept.items()})
        tree["all"]["children"] |= {f"g{n}": {"hosts": {"crowded": {}}} for n in range(70)}
        warnings = self.load(self.export(tree))
        self.assertEqual(
            {name: host["connection"]["options"] for name, host in self.stored().items()},
            {name: {"host": HOST} | options for name, (_, options) in kept.items()},
        )
        lines = [line for line in warnings.splitlines() if ": skipped, because" in line]
        named = {host for line in lines for host in line.split(": ")[1].split(", ")}
        self.assertEqual(named, skipped.keys())

    def test_allowed_users_are_checked_and_outlast_an_import(self):
        listing = self.export(flat(a={}))
        for user in "-s", "app; id", "$(id)":
            self.assertIn(user, self.load(listing, f"--allow-user={user}", status=65))
        self.assertEqual(self.stored(), {})
        self.load(listing, "--allow-user", "postgres")
        self.load(listing)
        self.assertEqual(self.stored()["a"]["connection"]["users"], ["postgres"])

    def test_a_host_with_a_worker_follows_its_inventory(self):
        self.load(self.export(flat(a={}, b={"ansible_port": 1})))
        self.worker("a", "--label", "host=a")
        self.assertEqual(self.selected("group.web=true"), {"a", "b"})
        tree = flat(b={"ansible_port": 1})
        tree["all"]["children"]["db"] = {"hosts": {"a": {}}}
        self.load(self.export(tree))
        self.assertEqual(self.selected("group.web=true"), {"b"})
        self.assertEqual(self.selected("group.db=true"), {"a"})
        self.load(self.export(flat(b={"ansible_port": 1})), "--prune")
        self.assertEqual(self.selected("group.all=true"), {"b"})
        self.assertEqual(self.stored()["a"]["state"], "ONLINE")
