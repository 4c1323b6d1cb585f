"""A whole run of tools/release, as a rehearsal. These tests run outside the box, because they download packages."""

import json
import os
import shutil
import subprocess
import tarfile
import tempfile
import unittest
import zipfile
from pathlib import Path

import engines
from engines import BIN, BOX, REPOSITORY

VERSION = subprocess.check_output([BIN / "clusterd", "--version"], text=True).strip()
IMAGE = f"localhost/carillon-rehearsal:{VERSION}"


def release(out, **variables):
    command = [REPOSITORY / "tools/release", "--bin", BIN, "--box", BOX, out]
    return subprocess.run(command, env=os.environ | variables, capture_output=True, text=True)


def leftovers():
    images = engines.output("docker", "image", "ls", "--quiet", IMAGE).split()
    namespaces = engines.output("kubectl", "get", "namespaces", "--output=name").split()
    return images + [name for name in namespaces if "carillon-release" in name]


class Rehearsal(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.out = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.done = release(cls.out)
        assert cls.done.returncode == 0, cls.done.stderr
        cls.bom = json.loads(cls.file("*.cdx.json").read_text())

    @classmethod
    def file(cls, pattern):
        (file,) = cls.out.glob(pattern)
        return file

    def components(self, pattern):
        name = self.file(pattern).name
        (artifact,) = (one for one in self.bom["components"] if one["name"] == name)
        return {one["name"]: json.dumps(one["licenses"]) for one in artifact["components"]}

    def test_every_artifact_has_the_version_and_a_checksum_and_has_run_a_job(self):
        debian, python = VERSION.replace("-", "~"), VERSION.replace("-dev", ".dev0")
        names = [
            "REHEARSAL",
            f"carillon_{debian}_amd64.deb",
            f"carillon-{debian}-linux-x86_64.tar.gz",
            f"carillon-{python}-py3-none-any.whl",
            f"carillon-{VERSION}-npm.tgz",
            f"carillon-{VERSION}-chart-rehearsal.tgz",
            f"carillon-{VERSION}-image-rehearsal.tar.gz",
            f"carillon-{VERSION}-components.cdx.json",
        ]
        self.assertCountEqual(os.listdir(self.out), [*names, "SHA256SUMS"])
        checked = subprocess.check_output(
            ["sha256sum", "-c", "SHA256SUMS"], cwd=self.out, text=True
        )
        self.assertCountEqual(checked.splitlines(), [f"{name}: OK" for name in names])
        self.assertEqual(self.done.stderr.count("==> Run a job with"), 6)
        self.assertEqual(leftovers(), [])

    def test_a_rehearsal_says_so_inside_its_files_too(self):
        self.assertIn("must not be published", self.done.stdout)
        mark = {"name": "carillon:rehearsal", "value": "true"}
        self.assertIn(mark, self.bom["metadata"]["properties"])
        with tarfile.open(self.file("*-image-*")) as image:
            self.assertEqual(json.load(image.extractfile("manifest.json"))[0]["RepoTags"], [IMAGE])

    def test_each_artifact_lists_what_it_bundles(self):
        deb, tar, image = map(self.components, ["*.deb", "*-linux-*", "*-image-*"])
        for components, name, terms in [
            (deb, "Swift runtime", "Swift-exception"),
            (deb, "swift-nio", "Apache-2.0"),
            (deb, "llhttp", "MIT"),
            (deb, "librocksdb7.8", "GPL-2"),
            (deb, "rxjs", "Apache-2.0"),
            (deb, "Lucide", "ISC"),
            (tar, "libiconv", "LGPL-2.1-only"),
            (tar, "libcurl4", "curl"),
            (image, "libc6", "LGPL"),
            (image, "python3.11", "PSF-2.0"),
            (image, "kubectl", "Apache-2.0"),
        ]:
            self.assertIn(terms, components.get(name, "missing"), name)
        self.assertLess(deb.keys(), tar.keys() & image.keys())
        self.assertNotIn("libcurl4", deb)
        # SwiftPM fetches this package, but no program links it.
        self.assertNotIn("swift-nio-transport-services", deb)
        for pattern in "*.whl", "*-npm.tgz", "*-chart-*":
            self.assertEqual(self.components(pattern), {})

    def test_the_archives_have_their_licenses_and_the_launchers(self):
        with zipfile.ZipFile(self.file("*.whl")) as wheel:
            self.assertTrue(any(name.endswith("/LICENSE") for name in wheel.namelist()))
        with tarfile.open(self.file("*-npm.tgz")) as archive:
            self.assertIn("package/LICENSE", archive.getnames())
            self.assertNotIn("private", json.load(archive.extractfile("package/package.json")))
        wanted = [f"launchers/{file.name}" for file in REPOSITORY.glob("cluster/launchers/kube*")]
        for command in (
            ["dpkg-deb", "-c", self.file("*.deb")],
            ["tar", "-tf", self.file("*-linux-*")],
        ):
            listing = subprocess.check_output(command, text=True)
            for name in "doc/carillon/NOTICE.gz", "launchers/kubernetes", *wanted:
                self.assertIn(f"/{name}\n", listing)


class BrokenArtifact(unittest.TestCase):
    def test_an_archive_that_installs_but_cannot_run_a_job_leaves_no_release(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        npm = folder / "npm"
        npm.write_text(
            f'#!/bin/sh\ncase "$*" in *" pack "*) for last; do :; done; rm "$last/lib/client.js" ;; esac\n'
            f'exec {shutil.which("npm")} "$@"\n'
        )
        npm.chmod(0o755)
        (folder / "tmp").mkdir()
        done = release(
            folder / "out", PATH=f"{folder}:{os.environ['PATH']}", TMPDIR=f"{folder}/tmp"
        )
        self.assertEqual((done.returncode, done.stdout), (1, ""), done.stderr)
        self.assertRegex(done.stderr, r"(?s)Run a job with the npm archive.*Cannot find module")
        self.assertEqual(os.listdir(folder / "out") + leftovers(), [])
        self.assertEqual(list(folder.glob("tmp/carillon*")), [])
