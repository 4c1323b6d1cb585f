"""The programs of the Python guides, with the library as pip installs it."""

import re
import shutil
import sys

from library_case import Case, guide, run
from nodes import ROOT

import carillon

PIP = sys.executable, "-m", "pip"
OFFLINE = "--no-deps", "--no-index", "--no-build-isolation", "--no-cache-dir"
BESIDE_STUBS = """
from carillon.v1 import jobs_pb2, jobs_pb2_grpc
from google.rpc import error_details_pb2, status_pb2
import carillon, carillon_handler
print(jobs_pb2.Job.FromString(carillon.Client().ensure_job("beside").SerializeToString()).name)
"""


class Guide(Case):
    def install(self, source):
        site = self.folder / "site"
        run(*PIP, "install", *OFFLINE, "--target", site, source)
        self.assertTrue(
            (site / "carillon/py.typed").exists() and (site / "carillon/api/__init__.pyi").exists()
        )
        return {**self.cluster.client_environment(), "PYTHONPATH": str(site)}

    def test_the_programs_from_a_wheel(self):
        run(*PIP, "wheel", *OFFLINE, ROOT / "proto/python", cwd=self.folder)
        env = self.install(*self.folder.glob("carillon-*.whl"))
        programs = {
            name: text.replace("127.0.0.1:7601", self.cluster.addresses[0])
            for name, text in guide("python", "python-workers").items()
            if name.endswith(".py")
        }
        worker = self.spawn(sys.executable, "-c", programs.pop("worker.py"), env=env)
        self.assertEqual(len(programs), 5)
        for text in programs.values():
            self.assertEqual(
                run(sys.executable, "-c", text, env=env).splitlines(), re.findall("  # (.*)", text)
            )
        worker.terminate()
        self.assertEqual(worker.wait(20), 0)

    def test_from_a_git_url_beside_generated_stubs(self):
        # A repository of its own has what is not committed yet.
        repository = self.folder / "repository"
        shutil.copytree(ROOT / "proto", repository / "proto")
        for words in (
            "init",
            "add .",
            "-c user.name=test -c user.email=test@localhost commit -m all",
        ):
            run("git", *words.split(), cwd=repository, env=self.cluster.client_environment())
        env = self.install(f"git+file://{repository}#subdirectory=proto/python")
        protoc = sys.executable, "-m", "grpc_tools.protoc", "--python_out=.", "--grpc_python_out=."
        run(*protoc, f"-I{ROOT}/proto", *ROOT.glob("proto/carillon/v1/*.proto"), cwd=self.folder)
        self.assertEqual(
            run(sys.executable, "-c", BESIDE_STUBS, env=env, cwd=self.folder), "beside\n"
        )

    def test_its_version_is_the_releases(self):
        self.assertIn(
            f'"{carillon.__version__}"', (ROOT / "Sources/1-Values/Units/Release.swift").read_text()
        )
