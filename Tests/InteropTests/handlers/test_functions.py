"""What a function gets, what it may import, and how it ends; through `module run`."""

import gzip
import json
import zipfile
from concurrent.futures import ThreadPoolExecutor

from modules import Case, ctl, manifest, write


class ContextTests(Case):
    FLAGS = ("--payload", '{"n": "ü"}', "--due", "2027-01-02T03:04:05Z")
    SEEN = {"payload": {"n": "ü"}, "config": {"a": 1}, "event": None, "attempt": 1, "job": "job"}
    SEEN |= {"is_last_attempt": True}

    def check(self, end):
        self.assertEqual(end["result"].pop("due")[:19], "2027-01-02T03:04:05", end)
        self.assertEqual(end["result"], self.SEEN)
        self.assertEqual(end["events"][0].pop("notBeforeTime")[:19], "2027-01-02T03:04:05")
        self.assertEqual(end["events"], [{"name": "a.b", "payload": [1], "key": "k"}])
        self.assertIn("40 %  half", end["log"])

    def test_typescript(self):
        source = """
            enum Percent { Some = 40 }
            export default async function ({ payload, config, event, attempt, job, due, ...rest }: any) {
              rest.progress(Percent.Some, "half");
              rest.emit("a.b", [1], { key: "k", notBefore: due });
              return { payload, config, event: event ?? null, attempt, job, due,
                       is_last_attempt: rest.isLastAttempt };
            }
            """
        self.check(self.attempt("a.mts", {"a.mts": source}, *self.FLAGS, config={"a": 1}))

    def test_node_gets_only_large_integers_as_bigint(self):
        large = 2**60 + 1
        payload = [large, -large, 2**53 - 1, 0.1234567890123456, f'"{large}', {"startsWith": 1}]
        kinds = ["bigint", "bigint", "number", "number", "string", "object"]
        result = "[c.payload.map((one) => typeof one), c.payload, c.config.a]"
        function = f"(c) => (c.emit('a.b', c.payload), {result})"
        for file, source in [
            ("a.ts", f"export const go = {function}"),
            ("a.cjs", f"module.exports = {{ go: {function} }}"),
        ]:
            flags = "--payload", json.dumps(payload)
            end = self.attempt(f"{file}#go", {file: source}, *flags, config={"a": large})
            self.assertEqual(end["result"], [kinds, payload, large])
            self.assertEqual(end["events"][0]["payload"], payload)
            self.assertNotIn("warning", end["log"])

    def test_python(self):
        source = """
            async def go(c):
                c.progress(40, "half")
                c.emit("a.b", [1], key="k", not_before=c.due)
                names = ("payload", "config", "event", "attempt", "job", "is_last_attempt")
                return {name: getattr(c, name) for name in names} | {"due": c.due.isoformat()}
            """
        self.check(self.attempt("a.py#go", {"a.py": source}, *self.FLAGS, config={"a": 1}))

    def test_the_scheduled_time_has_its_local_date(self):
        due = "2027-01-02T00:30:00+01:00"
        for handler, source, seen in [
            ("a.py#go", "def go(c): return c.due.isoformat()", due),
            ("a.mjs#go", "export const go = (c) => c.dueDate", due[:10]),
        ]:
            files = {handler.split("#")[0]: source}
            self.assertEqual(self.result(handler, files, "--due", due), seen)

    def test_python_converts_annotated_types(self):
        source = """
            from __future__ import annotations
            import dataclasses, datetime, fractions
            from carillon_handler import Context, register_type
            register_type(fractions.Fraction, str)
            @dataclasses.dataclass
            class Order:
                day: datetime.date
            def go(c: Context[Order]):
                c.emit("order:seen", c.payload)
                return [c.payload, fractions.Fraction(1, c.payload.day.day)]
            """
        result = self.result("a.py#go", {"a.py": source}, "--payload", '{"day": "2027-01-02"}')
        self.assertEqual(result, [{"day": "2027-01-02"}, "1/2"])

    def test_an_event_must_satisfy_its_emitters_schema(self):
        module = json.loads(manifest({"pay": "a.py#f"}))
        emitter = {"event": "paid", "schema": {"properties": {"n": {"type": "number"}}}}
        module["capabilities"]["events"]["emitters"] = [emitter]
        files = {"a.py": "def f(c): c.emit('paid', c.payload)", "module.json": json.dumps(module)}
        command = "module", "run", write(self.folder / "m", files), "--payload"
        ctl(*command, '{"n": 1}')
        self.assertIn("schema: payload/n", ctl(*command, '{"n": "1"}', status=1).stdout)

    def test_spellings(self):
        for handler, source in {
            "a.mjs": "export default () => 7",
            "a.ts#run": "export const run = async (): Promise<number> => 7",
            "a.js#default": "module.exports = async () => 7",
            "a.js#run": "module.exports = { other: 1, run: () => 7 }",
            "b.js#run": "export async function run() { return 7 }",
            "a.cjs#default": "exports.default = () => 7",
            "a.cts#run": "module.exports = { run: (): number => 7 }",
            "a.ts#default": "#!/usr/bin/env false\nexport default () => 7",
        }.items():
            with self.subTest(handler):
                self.assertEqual(self.result(handler, {handler.split("#")[0]: source}), 7)

    def test_an_exception_is_the_error_and_publishes_nothing(self):
        for handler, source, line in [
            (
                "a.ts",
                'type T = 1;\nexport default (c) => {\n c.emit("a");\n throw Error("no\\nway") }',
                "a.ts:4",
            ),
            ("a.py#f", 'def f(c):\n c.emit("a")\n raise OSError("no\\nway")', '"a.py", line 3'),
        ]:
            with self.subTest(handler):
                end = self.attempt(handler, {handler.split("#")[0]: source})
                self.assertEqual(
                    (end["state"], end["error"], end.get("events")), ("FAILED", "no\nway", None)
                )
                self.assertIn(line, end["log"])

    def test_the_signal_comes_at_the_timeout(self):
        sources = {
            "a.mjs": """export default async ({ signal, log }) => {
                setInterval(() => {}, 1000);
                await new Promise((resolve) => signal.addEventListener("abort", resolve));
                log("told");
              }""",
            "a.py#f": "def f(c):\n c.signal.wait()\n c.log('told')",
            "b.py#f": "import asyncio\nasync def f(c):\n try: await asyncio.sleep(60)\n finally: c.log('told')",
        }

        def attempt(handler):
            return self.attempt(handler, {handler.split("#")[0]: sources[handler]}, timeout="8s")

        # The timeout must outlast a slow start of the runtime, so the attempts wait for it together.
        with ThreadPoolExecutor() as pool:
            ends = list(pool.map(attempt, sources))
        for handler, end in zip(sources, ends, strict=True):
            with self.subTest(handler):
                self.assertEqual((end["state"], end["exitCode"]), ("TIMEOUT", 1), end)
                self.assertIn("told", end["log"])
                if handler.startswith("b"):
                    self.assertIn("; b.py:3: the function was cancelled", end["error"])

    def test_open_timers_do_not_delay_the_end_and_no_output_is_lost(self):
        source = """export default () => {
            setInterval(() => {}, 1000);
            for (let line = 0; line < 2000; line++) console.log(line, "x".repeat(200));
            return "y".repeat(500_000);
          }"""
        end = self.attempt("a.mjs", {"a.mjs": source})
        self.assertEqual((len(end["result"]), end["log"].count("x" * 200)), (500_000, 2000))

    def test_open_files_are_written_before_the_attempt_ends(self):
        source = f"""
            import gzip, os, threading, zipfile
            os.chdir("{self.folder}")
            files, archive = [open("a", "w"), gzip.open("b", "wt")], zipfile.ZipFile("c", "w")
            threading.Thread(target=open(os.pipe()[0]).read).start()
            def f(c):
                archive.writestr("x", "paid")
                for file in files: file.write("paid")
            """
        self.result("a.py#f", {"a.py": source})
        self.assertEqual((self.folder / "a").read_text(), "paid")
        self.assertEqual(gzip.decompress((self.folder / "b").read_bytes()), b"paid")
        with zipfile.ZipFile(self.folder / "c") as archive:
            self.assertEqual(archive.read("x"), b"paid")

    def test_a_write_that_fails_after_the_return_fails_the_attempt(self):
        for handler, source in {
            "a.py#f": "file = open('/dev/full', 'w')\ndef f(c): file.write('paid')",
            "a.cjs#f": "exports.f = () => require('fs').createWriteStream('/dev/full').write('paid')",
        }.items():
            end = self.attempt(handler, {handler.split("#")[0]: source})
            self.assertIn("no space left", end["error"].lower())

    def test_a_function_that_sets_an_exit_code_fails(self):
        end = self.attempt("a.mjs", {"a.mjs": "export default () => { process.exitCode = 3 }"})
        self.assertEqual(end.get("error"), "a.mjs:1: the function set process.exitCode to 3")
        source = "process.exitCode = 3;\nexport default () => 1"
        self.assertEqual(self.result("a.mjs", {"a.mjs": source}), 1)

    def test_node_starts_under_a_memory_limit_and_is_held_to_it(self):
        limit = {"resources": {"memoryBytes": 256 << 20}}
        self.assertEqual(self.result("a.mjs", {"a.mjs": "export default () => 1"}, **limit), 1)
        source = "export default () => { const all = Buffer.alloc(5e8, 1); for (;;) all[0]++ }"
        self.assertEqual(self.attempt("a.mjs", {"a.mjs": source}, **limit)["state"], "MEMORY")


