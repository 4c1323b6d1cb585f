"""What is in the package, without installing it."""

import filecmp
import gzip
import json
import os
import re
import unittest

import manual
from machine import ALL, BIN, DEB, REPOSITORY, WORK, run

PROGRAMS = ["clusterd", "clusterctl", "failover"]
PACKAGE = REPOSITORY / "tools/package"


def prose_of(page):
    return re.sub(r"(?ms)^ *```.*?^ *```", "", page.read_text())


def links_of(page):
    """Returns the targets of a Markdown page's links, except for URLs."""
    text = re.sub(r"`[^`]*`", "", prose_of(page))
    return [link for link in re.findall(r"\]\(([^)]*)\)", text) if "://" not in link]


def anchors_of(page):
    """Returns the anchors that GitHub gives to the headings. Repeated headings are numbered."""
    headings = re.findall(r"(?m)^#+ *(.*)", prose_of(page).lower())
    names = [re.sub(r"[^\w -]", "", heading).replace(" ", "-") for heading in headings]
    return {*names, *(f"{name}-{n}" for name in names for n in range(1, names.count(name)))}


class Roff(unittest.TestCase):
    def test_text_is_shown_as_it_was_written(self):
        for text in [
            ".SH not a request",
            "'not one either",
            r"a\fBb \" \\ \n",
            "--cron '30 2 * * *' \"x\" `y` ~/z ^",
            "host:port,… Zürich",
        ]:
            with self.subTest(text):
                page = WORK / "text.1"
                page.write_text(f".TH A 1 2026-01-01\n.SH NAME\n.nf\n{manual.escape(text)}\n")
                shown = run("mandoc", "-Tutf8", page, env={**os.environ, "LC_ALL": "C.UTF-8"})
                self.assertIn(text, [line.strip() for line in shown.splitlines()])


