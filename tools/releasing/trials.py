"""Installs each artifact as a user would, outside the checkout, and runs a job with it.

Every job prints the version of the code that runs it. A trial that cannot run raises an error, like one that fails.
"""

import os
import shlex
import shutil
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import nodes
from artifacts import new_venv, npm
from commands import ROOT, ReleaseError, run
from image_engines import Engines

TIMEOUT = "--timeout=120s"
CREATE_JOB = TIMEOUT, "job", "create", "trial", "--command", 'echo "ran on $(clusterd --version)."'
RUN_JOB = "execution", "run", "trial", "--wait", TIMEOUT
PYTHON_PROGRAM = """
import threading
import carillon

worker = carillon.Worker()
worker.handler("in-python")(lambda context: carillon.__version__)
thread = threading.Thread(target=worker.run, daemon=True)
thread.start()
with carillon.Client() as client:
    client.apply_job("in-python")
    print(f"ran on {client.result(client.enqueue('in-python'), timeout=120)}.")
worker.stop()
thread.join()
"""
NODE_PROGRAM = """
import { createRequire } from "node:module";
import { Client, Worker } from "carillon";

const { version } = createRequire(import.meta.url)("carillon/package.json");
new Worker({ handlers: { "in-node": () => version } }).run();
const client = new Client();
await client.applyJob("in-node", {});
console.log(`ran on ${await client.result(await client.enqueue("in-node"), { timeout: 120 })}.`);
process.exit(0);
"""


class Trials:
    def __init__(self, version: str, work: Path, engines: Engines) -> None:
        self.version, self.work, self.engines = version, work, engines

    def _expect(self, printed: str) -> None:
        expected = f"ran on {self.version}."
        if expected not in printed:
            raise ReleaseError(f"the job did not print '{expected}', but:\n{printed}")

    def _run_job(self, clusterctl: Callable[..., str]) -> None:
        clusterctl(*CREATE_JOB)
        self._expect(clusterctl(*RUN_JOB))

    def _in_bare_root(self, file: Path, download: str, install: str) -> None:
        """`download` runs with the network, and `install` runs under systemd without it."""
        root = os.environ.get("CARILLON_TEST_ROOT") or str(ROOT / ".build/bare-root")
        run(ROOT / "Tests/PackageTests/bare-root", root, "systemd")
        # The module reads these when it is imported.
        settings = {"WORK": str(self.work), "ROOT": root, "BIN": "", "DEB": "", "ALL": "no"}
        os.environ.update({f"CARILLON_TEST_{name}": value for name, value in settings.items()})
        from machine import Machine

        machine = Machine("trial", [Path(root).resolve()])
        try:
            shutil.copy(file, machine.root / "srv")
            shutil.copy("/etc/resolv.conf", machine.root / "etc")
            machine.sh(f"apt-get update; {download}")
            machine.boot().sh(f"{install}; carillon-start --found")
            self._run_job(lambda *words: machine.sh(shlex.join(["clusterctl", *words])))
        finally:
            machine.discard()

    def deb(self, file: Path) -> None:
        install = "apt install --no-install-recommends ./carillon_*.deb"
        self._in_bare_root(file, f"{install} --download-only", install)

    def tar(self, file: Path) -> None:
        unpack = "apt install tzdata xz-utils; tar -xf carillon-*.tar.*"
        self._in_bare_root(file, unpack, "carillon-*/install --service")

    @contextmanager
    def _node(self, programs: Path) -> Iterator[dict[str, str]]:
        """Yields the environment for the clients of a node that runs no jobs itself."""
        with nodes.Cluster(1, "--workers", 0, programs=programs) as cluster:
            variables = cluster.start().client_environment()
            yield {name: value for name, value in variables.items() if name != "PYTHONPATH"}

    def wheel(self, file: Path, programs: Path) -> None:
        python = new_venv(self.work / "python-project", file)
        with self._node(programs) as env:
            printed = run(python, "-I", "-c", PYTHON_PROGRAM, env=env, cwd=self.work, timeout=300)
        self._expect(printed)

    def npm_archive(self, file: Path, programs: Path) -> None:
        project = self.work / "node-project"
        project.mkdir()
        (project / "package.json").write_text("{}")
        (project / "main.mjs").write_text(NODE_PROGRAM)
        run(*npm(self.work), "install", file, cwd=project)
        with self._node(programs) as env:
            self._expect(run("node", "main.mjs", env=env, cwd=project, timeout=300))

    def image(self, name: str) -> None:
        docker = self.engines.docker
        container = run(*docker, "create", "--pull=never", "--network=none", name, "dev")
        try:
            run(*docker, "start", container)
            self._run_job(lambda *words: run(*docker, "exec", container, "clusterctl", *words))
        except ReleaseError as error:
            log = run(*docker, "logs", "--tail=20", container, stderr=subprocess.STDOUT)
            raise ReleaseError(f"{error}\nThe container's log:\n{log}") from None
        finally:
            run(*docker, "rm", "--force", "--volumes", container)

    def chart(self, file: Path, image_archive: Path, image_name: str) -> None:
        """Sets no image, which proves that the chart's default is the image of this release."""
        namespace = f"carillon-release-{os.getpid()}"
        values = ["nodes.replicas=1", "workers.replicas=1", "pods.enabled=false"]
        values += [f"{part}.resources.requests.cpu=10m" for part in ("nodes", "workers")]
        # Unlike Docker, containerd does not read compressed archives.
        plain = self.work / "image.tar"
        with open(plain, "wb") as stream:
            run("gzip", "--decompress", "--stdout", image_archive, stdout=stream)
        with ExitStack() as cleanup:
            prefix = cleanup.enter_context(self.engines.kubernetes(plain, image_name))
            kubectl = *prefix, "kubectl", f"--namespace={namespace}"
            run(*kubectl, "create", "namespace", namespace)
            cleanup.callback(run, *kubectl, "delete", "namespace", namespace)
            install = *prefix, "helm", f"--namespace={namespace}", "install", "carillon", file
            try:
                run(*install, "--set", ",".join(values), "--wait", "--timeout=8m")
                admin = *kubectl, "exec", "deployment/carillon-admin", "--", "clusterctl"
                self._run_job(lambda *words: run(*admin, *words))
            except ReleaseError as error:
                state = run(*kubectl, "get", "pods,events")
                raise ReleaseError(f"{error}\nThe state of Kubernetes:\n{state}") from None