class ImportTests(Case):
    def test_a_computed_import_loads_typescript_that_shares_the_handlers_state(self):
        files = {
            "a.ts": """
                import { load, state } from "./lib/load";
                class Feed { import(text: string) { return text } }
                state.n = await Promise.resolve(7);
                export default async () => [
                  ...(await Promise.all(["./b.js", "./b.ts", "./b", "./c.mjs", "dep", "./d"].map(load))),
                  await load(new URL("lib/b.ts", import.meta.url)),
                  new Feed().import("import(x)"),
                ];
                """,
            "lib/load.ts": """
                export const state = await Promise.resolve({ n: 0 });
                export const load = (name) => import(name).then((one) => one.n, (error) => error.code);
                """,
            "lib/b.ts": 'import { state } from "./load"; export const n: number = state.n++;',
            "lib/c.mjs": "export const n = 1;",
            "node_modules/dep/index.js": "exports.n = 2;",
            "unused.ts": 'import "./a"; throw new Error("it ran");',
            "tool.ts": 'import "./broken";',
            "broken.ts": 'import "not-installed";',
        }
        expected = [7, 7, 7, 1, 2, "ERR_MODULE_NOT_FOUND", 7, "import(x)"]
        self.assertEqual(self.result("a.ts", files), expected)

    def test_typescript_imports_files_json_aliases_and_packages(self):
        files = {
            "jobs/a.ts": """
                import { readFileSync } from "node:fs";
                import { shout } from "old";
                import modern from "modern";
                import data from "../data.json";
                import { beside } from "@lib/beside";
                import { two } from "../lib/two.js";
                const own = await Promise.resolve(readFileSync(new URL("own.txt", import.meta.url), "utf8"));
                export default async () => [shout(), modern, data.n, beside, two, own];
                """,
            "jobs/own.txt": "own",
            "data.json": '{"n": 1}',
            "tsconfig.json": '{"compilerOptions": {"baseUrl": ".", "paths": {"@lib/*": ["lib/*"]}}}',
            "lib/two.ts": "export const two: number = 2;",
            "lib/beside.txt": "beside",
            "lib/beside.ts": """
                import fs from "fs";
                export const beside = fs.readFileSync(new URL("beside.txt", import.meta.url), "utf8");
                """,
            "node_modules/old/index.js": """
                const fs = require("fs");
                const name = ["./", "late"].reverse().reverse().join("");
                module.exports = {
                  driver: () => require("not-installed"),
                  shout: () => fs.readFileSync(__dirname + "/word.txt", "utf8") + require(name),
                };
                """,
            "node_modules/old/word.txt": "hey",
            "node_modules/old/late.js": 'module.exports = "!"',
            "node_modules/modern/package.json": '{"type": "module", "exports": "./main.js"}',
            "node_modules/modern/main.js": 'export default import.meta.url.split("/").slice(-2).join("/")',
        }
        self.assertEqual(
            self.result("jobs/a.ts", files), ["hey!", "modern/main.js", 1, "beside", 2, "own"]
        )

    def test_typescript_has_what_node_gives_a_module(self):
        source = """
            import { createRequire } from "node:module";
            if (require.main === module) throw Error("it is no script");
            const tail = (name: string) => import.meta.resolve(name).split("/").slice(-2).join("/");
            const sloppy = createRequire(import.meta.url)("sloppy");
            export default () => [tail("sloppy"), tail("fs"), tail("./x/y"), sloppy, "😀".slice(0, 1)];
            """
        files = {"a.ts": source, "node_modules/sloppy/index.js": "leak = 1; module.exports = leak"}
        self.assertEqual(
            self.result("a.ts", files), ["sloppy/index.js", "node:fs", "x/y", 1, "\ufffd"]
        )

    def test_typescript_keeps_names_that_resemble_the_compilers(self):
        files = {
            "a.ts": 'import all from "rolled"; export default () => all',
            "node_modules/rolled/part.js": "exports.__require = () => 1; exports.__require2 = 2",
            "node_modules/rolled/late.js": "module.exports = 3",
            "node_modules/rolled/index.js": """
                const { __require, __require2 } = require("./part.js");
                const late = require(["./", "late"].reverse().reverse().join(""));
                module.exports = [__require(), __require2, late, "__require()"];
                """,
        }
        self.assertEqual(self.result("a.ts", files), [1, 2, 3, "__require()"])

    def test_a_python_file_does_not_replace_a_standard_module(self):
        files = {
            "jobs/email.py": "from email import message_from_string\nN = 1",
            "queue.py": "N = 2",
            "jobs/a.py": """
                import multiprocessing, urllib.request, email, queue
                from email.utils import quote
                def numbers(): return [email.N, queue.N]
                async def run(context):
                    with multiprocessing.get_context("spawn").Pool(1) as pool:
                        return numbers() + pool.apply(numbers)
                """,
        }
        self.assertEqual(self.result("jobs/a.py#run", files), [1, 2, 1, 2])

    def test_python_can_spawn_a_pool(self):
        source = """
            import multiprocessing
            def double(n): return 2 * n
            def run(context):
                with multiprocessing.get_context("spawn").Pool(1) as pool:
                    return pool.map(double, [1, 2])
            """
        files = {"jobs/my-job.py": source, "carillon_handler.py": "1 / 0"}
        self.assertEqual(self.result("jobs/my-job.py#run", files), [2, 4])

    def test_a_package_above_the_module_does_not_count(self):
        files = {
            "a.ts": '1;\nimport x from "up";\nexport default () => x',
            "../node_modules/up/index.js": "",
        }
        self.assertIn('a.ts:2: "up" is outside the module', self.attempt("a.ts", files)["error"])

    def test_javascript_is_loaded_by_node(self):
        files = {
            "jobs/a.mjs": 'import one from "one"; import two from "./two.mjs"; export default () => one + two',
            "jobs/two.mjs": "export default 2",
            "node_modules/one/index.js": "module.exports = 1",
        }
        self.assertEqual(self.result("jobs/a.mjs", files), 3)

    def test_python_imports_from_the_module_and_leaves_no_files(self):
        files = {
            "jobs/json.v2-new.py": """
                import beside
                from lib import top
                from ..lib.top import N
                from . import beside as same
                def run(context):
                    return [beside.N, top.N, N, same.N]
                """,
            "jobs/beside.py": "N = 1",
            "lib/top.py": "N = 2",
        }
        end = self.attempt("jobs/json.v2-new.py#run", files)
        self.assertEqual(end.get("result"), [1, 2, 2, 1], end)
        self.assertEqual(list(end["module"].rglob("__pycache__")), [])


