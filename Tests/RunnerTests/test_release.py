"""Tests the decisions of tools/release that need no build. Tests/EngineTests/test_release.py runs all of it."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
with mock.patch.object(sys, "path", [str(ROOT / "tools/releasing"), *sys.path]):
    import licenses
    import output
    import versions
    from commands import PROGRAMS, ReleaseError, run
    from components import Component, Inventory
    from image_engines import CallersDocker
    from swift_modules import linked_modules

VERSION = versions.common_version(None)
APACHE = (ROOT / "LICENSE").read_text()


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.out = self.folder / "out"

    def write(self, files, below="."):
        for name, text in files.items():
            file = self.folder / below / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
            file.chmod(0o755)
        return self.folder / below


class CommandLine(Case):
    def setUp(self):
        super().setUp()
        self.write({name: f"#!/bin/sh\necho {VERSION}\n" for name in PROGRAMS}, "bin")

    def refusal(self, *flags, status):
        # With --bin, not even a faulty tools/release starts a build.
        command = [ROOT / "tools/release", "--bin", self.folder / "bin", *flags, self.out]
        done = subprocess.run(command, capture_output=True, text=True, timeout=60)
        self.assertEqual((done.returncode, done.stdout), (status, ""), done.stderr)
        self.assertIn("No release was made", done.stderr)
        self.assertFalse((self.out / "SHA256SUMS").exists())
        return done.stderr

    def test_a_tag_of_another_version_is_refused(self):
        for tag in "v99.0.0", VERSION, f"v{VERSION}.1", "":
            message = self.refusal("--tag", tag, status=64)
            self.assertIn(f"the tag '{tag}' differs from the programs' version {VERSION}", message)

    def test_a_program_of_another_version_is_refused(self):
        self.write({"bin/failover": "#!/bin/sh\necho 0.1.0\n"})
        self.assertIn(f"0.1.0  {self.folder}/bin/failover", self.refusal(status=1))

    def test_a_rehearsal_cannot_get_the_name_of_a_published_image(self):
        flags = "--box", self.folder, "--image", "registry.example.org/carillon"
        self.assertIn("must not be published", self.refusal(*flags, status=64))

    def test_an_image_name_is_only_a_name(self):
        for name in "example.org/carillon:1", "example.org/Team/x", "example.org/a\nkey: 1", "":
            self.assertIn("invalid --image", self.refusal("--image", name, status=64))

    def test_a_directory_with_files_is_refused_and_kept(self):
        self.write({"out/old.deb": "old"})
        self.assertIn("is not empty", self.refusal(status=64))
        self.assertEqual(os.listdir(self.out), ["old.deb"])

    def test_missing_engines_fail_the_release_instead_of_being_skipped(self):
        self.refusal("--box", self.folder, status=69 if os.geteuid() == 0 else 77)
        self.assertEqual(os.listdir(self.out), [])


class Versions(Case):
    def test_each_file_that_states_the_version_must_agree(self):
        originals = {path: (ROOT / path).read_text() for path in versions.SOURCES}
        self.assertEqual(versions.common_version(None, self.write(originals)), VERSION)
        for path, text in originals.items():
            self.write(originals | {path: text.replace(VERSION, "99.0.0", 1)})
            with self.assertRaisesRegex(ReleaseError, f"99.0.0  {path}"):
                versions.common_version(None, self.folder)

    def test_the_tag_must_be_checked_out_unchanged(self):
        def git(*words):
            run(
                "git",
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@example.org",
                *words,
                cwd=self.folder,
            )

        git("init")
        git("commit", "--allow-empty", "--message=first")
        git("tag", "--annotate", "--message=release", "v1.2.3")
        versions.check_tag("v1.2.3", "1.2.3", self.folder)
        self.write({"forgotten": ""})
        with self.assertRaisesRegex(ReleaseError, "(?s)differs from v1.2.3.*forgotten"):
            versions.check_tag("v1.2.3", "1.2.3", self.folder)
        git("add", "forgotten")
        git("commit", "--message=second")
        with self.assertRaisesRegex(ReleaseError, "does not have the tag"):
            versions.check_tag("v1.2.3", "1.2.3", self.folder)


class BaseImages(Case):
    def base_images(self, script):
        engines = CallersDocker("localhost/carillon", self.folder)
        engines.docker = ["sh", "-c", script, "docker"]
        return engines.base_images()

    def test_a_release_builds_on_the_digests_that_it_has_pulled(self):
        images = self.base_images('[ "$1" = pull ] && echo Digest: sha256:abc')
        self.assertCountEqual(images, ["BASE", "KUBECTL"])
        self.assertRegex(images["BASE"], r"^docker\.io/library/debian:\S+@sha256:abc$")

    def test_a_local_image_cannot_stand_in_for_one_that_was_not_pulled(self):
        with self.assertRaisesRegex(ReleaseError, "needs a Docker that can pull"):
            self.base_images('[ "$1" != pull ]')


class Output(Case):
    def setUp(self):
        super().setUp()
        self.files = list(self.write({"b.deb": "package", "a~dev.tgz": "chart"}, "made").iterdir())

    def test_sha256sum_accepts_every_file_until_one_changes(self):
        output.deliver(self.files, self.out)
        self.assertCountEqual(os.listdir(self.out), ["SHA256SUMS", "a~dev.tgz", "b.deb"])
        check = "sha256sum", "--check", "--strict", "SHA256SUMS"
        self.assertEqual(run(*check, cwd=self.out), "a~dev.tgz: OK\nb.deb: OK")
        self.write({"out/b.deb": "changed"})
        self.assertRaisesRegex(ReleaseError, "b.deb: FAILED", run, *check, cwd=self.out)

    def test_a_failure_at_any_point_leaves_the_directory_empty(self):
        for owner, name, calls in (shutil, "copyfile", 2), (Path, "rename", 3):
            for successes in range(calls):
                real, seen = getattr(owner, name), []

                def fails_later(*arguments, real=real, seen=seen, successes=successes):
                    self.assertFalse((self.out / "SHA256SUMS").exists())
                    if len(seen) == successes:
                        raise KeyboardInterrupt
                    seen.append(real(*arguments))

                with mock.patch.object(owner, name, fails_later):
                    self.assertRaises(KeyboardInterrupt, output.deliver, self.files, self.out)
                self.assertEqual(os.listdir(self.out), [])


class Licenses(Case):
    def components(self, files=None):
        inventory = Inventory(self.folder / "build/checkouts")
        return {one.name: one for one in inventory.components(self.write(files or {}, "tree"))}

    def test_debian_copyright_files_of_both_forms_are_read(self):
        for text, names in [
            (
                "Format: x\n\nFiles: *\nLicense: GPL-2+\n\nLicense: Expat\n text",
                ["Expat", "GPL-2+"],
            ),
            ("GNU General Public\nLicense, see /usr/share/common-licenses/GPL-2.", ["GPL-2"]),
            ("under the GNU Lesser General Public\nLicense", ["LGPL"]),
            ("Format: x\n\nFiles: *\nLicense: unknown\n", []),
            ("All rights reserved.", []),
        ]:
            self.assertEqual(licenses.of_debian_copyright(text), names, text)

    def test_files_of_unknown_origin_fail(self):
        self.assertEqual(self.components({"lib/own.js": "", "bin/script": "#!/bin/sh"}), {})
        for name, text in [
            ("bin/helper", "\x7fELF"),
            ("lib/carillon/libunheard-of.so.1", "\x7fELF"),
            ("share/carillon/manual/assets/font.woff2", ""),
            ("static/jquery.min.js", ""),
            ("package/node_modules/left-pad/index.js", ""),
            ("carillon/charts/other/Chart.yaml", ""),
        ]:
            with self.assertRaisesRegex(
                ReleaseError, f"license of \\S*{Path(name).name} .*not known"
            ):
                self.components({name: text})
            (self.folder / "tree" / name).unlink()

    def test_every_package_of_an_image_needs_a_license(self):
        status = "Package: tool\nStatus: install ok installed\nVersion: 1.0+b1\nArchitecture: all\n"
        terms = "usr/share/doc/tool/copyright"
        self.write({"usr/bin/tool": "\x7fELF", "var/lib/dpkg/status": status}, "tree")
        self.write({"var/lib/dpkg/info/tool.list": "/bin/tool\n"}, "tree")
        (self.folder / "tree/bin").symlink_to("usr/bin")
        self.assertRaisesRegex(ReleaseError, "license of tool is not known", self.components)
        with self.assertRaisesRegex(ReleaseError, "license of tool is not known"):
            self.components({terms: "All rights reserved."})
        tool = Component("tool", "1.0+b1", "pkg:deb/debian/tool@1.0%2Bb1", debian_licenses=("ISC",))
        self.assertEqual(self.components({terms: "Format: x\nLicense: ISC\n"}), {"tool": tool})
        self.assertEqual(self.components({"opt/tool": "\x7fELF"}), {"tool": tool})
        with self.assertRaisesRegex(ReleaseError, "license of opt/tool are not known"):
            self.components({"opt/tool": "\x7fELF, but another"})

    def test_the_scripts_and_icons_of_the_manual_are_listed(self):
        assets, entry = "carillon/manual/assets", "Package: rxjs@7.8.2\n"
        found = self.components(
            {
                f"{assets}/main.min.css": "<svg class='lucide lucide-menu'>",
                f"{assets}/javascripts/bundle.min.js": "",
                f"{assets}/javascripts/LICENSE": f"{entry}License: Apache-2.0\n",
            }
        )
        self.assertCountEqual(found, ["Zensical", "Lucide", "rxjs"])
        with self.assertRaisesRegex(ReleaseError, "license of rxjs is not known"):
            self.components({f"{assets}/javascripts/LICENSE": entry})

    def test_only_the_swift_packages_in_a_stripped_program_are_listed(self):
        program = self.write({"bin/clusterd": ""}, "tree") / "bin/clusterd"
        source = self.write({"main.swift": "public struct A { public struct B {} }"}) / "main.swift"
        run("swiftc", "-emit-library", "-module-name", "Linked", "-o", program, source)
        run("strip", program)
        self.assertEqual(linked_modules(program), {"Linked"})
        self.assertRaisesRegex(ReleaseError, "module Linked in clusterd", self.components)

        package = {
            "subpath": "used",
            "packageRef": {"location": "https://example.org/used.git"},
            "state": {"checkoutState": {"version": "1.2.3"}},
        }
        files = {
            "workspace-state.json": json.dumps({"object": {"dependencies": [package]}}),
            "checkouts/used/Sources/Linked/A.swift": "",
            "checkouts/used/LICENSE": "All rights reserved.",
            "checkouts/unused/Sources/Other/A.swift": "",
        }
        self.write(files, "build")
        self.assertRaisesRegex(ReleaseError, "license of used is not known", self.components)
        self.write({"build/checkouts/used/LICENSE": APACHE})
        used = Component("used", "1.2.3", "pkg:swift/example.org/used@1.2.3", "Apache-2.0")
        self.assertEqual(self.components(), {"used": used})
        self.write({"build/checkouts/used/Sources/CVendored/a.c": ""})
        self.assertRaisesRegex(ReleaseError, "C code in .*CVendored", self.components)
