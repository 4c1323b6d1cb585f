"""The module cluster/examples/git-sync, on three nodes with TLS, access control and a bare repository."""

import hmac
import json
import os
import re
import shutil
import unittest

from nodes import BIN, ROOT, Cluster, eventually
from rest_api import API

PAGE = (ROOT / "docs/guides/job-files.md").read_text()
(SETUP,) = re.findall(r"```bash\n(.*?)```", PAGE, re.DOTALL)


class GitSync(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(3, console=True, key=True, tls=True))
        self.cluster.environment["PATH"] = f"{BIN}:{os.environ['PATH']}"
        self.cluster.start()
        self.folder, self.token = self.cluster.directory, ""
        self.token = re.search(r"cl_\w+", self.shell("clusterctl access enable"))[0]
        self.shell("git init --bare jobs.git; git init -b main work; mkdir -p work/jobs/db")
        module = shutil.copytree(ROOT / "cluster/examples/git-sync", self.folder / "git-sync")
        shutil.copy(self.cluster.authority, module)
        text = (module / "module.yaml").read_text()
        text = text.replace("https://git.example.org/ops", f"file://{self.folder}")
        text = text.replace("127.0.0.1:7600", self.cluster.endpoints)
        # Only the end of the test lets the schedule fire.
        (module / "module.yaml").write_text(text.replace("*/5 * * * *", "@every 1000h"))
        self.shell(SETUP)
        flags = ["--token-file", "worker.token", "--label", "role=git-sync"]
        self.cluster.add_worker("sync", *flags, "--worker-environment", "PATH")

    def shell(self, script, status=0, token=""):
        done = self.cluster.run("sh", "-ec", script, token=token or self.token, statuses=[status])
        return done.stdout + (done.stderr if status else "")

    def push(self, edit):
        self.shell(f"""(cd work/jobs; {edit}); cd work; git add -A
            git -c user.name=test -c user.email=test@example.org commit -m change
            git push ../jobs.git main""")

    def hook(self, key):
        signature = {"X-Hub-Signature-256": "sha256=" + hmac.new(key, b"{}", "sha256").hexdigest()}
        api = API(self.cluster.nodes["n2"].console_port)
        return api.ask_patiently("POST", "/modules/git-sync/hooks/push", b"{}", signature).status

    def owned(self):
        return sorted(self.shell("clusterctl job list --filter 'owner = git' -o name").split())

    def check_other_roles(self):
        ops, ci = (
            self.shell(f"clusterctl access grant {who} -o name").strip()
            for who in ("ops operator", "ci viewer")
        )
        attach = "clusterctl job create x --module git-sync --secret git-sync/token --command id"
        self.assertIn("admin-only secret", self.shell(attach, 77, ops))
        self.shell("echo long-enough | clusterctl secret set late --module git-sync")
        close = "clusterctl secret update late --admin-only 2>&1"
        self.assertIn("replace the value", self.shell(close))
        self.assertNotIn("replace the value", self.shell(close))

        (self.folder / "new.yaml").write_text(
            "name: new\ncommand: date\nsecrets: [{name: git-sync/hook}]"
        )
        apply = "clusterctl job apply -f work/jobs --owner git --prune"
        self.shell(f"{apply} --check", token=ci)
        self.assertIn("reserved for hooks", self.shell(f"{apply} -f new.yaml --check", 1, ops))
        self.assertNotIn("reserved for hooks", self.shell(f"{apply} -f new.yaml --check", 1, ci))
        self.shell(f"{apply} -f new.yaml --yes", 77, ci)

    def test_jobs_follow_the_repository(self):
        self.push("for job in a b c d; do printf 'name: %s\ncommand: date' $job > $job.yaml; done")
        self.assertEqual(self.hook(b"wrong"), 401)
        self.assertEqual(self.hook((self.folder / "hook.txt").read_bytes().strip()), 200)
        eventually("the hook's sync", lambda: self.owned() == list("abcd"), 90)
        commit = self.shell("git -C work rev-parse HEAD")[:12]
        self.assertIn(commit, self.shell("clusterctl job history a"))
        self.check_other_roles()

        (self.folder / "private.yaml").write_text("name: private\ncommand: date")
        for edit, words in [
            ("rm b.yaml c.yaml d.yaml", "3 of 4 jobs"),
            ("printf '\nschedule: */5 * * * *' >> a.yaml; rm d.yaml", "a.yaml, line 3"),
            (f"ln -s {self.folder}/private.yaml", "private.yaml, line 1"),
            (
                f"rm d.yaml; mkdir s; git update-index --add --cacheinfo 160000,{'1' * 40},jobs/s",
                "submodule jobs/s:",
            ),
        ]:
            self.push(edit)
            self.shell("clusterctl run git-sync --wait", status=1)
            self.assertIn(words, self.shell("clusterctl logs git-sync 2>&1"))
            self.assertEqual(self.owned(), list("abcd"))
            self.push("git revert --no-commit HEAD")

        for edit in "update a --command first", "rollback a --to 1", "update a --command edited":
            self.assertIn("the next sync", self.shell(f"clusterctl job {edit} 2>&1"))
        self.push("mv b.yaml db; rm d.yaml")
        self.shell("clusterctl job update git-sync --schedule '@every 1s'")
        eventually("the scheduled sync", lambda: self.owned() == list("abc"), 90)
        self.assertEqual(json.loads(self.shell("clusterctl job get a -o json"))["command"], "date")
