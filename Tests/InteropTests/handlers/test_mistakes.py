"""A function with a mistake never completes, and its error has the file and the line."""

from modules import PATH, NodeCase, manifest, write
from samples import one_in

# handler, its source, other files, the start of the error, a part of it, what an apply does
MISTAKES = [
    ("a.ts", "export default () => {\n  const a b;\n}", {}, "a.ts:2", "", "refuses"),
    ("a.ts", 'import "./b";\nexport default () => 1', {"b.ts": "1;\n\nlet = = 1"}, "b.ts:3", "", "refuses"),
    ("a.mjs", "export default () => {\n  const a b;\n}", {}, "a.mjs:2", "", "refuses"),
    ("a.mjs", 'import "./b.mjs";\nexport default () => 1', {"b.mjs": "1;\n)"}, "b.mjs:2", "", "refuses"),
    ("a.js#f", "exports.f = () => {\n  const a b;\n}", {}, "a.js:2", "", "refuses"),
    ("a.py#f", "def f(c):\n  return (1 +* 2)", {}, "a.py:2", "syntax", "refuses"),
    ("a.py#f", "import b\ndef f(c): pass", {"b.py": "x = 1\nreturn 1"}, "b.py:2", "return", "refuses"),
    ("a.ts", "export const run = () => 1", {}, "a.ts:1", '"a.ts#run"', "refuses"),
    ("a.mjs#toString", "export default () => 1", {}, "a.mjs:1", "'toString'", "refuses"),
    ("a.js#g", "exports.f = () => 1", {}, "a.js:1", "exports f", "accepts"),
    ("a.ts", "type T = 1;\nexport default 5", {}, "a.ts:2", "not a function", "accepts"),
    ("a.py#g", "def f(c): pass", {}, "a.py:1", "the file defines f", "refuses"),
    ("a.py#f", "import os\ndef f(): pass", {}, "a.py:2", "one argument", "accepts"),
    ("a.ts", 'type T = 1;\nimport x from "./gone";\nexport default () => x', {}, "a.ts:2", "gone", "refuses"),
    ("a.ts", '1;\nimport { x } from "./b";\nexport default () => x', {"b.ts": "export const y = 1"}, "a.ts:2", '"x"', "refuses"),
    ("a.mjs", '1;\nimport x from "gone";\nexport default () => x', {}, "a.mjs:2", "gone", "refuses"),
    ("a.mjs", '1;\nimport { x } from "./b.mjs";\nexport default () => x', {"b.mjs": "export const y = 1"}, "a.mjs:2", "x", "refuses"),
    ("a.js#f", '1;\nrequire("gone");\nexports.f = () => 1', {}, "a.js:2", "gone", "warns"),
    ("a.py#f", "import os\nimport gone\ndef f(c): pass", {}, "a.py:2", "gone", "warns"),
    ("a.ts", "type T = 1;\nexport default () => new Promise(() => {})", {}, "a.ts:2", "can never settle", None),
    ("a.mjs", "await new Promise(() => {});\nexport default () => 1", {}, "a.mjs:2", "can never settle", None),
    ("a.mjs", "1;\nexport default () => process.exit(0)", {}, "a.mjs:2", "exited with code 0", None),
    ("a.py#f", "import sys\ndef f(c): sys.exit(0)", {}, "a.py:2", "exited with code 0", None),
    ("a.py#f", "import os\ndef f(c): os._exit(0)", {}, "a.py:2", "did not return", None),
    ("a.py#f", "import os\nos.execv('/bin/true', ['true'])", {}, "a.py:1", "importing the file did not finish", None),
    ("a.mjs", "1;\nexport default () => process.reallyExit(0)", {}, "a.mjs:2", "did not return", None),
    ("a.mjs", '1;\nimport x from "./b";\nexport default () => x', {"b.js": ""}, "a.mjs:2", "b", "refuses"),
    ("a.mjs", "export default { run() {} }", {}, "a.mjs:1", '"a.mjs#run"', "accepts"),
    ("a.py#f", "class A:\n  def f(c): pass", {}, "a.py:1", "function 'f' not found", "refuses"),
    ("a.py#f", "import os\nfrom b import x\ndef f(c): pass", {"b.py": "y = 1"}, "a.py:2", "'x'", "warns"),
    ("a.mjs", "export default () => { const a = {}; return a.a = a }", {}, "a.mjs:1", "circular", None),
    ("a.mjs", "export default function* () { yield 1 }", {}, "a.mjs:1", "Generator", None),
    ("a.py#f", "import os\ndef f(c): return {1}", {}, "a.py:2", "not JSON serializable", None),
    ("a.mjs", 'export default () => { Promise.reject(Error("lost")) }', {}, "lost", "", None),
    ("a.mjs", 'export default (c) => c.emit("a b")', {}, "invalid event name 'a b'", "", None),
    ("a.py#f", "def f(c): c.emit('a', {1})", {}, "the payload of a is not JSON serializable", "", None),
]  # fmt: skip


