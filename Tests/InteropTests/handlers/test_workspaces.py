"""A run's workspace on a real worker, and the hosts that a request names."""

import shutil

from modules import NodeCase
from nodes import eventually


class Workspaces(NodeCase):
    def test_a_workspace_lasts_until_the_requeued_run_completes(self):
        self.worker("w1")
        steps = [
            'write -- echo "$CARILLON_RUN" > first',
            'read:write -- grep -x "$CARILLON_RUN" "$CARILLON_WORKSPACE/first" || s=$?; [ "$s" = 1 ]',
        ]
        self.ctl("job", "create", "f", "--workspace", *(f"--step={one}" for one in steps))
        run = self.execute("f")
        self.assertEqual(self.ended(run)["state"], "FAILED")
        (file,) = self.folder.glob("**/workspaces/*/gate/files/first")
        self.assertEqual(file.read_text(), run + "\n")
        self.ctl("execution", "requeue", run)
        eventually("the removal of the workspace", lambda: not file.exists())

        for empty in ("", " "):
            self.ctl("run", "--on", empty, "--target", "all", "--", "true", status=64)
            self.ctl("run", "f", "--on", empty, status=64)
            self.ctl("job", "create", "g", "--command", "true", "--on", empty, status=64)
        self.assertIn("'web9'", self.ctl("run", "--on=web8,web9", "--no-wait", "--", "true").stderr)

    def test_a_cleanup_step_is_warned_that_its_workspace_is_gone(self):
        self.worker("w1")
        self.ctl("job", "create", "gate", "--command", "true")
        self.ctl("job", "disable", "gate")
        steps = [
            "write -- touch first",
            "gate:write",
            "end when=always undoes=all -- echo lost=$CARILLON_WORKSPACE_LOST",
        ]
        self.ctl("job", "create", "f", "--workspace", *(f"--step={one}" for one in steps))
        run = self.execute("f")
        eventually("the second step", lambda: "[gate]" in self.ctl("execution", "list").stdout)
        (file,) = self.folder.glob("**/workspaces/*/gate/files/first")
        shutil.rmtree(file.parents[2])
        self.ctl("job", "enable", "gate")
        self.assertEqual(self.ended(run)["state"], "COMPLETED")
        log = self.ctl("execution", "logs", run)
        self.assertIn("lost=1", log.stdout)
        self.assertIn("runs in an empty directory", log.stdout + log.stderr)
