"""Jobs that keep their process between attempts, and the launchers that all functions share."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path

from modules import PATH, Case, NodeCase, ctl, manifest, write
from nodes import Cluster, eventually
from rest_api import API

# Each function evaluates its payload. `loaded` identifies the process that imported the file.
FILES = {
    "a.py": """
        import os, subprocess, sys, time
        loaded, pid = os.urandom(8).hex(), os.getpid()
        os.environ["IMPORTED"] = "yes"
        os.makedirs("imported/deep")
        ledger = open("imported/ledger", "a")
        ledger.write("head")
        MAX_UNAWAITED_SECONDS = 0  # These tests need leftover work.
        def burn(seconds):
            while time.process_time() < seconds: pass
        def run(c):
            return {"loaded": loaded, "pid": pid, "value": eval(c.payload["code"])}
        """,
    "a.mjs": """
        import fs from "node:fs";
        import { spawn } from "node:child_process";
        const loaded = Math.random(), sleep = (time) => new Promise((done) => setTimeout(done, time));
        process.env.IMPORTED = "yes";
        fs.mkdirSync("imported/deep", { recursive: true });
        fs.writeFileSync("imported/ledger", "head");
        const ledger = fs.createWriteStream("", { fd: fs.openSync("imported/ledger", "a") });
        const storage = new (await import("node:async_hooks")).AsyncLocalStorage();
        function burn(seconds) {
          for (const start = process.cpuUsage(); ; ) {
            const { user, system } = process.cpuUsage(start);
            if (user + system > seconds * 1e6) return;
          }
        }
        export const maxUnawaitedSeconds = 0;
        export default async (c) => ({ loaded, pid: process.pid, value: await eval(c.payload.code) });
        """,
    "a.ts": 'export { default } from "./a.mjs";',
    "script.ts": "#!/bin/sh\n",
}
PYTHON, NODE = "a.py#run", "a.mjs"


def state(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0]
    except OSError:
        return "Z"


class Reuse(NodeCase):
    """The tests share a node and the worker w."""

    count = 0

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, console=True, key=True)).start()
        cls.folder, cls.endpoint = cls.cluster.directory, cls.cluster.endpoints
        cls.api = API(cls.cluster.nodes["n1"].console_port)
        flags = ["--worker-path", PATH, "--worker-labels", "own=w"]
        cls.cluster.add_worker("w", *flags, *["--worker-users", "*"] * (os.geteuid() == 0))
        cls.deploy("1")

    @classmethod
    def deploy(cls, text):
        files = FILES | {"data": text, "module.json": manifest({"ts": "a.ts"}, reuse=True)}
        cls.cluster.ctl("module", "apply", write(cls.folder / "m", files), "--no-check")

    def setUp(self):
        pass

    def job(self, handler, on="w", **fields):
        Reuse.count += 1
        job = {"name": f"job{self.count}", "module": "m", "handler": handler, "reuse": True}
        job |= {"retry": {"retries": 0, "onLost": "FAIL"}, "placement": {"required": f"own = {on}"}}
        return self.api.ok("POST", "/jobs", job | fields)["name"]

    def call(self, job, code="0", outcome="COMPLETED"):
        end = self.ended(self.execute(job, {"code": code}))
        (attempt,) = self.api.ok("GET", f"/executions/{end['id']}")["attempts"]
        self.assertEqual(attempt["outcome"], outcome, (code, attempt))
        return end | attempt | (end.get("result") or {})

    def log(self, execution):
        lines = self.api.ok("GET", f"/executions/{execution}/logs").get("lines", [])
        return [line["text"] for line in lines]

    def gone(self, end):
        eventually("the process ends", lambda: state(end["pid"]) == "Z")

    def test_each_step_writes_its_own_outputs(self):
        for handler, code in {
            PYTHON: 'open(os.environ["CARILLON_OUTPUT"], "a").write("%s=1\\n")',
            NODE: 'fs.appendFileSync(process.env.CARILLON_OUTPUT, "%s=1\\n")',
        }.items():
            job = self.job(handler)
            first = self.call(job)
            show = {"name": "show", "needs": ["write"], "command": 'echo "<${a:-},${b:-}>"'}
            steps = [{"name": "write", "job": job}, show]
            self.api.ok("POST", "/jobs", {"name": f"{job}-flow", "steps": steps})
            for name, expected in ("a", "<1,>"), ("b", "<,1>"):
                run = self.ended(self.execute(f"{job}-flow", {"code": code % name}))
                self.assertIn(expected, self.ctl("logs", run["id"]).stdout)
            self.assertEqual(self.call(job)["loaded"], first["loaded"])

    def test_each_attempt_has_its_own_input_directory_log_and_reports(self):
        self.ctl("secret", "set", "key", stdin="abcdefgh")
        codes = {
            PYTHON: """[os.listdir(), os.environ["CARILLON_TOKEN"], os.environ["IMPORTED"],
                sys.stdin.read(), print(c.execution, c.secret("key"), end=""), os.makedirs("a/b"),
                os.chdir("a"), c.progress(5), c.emit("seen", c.execution)]""",
            NODE: """[fs.readdirSync("."), process.env.CARILLON_TOKEN, process.env.IMPORTED,
                fs.readFileSync(0, "utf8"), process.stdout.write(`${c.execution} ${c.secret("key")}`),
                fs.mkdirSync("a/b", { recursive: true }), process.chdir("a"), c.progress(5),
                process.env.IMPORTED = "changed",
                c.emit("seen", c.execution)]""",
        }
        settings, executions = [{}], []
        if "sandbox" in self.api.ok("GET", "/workers/w")["capabilities"]["features"]:
            user = {"user": "nobody", "environment": {"PATH": "/usr/bin"}}
            settings.append({"isolation": "SANDBOX"} | (user if os.geteuid() == 0 else {}))
        for handler, code in codes.items():
            for fields in settings:
                job, loaded = self.job(handler, secrets=[{"name": "key"}], **fields), set()
                for padding in (" ", " " * 200_000, ""):
                    end = self.call(job, code + padding)
                    self.assertEqual(end["value"][:3], [["imported"], str(end["token"]), "yes"])
                    self.assertEqual(json.loads(end["value"][3]), {"code": code + padding})
                    self.assertEqual(self.log(end["id"]), [f"{end['id']} ***"])
                    loaded.add(end["loaded"])
                    executions.append(end["id"])
                self.assertEqual(len(loaded), 1)
        events = self.api.ok("GET", "/events?name=seen")["events"]
        self.assertCountEqual([event["payload"] for event in events], executions)

    def test_an_attempt_leaves_only_what_it_wrote_to_the_files_of_the_import(self):
        for handler, code in {
            PYTHON: """[open("imported/ledger").read(), os.listdir("imported/deep"), os.umask(0o17),
                None, os.mkdir("imported/deep/new"), ledger.write("ab")]""",
            NODE: """[fs.readFileSync("imported/ledger", "utf8"), fs.readdirSync("imported/deep"),
                process.umask(0o17), storage.getStore(), fs.mkdirSync("imported/deep/new"),
                storage.enterWith(1), ledger.write("a"), ledger.write("b")]""",
        }.items():
            job = self.job(handler)
            first, _, third = (self.call(job, code)["value"] for _ in range(3))
            self.assertEqual(third[:4], ["headabab", [], first[2], None])

    def test_the_python_files_of_a_large_module_are_compiled_once(self):
        source = """
            import sys
            def run(c):
                compiled = []
                sys.addaudithook(lambda name, values: name == "compile" and compiled.append(values[1]))
                import large
                return {"compiled": large.__file__ in compiled, "value": large.N}
            """
        files = {"a.py": source, "large.py": f"N = 7 # {os.urandom(1 << 18).hex()}", "bad.py": "("}
        files["module.json"] = manifest({"large": PYTHON})
        self.ctl("module", "apply", write(self.folder / "large", files), "--no-check")
        job = self.job(PYTHON, module="large", reuse=False)
        self.assertTrue(self.call(job)["compiled"])
        eventually("byte code", lambda: list(self.folder.glob("w/bundles/*/bytecode")))
        self.assertEqual(self.call(job)["result"], {"compiled": False, "value": 7})

    def test_failures_limits_and_leftover_children_end_the_process(self):
        limits = {"resources": {"memoryBytes": 100 << 20}}
        jobs = [self.job(handler, **limits) for handler in (PYTHON, NODE)]
        for outcome, *codes in (
            ("FAILED", "1 / 0", "null.x"),
            ("FAILED", "os._exit(0)", "process.exit(0)"),
            ("FAILED", "os.write(4, b'?\\n')", "fs.writeSync(4, '?\\n')"),
            (
                "MEMORY",
                "b'x' * (150 << 20), time.sleep(50)",
                "[Buffer.alloc(150 << 20, 1), burn(50)]",
            ),
            ("COMPLETED", "subprocess.Popen(['sleep', '1']).pid", "spawn('sleep', ['1']).pid"),
        ):
            for job, code in zip(jobs, codes):
                first, end = self.call(job), self.call(job, code, outcome)
                if outcome == "COMPLETED":
                    self.assertEqual(state(end["value"]), "Z")
                    self.assertIn("not reused", self.log(end["id"])[0])
                self.gone(first)
        scratch = self.folder / "w/scratch"
        own = [scratch / f"{first['token']}{suffix}" for suffix in ("", ".input")]
        eventually("its files are removed", lambda: not any(path.exists() for path in own))

    def test_a_cancellation_or_timeout_reaches_the_function_and_ends_the_process(self):
        for handler, code in (
            (PYTHON, "c.log('waiting'), c.signal.wait(), c.log('stopped')"),
            (NODE, "c.log('waiting'), sleep(1e5), new Promise((done) => c.signal.onabort = done)"
                   ".then(() => c.log('stopped'))"),
        ):  # fmt: skip
            job = self.job(handler)
            first, execution = self.call(job), self.execute(job, {"code": code})
            eventually("the function runs", lambda execution=execution: self.log(execution))
            self.assertNotEqual((second := self.call(job))["loaded"], first["loaded"])
            self.api.ok("POST", f"/executions/{execution}:cancel", {})
            self.assertEqual(self.ended(execution)["state"], "CANCELLED")
            self.assertEqual(self.log(execution)[:2], ["waiting", "stopped"])
            self.gone(first)
            body = {"job": job, "payload": {"code": code}, "timeouts": {"attempt": "1s"}}
            execution = self.api.ok("POST", "/executions", body)["execution"]
            self.assertEqual(self.ended(execution)["state"], "TIMEOUT")
            self.gone(second)

    def test_cpu_time_is_limited_and_reported_for_each_attempt(self):
        job = self.job(NODE, resources={"cpuTime": "1s"})
        ends = [self.call(job, f"burn({seconds})") for seconds in (0, 0.6, 0.6, 0)]
        self.assertEqual(len({end["loaded"] for end in ends}), 1)
        used = [float(end.get("cpuTime", "0s")[:-1]) for end in ends]
        self.assertTrue(used[2] > 0.5 > used[3] and int(ends[3]["peakMemoryBytes"]), ends)
        self.assertEqual(self.call(job, "burn(50)", "FAILED")["reason"], "CPU_LIMIT")

    def test_an_earlier_attempt_cannot_report_for_a_later_one(self):
        job = self.job(NODE)
        first = self.call(job, "globalThis.old = c, 0")
        eventually("the idle process is stopped", lambda: state(first["pid"]) == "T")
        late = "setImmediate(() => setImmediate(() => %s)), 0"
        self.call(job, late % "console.log('late')")
        end = self.call(job, "old.log('late'), old.snooze(100), c.log('own')")
        self.assertEqual((end["loaded"], self.log(end["id"])), (first["loaded"], ["own"]))
        # The process dies just as it is given the next attempt.
        self.call(job, late % "null.x")
        end = self.call(job)
        self.assertNotEqual(end["loaded"], first["loaded"])
        self.assertIn("the reused one failed", self.log(end["id"])[0])

    def test_a_change_or_a_death_leads_to_a_new_process(self):
        self.ctl("secret", "set", "changing", stdin="abcdefgh")
        fields = {"name": "changed", "secrets": [{"name": "changing"}]}
        job = self.job(PYTHON, **fields)
        first = self.call(job)
        self.api.ok("DELETE", f"/jobs/{job}")
        last = self.call(self.job(PYTHON, **fields))
        self.assertNotEqual(first["loaded"], last["loaded"])
        for change in (
            lambda _: self.ctl("secret", "set", "changing", stdin="12345678"),
            lambda _: self.ctl("job", "update", job, "--env", "A=b"),
            lambda _: self.deploy("2"),
            lambda pid: os.kill(pid, signal.SIGKILL),
        ):
            change(last["pid"])
            end = self.call(job, "c.secret('changing')[::-1]")
            self.assertEqual((end["loaded"] == last["loaded"], end["value"]), (False, "87654321"))
            self.gone(last)
            last = end
        self.ctl("job", "update", job, "--no-reuse")
        self.assertNotEqual(self.call(job)["loaded"], self.call(job)["loaded"])

    def test_steps_share_the_process_and_their_variables_do_not_linger(self):
        for handler, code in (
            (PYTHON, "[c.step, *c.results]"),
            (NODE, "[c.step, ...Object.keys(c.results)]"),
        ):
            job = self.job(handler)
            first = self.call(job)
            steps = [{"name": "a", "job": job}, {"name": "b", "job": job, "needs": ["a"]}]
            self.api.ok("POST", "/jobs", {"name": f"flow-{job}", "steps": steps})
            self.ended(self.execute(f"flow-{job}", {"code": code}))
            self.call(job, code)
            runs = self.api.ok("GET", f"/jobs/{job}/executions")["executions"]
            results = [self.ended(run["id"])["result"] for run in runs]
            self.assertEqual([one["value"] for one in results], [[None], ["b", "a"], ["a"], 0])
            self.assertEqual({one["loaded"] for one in results}, {first["loaded"]})

    def test_no_process_survives_a_drain_stop_or_crash_of_its_worker(self):
        for name in ("drain", "stop", "kill"):
            flags = "--worker-path", PATH, "--worker-labels", f"own={name}"
            worker = self.worker(name, *flags, "--handlers", self.folder / "m")
            job = self.job(PYTHON, on=name, module="")
            self.assertEqual(self.call(job)["loaded"], (end := self.call(job))["loaded"])
            if name == "drain":
                self.api.ok("POST", "/workers/drain:drain", {})
            else:
                getattr(worker, name)()
            self.gone(end)
            worker.stop()

    def test_a_manifest_sets_reuse_for_compiled_typescript(self):
        self.assertEqual(self.call("ts")["loaded"], self.call("ts")["loaded"])
        self.assertRegex(self.ctl("job", "get", "ts").stdout, "(?i)reuse.* (yes|true)")

    def test_a_deploy_that_replaces_the_function_turns_an_operators_reuse_off(self):
        for handler in (PYTHON, "a.py"):
            files = FILES | {"module.json": manifest({"edited": handler})}
            self.ctl("module", "apply", write(self.folder / "other", files), "--no-check")
            if handler == PYTHON:
                self.ctl("job", "update", "edited", "--reuse")
        self.assertFalse(self.api.ok("GET", "/jobs/edited").get("reuse"))

    def test_reuse_is_rejected_where_it_would_have_no_effect(self):
        for fields, words in (
            ({"command": "true"}, "only a function's"),
            ({"handler": "a.py"}, "only a function's"),
            ({"handler": "script.ts", "module": "m"}, "only a function's"),
            ({"steps": [{"name": "ts"}]}, "the jobs that its steps run"),
            ({"handler": NODE, "secrets": [{"name": "a", "descriptor": 5}]}, "file descriptor"),
        ):
            answer = self.api.ask("POST", "/jobs", {"name": "bad", "reuse": True} | fields)
            self.assertIn(words, answer.message)
        files = FILES | {"module.json": manifest({"bad": "script.ts"}, reuse=True)}
        done = self.ctl("module", "validate", write(self.folder / "bad", files), status=65)
        self.assertIn("runs as a script", done.stdout)

    def test_no_job_changes_the_launcher_for_another(self):
        job, folder = self.job(PYTHON, reuse=False), self.folder / "w/bundles/launcher"
        pattern = "__pycache__/carillon_launch.*"
        (code,) = eventually("byte code", lambda: self.call(job) and list(folder.glob(pattern)))
        self.call(job, f"open('{code}', 'wb')", "FAILED")
        # This is what a job could do on a host without isolation.
        original = code.read_bytes()
        code.chmod(0o644)
        code.write_bytes(original[:16].ljust(len(original), b"\0"))
        code.chmod(0o444)
        self.call(job)
        (folder / "__future__.py").write_text("raise SystemExit(1)")
        self.call(job)
        self.assertEqual(code.read_bytes(), original)


class PythonLauncher(Case):
    def test_a_plain_function_imports_no_slow_module(self):
        source = """
            import sys
            from carillon_handler import Context
            def run(c: Context):
                c.emit("a.b", c.payload)
                return list(sys.modules)
            """
        line = [sys.executable, "-c", "import sys; print(*sys.modules)"]
        added = set(self.result("a.py#run", {"a.py": source}))
        added -= set(subprocess.check_output(line, text=True).split())
        self.assertFalse(added & {"re", "json", "typing", "enum", "inspect", "threading"})

    def test_late_imports_and_lazy_members_behave_like_eager_ones(self):
        source = """
            import importlib, sys, urllib
            sys.path.insert(0, __file__[:-4] + "vendor")
            assert importlib.util and urllib.parse
            import dataclasses, os, pickle, signal, typing
            from carillon_handler import *
            def run(c: Context["int"]):
                event = Event[int]("a", "", 1, c.due, "", "", c.payload)
                assert pickle.loads(pickle.dumps(event)) == event and typing.get_type_hints(Event)
                assert dataclasses.asdict(event)["headers"] == {} and c.due < c.deadline
                os.kill(os.getpid(), signal.SIGTERM)
                raise ValueError(f"{event.payload} {c.signal.is_set()}")
            """
        files = dict.fromkeys(["signal.py", "traceback.py", "vendor/datetime.py"], "1 / 0")
        end = self.attempt("a.py#run", files | {"a.py": source}, "--payload", "7", reuse=True)
        self.assertEqual(end["error"], "7 True")

    def test_the_printed_types_work_outside_a_worker(self):
        source = """
            import datetime, os
            from carillon_handler import Context, register_type
            register_type(set, sorted)
            context = Context({"n": 1})
            assert (context.payload, context.config, Context().payload) == ({"n": 1}, {}, {})
            assert context.due < context.deadline and context.is_last_attempt
            context.emit("a", [datetime.date(2027, 1, 2), {1}])
            os.dup2(1, 4)
            context.snooze(datetime.timedelta(minutes=1))
            """
        types = ctl("module", "types", "--language", "python").stdout
        write(self.folder, {"carillon_handler.py": types, "a.py": source})
        done = subprocess.run([sys.executable, self.folder / "a.py"], capture_output=True, env={})
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(json.loads(done.stderr)["payload"], ["2027-01-02", [1]])
        self.assertEqual(json.loads(done.stdout), {"snooze": 60})