class ScriptTests(Case):
    def test_an_executable_with_a_first_line_is_a_script(self):
        source = "#!/usr/bin/env node\nimport fs from 'fs';\nexport default () => 1;\nfs.writeSync(3, '2');"
        end = self.attempt("a.mjs", {"a.mjs": source})
        self.assertEqual(end["result"], 2)
        self.assertNotIn("warning", end["log"])

    def test_a_script_that_only_exports_is_rejected(self):
        for file, source, name in [
            ("a.js", "module.exports = async () => {\n  return 1;\n};", "default"),
            ("a.mjs", "#!/usr/bin/env node\nexport default () => 1;", "default"),
            ("a.py", "def handle(context):\n    return 1", "handle"),
        ]:
            with self.subTest(file):
                with self.assertRaisesRegex(AssertionError, f'set "handler": "{file}#{name}"'):
                    self.attempt(file, {file: source})
                self.assertEqual(self.result(f"{file}#{name}", {file: source}), 1)

    def test_the_error_of_a_node_script_is_its_exception(self):
        end = self.attempt("a.js", {"a.js": 'throw new TypeError("no way")'})
        self.assertEqual(end["error"], "TypeError: no way")
        self.assertEqual(self.attempt("a.js", {"a.js": 'throw "boom"'})["error"], "boom")
