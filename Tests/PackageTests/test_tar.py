"""The tar on the glibc of RHEL 9, in a root that has no other libraries."""

import filecmp
import http.server
import json
import os
import shutil
import ssl
import threading
import unittest
from pathlib import Path

from machine import ALL, BIN, ENVIRONMENT, REPOSITORY, WORK, run
from nodes import Cluster, free_port

PROGRAMS = ["clusterd", "clusterctl", "failover"]
JOB = {"name": "greet", "handler": "greet.sh"}
MODULE = {"name": "hello", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [JOB]}}}
# Stands in for each program, and needs a function of glibc 2.36 beside one that can be rebound.
TOO_NEW = """#include <libgen.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
int main(int count, char **words) {
  char path[4096];
  snprintf(path, sizeof path, "%s/%s", BIN, basename(words[0]));
  execv(path, words);
  return arc4random() + hypotf(count, count);
}
"""


def package(out: Path, programs: Path = BIN, checkout: Path = REPOSITORY, **options) -> str:
    flags = ["--out", out, "--bin", programs, "--only", "tar", "--compression", "none"]
    return run(checkout / "tools/package", *flags, **options)


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.bodies.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class OnGlibc234(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.tar = Path(package(WORK / "tar").splitlines()[-1])
        pins = Path(__file__).with_name("old-glibc.txt")
        fetched = Path(run(REPOSITORY / "cluster/package/conda-forge", pins).splitlines()[-1])
        (glibc,) = fetched.glob("*/*/sysroot")
        cls.root = WORK / "glibc-2.34"
        cls.tree = cls.root / "opt/carillon"
        for folder in "opt/carillon usr/bin usr/share etc/pki/tls/certs proc dev tmp root".split():
            (cls.root / folder).mkdir(parents=True)
        (cls.root / "bin").symlink_to("usr/bin")
        shutil.copytree(glibc / "lib64", cls.root / "lib64")
        shutil.copy(glibc / "usr/bin/getconf", cls.root / "usr/bin")
        shutil.copy("/bin/dash", cls.root / "usr/bin/sh")
        run("cp", "-a", "/usr/share/zoneinfo", cls.root / "usr/share")
        run("tar", "-xf", cls.tar, "-C", cls.tree, "--strip-components=1")
        (cls.root / "etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")

        cls.address = f"127.0.0.1:{free_port()}"
        node = f"clusterd --name n1 --listen {cls.address} --data /data --found --workers 1"
        # A chroot has no namespaces in which the node could hide its keys.
        node += " --worker-isolation none"
        cluster = cls.enterClassContext(Cluster(0))
        cluster.environment = ENVIRONMENT
        cluster.spawn("n1", *cls.inside(f"{node} >/log 2>&1"))
        cls.sh("clusterctl member list --wait-voters 1 --timeout 90s")

    @classmethod
    def inside(cls, script: str) -> list[str]:
        """The loader resolves every symbol at once, so one that is missing cannot go unnoticed."""
        enter = """mount --bind "$0" "$0" && mount -t proc proc "$0/proc" &&
            mount --rbind /dev "$0/dev" && exec chroot "$0" /bin/sh -ec "$1" """
        variables = f"PATH=/opt/carillon/bin:/bin LD_BIND_NOW=1 CARILLON_ENDPOINTS={cls.address}"
        namespaces = ["unshare", "--mount", "--pid", "--kill-child"]
        return [*namespaces, "sh", "-c", enter, str(cls.root), f"export {variables}; {script}"]

    @classmethod
    def sh(cls, script: str) -> str:
        try:
            return run(*cls.inside(script), env=ENVIRONMENT)
        except AssertionError as error:
            error.add_note(f"the node's log:\n{(cls.root / 'log').read_text()}")
            raise

    def test_a_node_runs_a_command(self):
        output = self.sh(
            """clusterctl --timeout 90s job create version --command 'getconf GNU_LIBC_VERSION'
            clusterctl execution run version --wait --timeout 90s"""
        )
        self.assertRegex(output, r"glibc 2\.34\nCOMPLETED")

    def test_clusterctl_finds_the_bundled_rocksdb_when_it_restores_a_backup(self):
        output = self.sh(
            """clusterctl backup save /backup --timeout 90s
            clusterctl backup restore /backup --data /restored --name n1 --address 127.0.0.1:1"""
        )
        self.assertIn("restored into /restored", output)

    def test_a_node_runs_the_handler_of_a_module(self):
        module = self.root / "hello"
        module.mkdir()
        (module / "module.json").write_text(json.dumps(MODULE))
        (module / "greet.sh").write_text('#!/bin/sh\necho \'{"said": "hello"}\' >&3\n')
        (module / "greet.sh").chmod(0o755)
        output = self.sh(
            """clusterctl module apply /hello --timeout 90s
            clusterctl execution run greet --wait --timeout 90s"""
        )
        self.assertIn('result {"said": "hello"}', output)

    def test_a_webhook_trusts_the_authorities_where_red_hat_keeps_them(self):
        self.sh("clusterctl cert init /pki --node receiver=127.0.0.1")
        shutil.copy(self.root / "pki/authority.pem", self.root / "etc/pki/tls/certs/ca-bundle.crt")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        keys = self.root / "pki/receiver"
        context.load_cert_chain(keys / "certificate.pem", keys / "key.pem")
        server = http.server.HTTPServer(("127.0.0.1", 0), Receiver)
        server.socket, server.bodies = context.wrap_socket(server.socket, server_side=True), []
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.sh(
            f"""clusterctl notification setup --allow 127.0.0.1 --timeout 90s
            clusterctl notification channel create pager --url https://127.0.0.1:{server.server_port}/ --timeout 90s
            clusterctl notification test pager --timeout 90s"""
        )
        self.assertEqual(len(server.bodies), 1)

    def test_every_file_loads(self):
        self.sh(
            """failover --help
            for library in /opt/carillon/lib/carillon/*; do
              LD_TRACE_LOADED_OBJECTS=1 /lib64/ld-linux-x86-64.so.2 --library-path "${library%/*}" "$library"
            done >/loaded 2>&1"""
        )
        self.assertNotIn("not found", (self.root / "loaded").read_text())

    def test_the_installer_names_the_glibc_and_each_library_has_its_terms(self):
        self.assertIn("with glibc 2.34 or newer", (self.tree / "install").read_text())
        terms = self.tree / "share/doc/carillon/libraries"
        for name, words in [
            ("conda-forge-libgcc", "GCC RUNTIME LIBRARY EXCEPTION"),
            ("conda-forge-libstdcxx", "GCC RUNTIME LIBRARY EXCEPTION"),
            ("conda-forge-libarchive", "Tim Kientzle"),
            ("conda-forge-libxml2-16", "Daniel Veillard"),
            ("conda-forge-libiconv", "LESSER GENERAL PUBLIC LICENSE"),
            ("GPL-3", "GENERAL PUBLIC LICENSE"),
            ("libcurl4", "Daniel Stenberg"),
            ("libyaml-0-2", "Kirill Simonov"),
        ]:
            self.assertIn(words, (terms / name).read_text(), name)

    @unittest.skipUnless(ALL, "--all")
    def test_another_checkout_makes_the_same_bytes(self):
        # The copy has another path and its own download of the libraries.
        copy = WORK / "another checkout"
        copy.mkdir()
        sources = [REPOSITORY / ".git", *REPOSITORY.glob("[!.]*")]
        run("cp", "-a", *sources, copy)
        environment = {**os.environ, "CARILLON_BUILD_DIR": ""}
        again = package(WORK / "again", checkout=copy, umask=0o077, env=environment)
        self.assertTrue(filecmp.cmp(self.tar, again.splitlines()[-1], shallow=False))


class AFileThatNeedsMore(unittest.TestCase):
    def test_packaging_fails_and_names_the_file_and_the_symbol(self):
        programs, out = WORK / "too-new", WORK / "too-new/out"
        programs.mkdir()
        (programs / "main.c").write_text(TOO_NEW)
        libraries = ["-Wl,--no-as-needed", "-lrocksdb", "-lm"]
        for name in PROGRAMS:
            run("cc", f'-DBIN="{BIN}"', "-o", name, "main.c", *libraries, cwd=programs)
        output = package(out, programs=programs, status=1)
        self.assertIn("bin/clusterd needs GLIBC_2.36 for arc4random\n", output)
        self.assertNotIn("hypotf", output)
        self.assertEqual(list(out.iterdir()), [])