class Contents(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.tree = WORK / "contents"
        run("dpkg-deb", "--extract", DEB, cls.tree)

    def test_files_are_roots_and_have_one_time(self):
        rows = [line.split() for line in run("dpkg-deb", "--contents", DEB).splitlines()]
        self.assertEqual({row[0] for row in rows}, {"drwxr-xr-x", "-rwxr-xr-x", "-rw-r--r--"})
        self.assertEqual({row[1] for row in rows}, {"root/root"})
        self.assertEqual(len({(row[3], row[4]) for row in rows}), 1)

    def test_programs_are_stripped_and_look_for_no_toolchain(self):
        for program in PROGRAMS:
            headers = run("readelf", "--sections", "--dynamic", self.tree / "usr/bin" / program)
            self.assertNotRegex(headers, r"\.symtab|\.debug_info|path: \[[^$]")

    def test_launchers_are_executable_and_their_helpers_are_not(self):
        files = list((self.tree / "usr/share/carillon/launchers").iterdir())
        programs = sorted(file.name for file in files if os.access(file, os.X_OK))
        self.assertEqual(programs, ["docker", "http", "kubernetes", "podman", "ssh"])
        tracked = run("git", "ls-files", cwd=REPOSITORY / "cluster/launchers").split()
        self.assertCountEqual([file.name for file in files], tracked)

    def test_depends(self):
        depends = run("dpkg-deb", "--field", DEB, "Depends")
        for wanted in ["libsnappy", "libyaml-0-2", "tzdata", "libnghttp2-14 (>= 1.52.0-1+deb12u"]:
            self.assertIn(wanted, depends)
        # Debian 13 has or provides these names too. Check a new one in each system of docs/start/building.md.
        common = """adduser libarchive13 libbz2-1.0 libc6 libgcc-s1 libgflags2.2 liblz4-1 libnghttp2-14
            libcurl4 libprotobuf-c1 libsnappy1v5 libstdc++6 libxxhash0 libyaml-0-2 libzstd1 tzdata zlib1g"""
        names = {entry.split()[0] for entry in depends.split(",")}
        self.assertEqual(names - set(common.split()), set())

    def test_only_the_node_loads_libcurl(self):
        users = [one for one in PROGRAMS if "libcurl" in run("ldd", self.tree / "usr/bin" / one)]
        self.assertEqual(users, ["clusterd"])

    def test_rocksdb_is_carried_with_its_terms(self):
        loaded = run("ldd", self.tree / "usr/bin/clusterd")
        self.assertIn(f"=> {self.tree}/usr/bin/../lib/carillon/librocksdb.so", loaded)
        (terms,) = self.tree.glob("usr/share/doc/carillon/libraries/*")
        self.assertIn("RocksDB", terms.read_text())

    def test_the_manual_has_no_internals_and_no_dead_links(self):
        folder = self.tree / "usr/share/doc/carillon"
        self.assertFalse((folder / "internals").exists())
        self.assertNotIn("Internals", (folder / "README.md").read_text())
        self.assertIn("start/tutorial.md", links_of(folder / "overview.md"))
        dead = []
        for page in folder.rglob("*.md"):
            for link in links_of(page):
                path, _, anchor = link.partition("#")
                target = page.parent / path if path else page
                if not target.exists() or (anchor and anchor not in anchors_of(target)):
                    dead.append(f"{page.relative_to(folder)}: {link}")
        self.assertEqual(dead, [])

    def test_the_site_has_every_page_of_the_manual(self):
        folder, site = self.tree / "usr/share/doc/carillon", self.tree / "usr/share/carillon/manual"
        self.assertCountEqual(
            [page.relative_to(site).with_suffix(".md") for page in site.glob("*/*.html")],
            [page.relative_to(folder) for page in folder.glob("*/*.md")],
        )

    def test_every_command_and_option_is_in_the_manual_page(self):
        for program in PROGRAMS:
            page = self.tree / f"usr/share/man/man1/{program}.1.gz"
            text = gzip.decompress(page.read_bytes()).decode().replace(r"\-", "-")
            commands = [json.loads(run(BIN / program, "--experimental-dump-help"))["command"]]
            for command in commands:
                below = command.get("subcommands", [])
                commands += [c for c in below if c["shouldDisplay"] and c["commandName"] != "help"]
                words = [*command.get("superCommands", []), command["commandName"]]
                self.assertTrue(len(words) == 1 or f'.SS "{" ".join(words)}"' in text, words)
                for argument in command.get("arguments", []):
                    for name in argument.get("names", []) if argument["shouldDisplay"] else []:
                        self.assertTrue(f"-{name['name']}\\fR" in text, (words, name))

    def test_manual_pages_are_valid(self):
        pages = list(self.tree.glob("usr/share/man/*/*"))
        self.assertEqual(len(pages), 6)
        for page in pages:
            run("mandoc", "-Tlint", "-Wwarning", page)

    def test_bash_completes_a_command(self):
        script = self.tree / "usr/share/bash-completion/completions/clusterctl"
        complete = """. "$0"; COMP_WORDS=(clusterctl sched) COMP_CWORD=1 COMP_LINE='clusterctl sched'
            COMP_POINT=16; _clusterctl clusterctl sched clusterctl 2>/dev/null; echo "${COMPREPLY[@]}" """
        self.assertIn("schedule", run("bash", "-c", complete, script).split())

    def test_mistakes_are_refused(self):
        out = ["--out", WORK / "refused"]
        for flags, status, words in [
            ([], 64, "missing --out"),
            ([*out, "--only", "rpm"], 64, "deb or tar"),
            ([*out, "--version", "v1"], 64, "must begin with a digit"),
            ([*out, "--bin", WORK / "nowhere"], 69, "clusterd not found"),
        ]:
            with self.subTest(words):
                self.assertIn(words, run(PACKAGE, *flags, status=status))

    @unittest.skipUnless(ALL, "--all")
    def test_lintian_has_no_complaint(self):
        run(
            "lintian",
            "--allow-root",
            "--fail-on",
            "error,warning",
            "--suppress-tags",
            "uses-no-compression-for-data-tarball",
            DEB,
        )

    @unittest.skipUnless(ALL, "--all")
    def test_a_commit_gives_the_same_bytes_and_the_next_a_higher_version(self):
        def package(clone, out):
            flags = ["--out", WORK / out, "--bin", BIN, "--only", "deb", "--compression", "none"]
            return run(clone / "tools/package", *flags).splitlines()[-1]

        one, other = WORK / "one", WORK / "other"
        run("git", "clone", "--quiet", REPOSITORY, one)
        run("git", "clone", "--quiet", REPOSITORY, other, umask=0o077)
        first = package(one, "first")
        self.assertTrue(filecmp.cmp(first, package(other, "second"), shallow=False))
        # In the same second, as after a rebase.
        time = run("git", "-C", one, "log", "-1", "--format=%cI").strip()
        commit = "git -c user.name=a -c user.email=a@example.org commit --allow-empty -m next"
        run(*commit.split(), cwd=one, env={**os.environ, "GIT_COMMITTER_DATE": time})
        old, new = (run("dpkg-deb", "-f", deb, "Version") for deb in (first, package(one, "next")))
        run("dpkg", "--compare-versions", old.strip(), "lt", new.strip())
