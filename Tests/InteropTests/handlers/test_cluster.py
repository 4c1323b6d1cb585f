"""Functions on workers: who gets them, and what is compiled."""

import shutil

from modules import NodeCase, manifest, runtimes, write
from nodes import ROOT, eventually


class WorkerTests(NodeCase):
    def path(self, *names):
        return "--worker-path", runtimes(self.folder / "bin", *names)

    def waits(self, execution):
        found = self.api.ok("GET", f"/executions/{execution}")
        self.assertEqual(
            (found["status"], found["waiting"]["reason"]), ("PENDING", "NO_WORKER"), found
        )
        return found["waiting"]["detail"]

    def test_the_example_runs_emits_and_is_answered(self):
        self.worker("w", *self.path("node", "esbuild"))
        self.assertIn(
            "vmware", self.ctl("module", "apply", ROOT / "cluster/examples/vmware").stdout
        )
        ended = self.ended(self.execute("sync-inventory"))
        self.assertEqual(ended.get("result"), {"machines": 3, "created": 2}, ended)
        answers = [
            one["id"] for one in self.api.ok("GET", "/jobs/on-vm-created/executions")["executions"]
        ]
        self.assertEqual(
            [self.ended(one)["result"]["registered"] for one in answers], ["db-1", "web-2"]
        )
        self.assertEqual(len(self.api.ok("GET", "/events?source=vmware")["events"]), 3)
        again = self.api.ok("POST", "/executions:requeue", {"selection": {"ids": answers[:1]}})
        self.assertEqual(
            self.ended(again["items"][0]["requeuedAs"])["result"], {"registered": "db-1"}
        )

    def test_work_waits_for_its_runtime_and_starts_when_that_is_installed(self):
        self.worker("w", *self.path("node"))
        files = {
            "a.ts": "export default () => 1",
            "b.mjs": "export default () => 2",
            "c.ts": "#!/bin/sh\necho 3 >&3",
        }
        files["module.json"] = manifest({"a": "a.ts", "b": "b.mjs", "c": "c.ts"})
        self.ctl("module", "apply", write(self.folder / "m", files))
        waiting = self.execute("a")
        self.assertEqual([self.ended(self.execute(job))["result"] for job in "bc"], [2, 3])
        self.assertRegex(
            self.waits(waiting), r"'a\.ts' is a typescript function.*esbuild.*; worker 'w' \("
        )
        self.path("esbuild")
        ended = self.ended(waiting)
        self.assertEqual((ended["result"], ended["attempt"]), (1, 1))

    def test_a_bundle_is_compiled_once_also_across_a_restart(self):
        calls = self.folder / "calls"
        counting = f'#!/bin/sh\n[ "$1" = --version ] || echo >>{calls}\nexec {shutil.which("esbuild")} "$@"'
        flags = (*self.path("node"), "--slots", "8")
        write(self.folder / "bin", {"esbuild": counting})
        files = {"a.ts": "export default (c) => c.payload", "module.json": manifest({"a": "a.ts"})}
        self.ctl("module", "apply", write(self.folder / "m", files))
        executions = [self.execute("a", number) for number in range(8)]
        worker = self.worker("w", *flags)
        self.assertEqual([self.ended(one)["result"] for one in executions], list(range(8)))
        worker.stop()
        self.worker("w", *flags)
        self.assertEqual(self.ended(self.execute("a", 8))["result"], 8)
        self.assertEqual(calls.read_text(), "\n")
        (compiled,) = (self.folder / "w/bundles").glob("*/handler.mjs")
        compiled.chmod(0o644)
        compiled.write_text("export default () => 'tampered'")
        self.assertEqual(self.ended(self.execute("a", 9))["result"], 9)

    def test_an_attempt_is_cancelled_while_it_waits_for_the_compiler(self):
        started = self.folder / "started"
        hanging = f'#!/bin/sh\n[ "$1" != --version ] || {{ echo 0.17.0; exit; }}\n: >{started}\nexec /bin/sleep 100'
        write(self.folder / "bin", {"esbuild": hanging})
        self.worker("w", *self.path("node"))
        files = {"a.ts": "export default () => 1", "module.json": manifest({"a": "a.ts"})}
        self.ctl("module", "apply", write(self.folder / "m", files))
        execution = self.execute("a")
        eventually("the compiler", started.exists)
        self.api.ok("POST", f"/executions/{execution}:cancel", {})
        self.assertEqual(self.ended(execution)["status"], "CANCELLED")
        self.assertNotIn("did not report", self.ended(execution).get("error", ""))

    def test_a_mistake_that_no_apply_has_checked_fails_with_its_place(self):
        self.worker("w", *self.path("node", "esbuild"))
        files = {"a.ts": "1;\nconst a b;", "module.json": manifest({"a": "a.ts"})}
        self.ctl("module", "apply", write(self.folder / "m", files), "--no-check")
        ended = self.ended(self.execute("a"))
        self.assertEqual((ended["status"], ended["error"][:7]), ("FAILED", "a.ts:2:"))

    def test_a_manifest_may_have_comments_last_commas_and_no_name(self):
        text = """
            { // by "hand"
              "description": null, /* none, yet */
              "capabilities": {"jobs": {"handlers": [
                {"name": "a", "handler": "a.sh", "timeout": 300000.0, "config": {"url": "http://a/*,]"},},
              ]}},
            }
            """
        folder = write(self.folder / "VM Tools", {"module.json": text, "a.sh": "true"})
        self.ctl("module", "apply", ".", cwd=folder)
        job = self.api.ok("GET", "/jobs/a")
        self.assertEqual(
            (job["moduleId"], job["timeout"], job["config"]),
            ("vm-tools", 300000, {"url": "http://a/*,]"}),
        )
        self.assertEqual(self.api.ok("GET", "/modules/vm-tools")["manifest"]["name"], "vm-tools")
        write(folder, {"module.json": text.replace('"timeout"', '"timeot"')})
        self.assertIn("module.json:4:", self.ctl("module", "validate", folder, status=65).stdout)