class MistakeTests(NodeCase):
    def test_each_mistake_has_its_place(self):
        for handler, source, others, start, part, apply in one_in(3, MISTAKES):
            with self.subTest(handler=handler, source=source):
                end = self.attempt(handler, {handler.split("#")[0]: source} | others)
                self.assertEqual(end["state"], "FAILED")
                self.assertTrue(end["error"].startswith(start), end)
                self.assertIn(part, end["error"])
                if apply:
                    status = 65 if apply == "refuses" else 0
                    said = self.ctl(
                        "module", "apply", end["module"], "--dry-run", status=status
                    ).stderr
                    kind = {
                        "refuses": f"error: {start}",
                        "warns": f"warning: {start}",
                        "accepts": "^$",
                    }
                    self.assertRegex(said, kind[apply])

    def test_a_result_that_is_not_json_is_not_retried(self):
        jobs = {"py": "a.py#f", "js": "a.mjs"}
        files = {
            "a.py": "def f(c): return {1}",
            "a.mjs": "export default () => { const a = []; a.push(a); return a }",
        }
        files["module.json"] = manifest(jobs, retries=3)
        self.ctl("module", "apply", write(self.folder / "m", files))
        self.worker("w", "--worker-path", PATH)
        for job in jobs:
            ended = self.ended(self.execute(job))
            self.assertEqual((ended["state"], ended["attempt"]), ("FAILED", 1))

    def test_a_list_shows_only_the_first_line_of_an_error(self):
        files = {"a.py": "def f(c): raise OSError('summary\\ndetails')"}
        files["module.json"] = manifest({"py": "a.py#f"})
        self.ctl("module", "apply", write(self.folder / "m", files))
        self.worker("w", "--worker-path", PATH)
        execution = self.ended(self.execute("py"))["id"]
        self.assertRegex(self.ctl("execution", "list").stdout, r"summary *\n")
        self.assertIn("details", self.ctl("execution", "get", execution).stdout)

    def test_javascript_that_only_node_reads_is_applied(self):
        files = {
            "a.js": "var package = 1;\nexports.f = () => package",
            "module.json": manifest({"a": "a.js#f"}),
        }
        self.assertEqual(self.ctl("module", "apply", write(self.folder / "m", files)).stderr, "")

    def test_a_dry_run_warns_of_an_attached_job_that_loses_its_file(self):
        folder = write(self.folder / "m", {"a.sh": "true", "module.json": manifest({})})
        self.ctl("module", "apply", folder)
        self.api.ok("POST", "/jobs", {"name": "j", "moduleId": "m", "handler": "a.sh"})
        (folder / "a.sh").unlink()
        self.assertIn("'j' runs a.sh", self.ctl("module", "apply", folder, "--dry-run").stderr)
