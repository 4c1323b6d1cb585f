"""Steps, children and targets, with real nodes and workers."""

import json
import re
import subprocess

from modules import PATH, NodeCase, write
from nodes import BIN, ROOT, eventually

# Waits while HOST.hold exists.
INSTALL = """
    #!/bin/sh
    cd "$(dirname "$0")"
    host=$CARILLON_HOST
    [ -e $host.full ] && exit 100
    echo "begin $host $*" | tee -a journal
    while [ -e $host.hold ]; do sleep 0.05; done
    echo "end $host $*" | tee -a journal
"""
READERS = {
    "large.py": "def run(c):\n    return c.step[0] * 200_000\n",
    "read.py": """
        def run(c):
            sizes = [len(c.results[step]) for step in "abc"]
            return [c.parent, c.step, sizes, c.results["each"], c.children[-1].state]
    """,
    "read.ts": """
        export default (c: any) => {
          const sizes = [..."abc"].map((step) => c.results[step].length);
          return [c.parent, c.step, sizes, c.results.each, c.children.at(-1).state];
        };
    """,
    "read.sh": """
        #!/bin/sh
        jq -s '[env.CARILLON_PARENT, env.CARILLON_STEP, (.[0] | [.a, .b, .c | length], .each),
          .[1][-1].state]' "$CARILLON_RESULTS" "$CARILLON_CHILDREN" >&3
    """,
}
# In each language, `echo` returns its host and item, and `results` returns the results that it received.
ECHOES = {
    "echo.py": "def run(c):\n    return [c.host, c.item]\n",
    "echo.ts": "export default (c: any) => [c.host, c.item];",
    "echo.sh": """
        #!/bin/sh
        jq -n '[env.CARILLON_HOST, (env.CARILLON_ITEM_JSON | fromjson)]' >&3
    """,
    "results.py": "def run(c):\n    return c.results\n",
    "results.ts": "export default (c: any) => c.results;",
    "results.sh": '#!/bin/sh\ncat "$CARILLON_RESULTS" >&3',
}


class FlowCase(NodeCase):
    def host(self, name, role="hypervisor"):
        labels = ["--label", f"host={name}", "--label", f"role={role}"]
        return self.worker(name, *labels, "--worker-path", PATH)

    def json(self, *arguments):
        return [json.loads(line) for line in self.ctl(*arguments, "-o", "json").stdout.splitlines()]

    def follow(self, *arguments):
        command = [
            BIN / "clusterctl",
            "execution",
            *arguments,
            "--wait",
            "--endpoint",
            self.endpoint,
        ]
        process = subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )
        self.addCleanup(process.stdout.close)
        self.addCleanup(process.kill)
        return process

    def top(self, job):
        runs = self.json("execution", "list", "--job", job)
        return next(run["id"] for run in runs if not run.get("parent"))

    def result_of(self, execution):
        return self.json("execution", "get", execution)[0]["result"]


class Flows(FlowCase):
    def test_results_beyond_a_lease_reach_every_kind_of_handler(self):
        readers = {"py": "read.py#run", "ts": "read.ts", "sh": "read.sh"}
        needs = ["a", "b", "c", "each", "broken"]
        steps = [{"name": name, "job": name if name[1:] else "large"} for name in needs]
        steps += [{"name": name, "needs": needs} for name in readers]
        jobs = [{"name": name, "handler": one, "retries": 0} for name, one in readers.items()] + [
            {"name": "large", "handler": "large.py#run"},
            {"name": "each", "command": "echo 7 >&3", "target": {"mode": "all"}},
            {"name": "broken", "command": "false"},
            {"name": "all", "steps": steps, "childPolicy": "ignore"},
        ]
        files = READERS | {
            "module.json": json.dumps({"capabilities": {"jobs": {"handlers": jobs}}})
        }
        self.ctl("module", "apply", write(self.folder / "m", files))
        self.assertNotIn("timeout", self.ctl("job", "get", "all").stdout)
        self.host("hv1")
        self.assertIn("7 of 8 COMPLETED", self.ctl("execution", "run", "all", "--wait").stdout)
        parent = self.json("execution", "get", "all")[0]["id"]
        for name in readers:
            self.assertEqual(
                self.result_of(name), [parent, name, [200_000] * 3, {"hv1": 7}, "FAILED"]
            )

    def test_deleting_a_run_deletes_its_steps_but_not_those_of_an_earlier_run(self):
        jobs = [
            {"name": "good", "command": "echo private"},
            {"name": "bad", "command": "false", "retries": 0},
            {"name": "inner", "steps": [{"name": "good", "forEach": "/payload/list"}]},
            {"name": "outer", "steps": [{"name": "inner"}, {"name": "bad", "needs": ["inner"]}]},
        ]
        manifest = json.dumps({"capabilities": {"jobs": {"handlers": jobs}}})
        self.ctl("module", "apply", write(self.folder / "m", {"module.json": manifest}))
        self.host("hv1")
        alone, first = self.execute("good"), self.execute("outer", {"list": [{}] * 17})
        self.ended(alone)
        self.ended(first)
        said = self.ctl("execution", "requeue", first, "--wait", status=None).stderr
        self.assertNotIn("already requeued", said)
        second = self.top("outer")
        said = self.ctl("execution", "requeue", first, "--dry-run", "-o", "name").stderr
        self.assertIn(f"already requeued as {second}", said)
        self.assertIn("1 of 2 steps failed", self.ctl("execution", "get", first).stdout)
        self.assertIn("bad: exit code 1", self.ctl("execution", "list", "--job", "outer").stdout)

        def parts(run):
            nodes = self.api.ok("GET", f"/executions/{run}/flow")["nodes"]
            return {node["execution"]["id"] for node in nodes}

        earlier, later = parts(first), parts(second)
        self.assertEqual((len(earlier), len(later - earlier)), (21, 2))

        def stored():
            ids = earlier | later | {alone}
            return {one for one in ids if self.api.ask("GET", f"/executions/{one}").status != 404}

        key = {"Idempotency-Key": "used"}
        for run, status in (self.ended(self.execute("good"))["id"], 200), (first, 400):
            self.assertEqual(self.api.ask("DELETE", f"/executions/{run}", None, key).status, status)
        self.assertEqual(stored(), earlier | later | {alone})

        for run, left in (second, earlier | {alone}), (first, {alone}):
            self.ctl("execution", "delete", run, "--yes")
            # The next round of retention removes the items.
            eventually("the deletion", lambda left=left: stored() == left)

    def test_children_from_a_file_and_a_run_that_keeps_the_waves_of_its_job(self):
        self.host("hv1")
        self.ctl("job", "create", "part", "--command", "cat >&3")
        self.ctl(
            "job", "create", "sum", "--command", "jq 'map(.result) | add' $CARILLON_CHILDREN >&3"
        )
        run = ["execution", "run", "sum", "--children", "-", "--wait"]
        refused = self.ctl(*run, stdin='[\n{"job": "part", "paylaod": 1}]', status=65)
        self.assertRegex(refused.stderr, "line 2.*\n.*did you mean payload")
        parts = json.dumps([{"job": "part", "payload": n} for n in (3, 4)])
        self.assertRegex(self.ctl(*run, stdin=parts).stdout, "(?s)✓ part.*✓ part.*result 7")

        self.ctl("job", "update", "part", "--target", "all", "--wave", "5", "--stop-after", "2")
        [ran] = self.json(
            "execution", "run", "part", "--target", "1", "--stop-after", "0", "--wait"
        )
        self.assertEqual(ran["target"], {"mode": "COUNT", "count": 1, "wave": 5})
        self.assertEqual(self.json("execution", "get", "part")[0]["id"], ran["id"])

    def test_the_joint_log_has_the_cleanup_of_a_cancelled_run_and_can_be_narrowed(self):
        self.host("hv1")
        steps = [
            {"name": "work", "command": "echo one; echo two >&2; sleep 600"},
            {"name": "tidy", "command": "echo three", "when": "ALWAYS", "undoesAll": True},
        ]
        self.api.ok("POST", "/jobs", {"name": "joint", "steps": steps, "target": {"mode": "ALL"}})
        run = self.follow("run", "joint")
        said = next(line for line in run.stdout if "hv1/work | two" in line)
        self.ctl("execution", "cancel", self.top("joint"))
        said += run.stdout.read()
        self.assertEqual(run.wait(), 1, said)
        self.assertRegex(said, r"(?s)hv1/tidy \| three.*CANCELLED")

        def texts(*flags):
            lines = self.json("logs", self.top("joint"), *flags)
            return [line["text"].strip() for line in lines if line["stream"] != "SYSTEM"]

        self.assertEqual(sorted(texts()), ["one", "three", "two"])
        self.assertEqual(texts("--follow"), texts())
        self.assertEqual(texts("--part", "tidy", "--follow"), ["three"])
        self.assertEqual(texts("--part", "hv1/work", "--stream", "stdout", "--tail", 1), ["one"])
        self.assertIn("'hv2'", self.ctl("logs", self.top("joint"), "--part", "hv2").stderr)


class Steps(FlowCase):
    maxDiff = None

    def apply(self, jobs, files=None):
        manifest = json.dumps({"capabilities": {"jobs": {"handlers": jobs}}})
        module = write(self.folder / "m", (files or {}) | {"module.json": manifest})
        self.ctl("module", "apply", module)

    def test_a_skipped_failure_step_does_not_hold_back_the_steps_that_need_it(self):
        self.host("hv1")
        steps = "a -- true", "b:a when=failure undoes=none -- true", "c:b -- echo reached"
        made = self.ctl("job", "create", "f", *(f"--step={step}" for step in steps))
        self.assertEqual(made.stderr, "")
        self.assertIn("c | reached", self.ctl("run", "f", "--wait").stdout)

    def test_every_kind_of_handler_gets_its_host_its_item_and_nested_results(self):
        kinds = {"py": ".py#run", "ts": ".ts", "sh": ".sh"}
        jobs = [
            {"name": f"{name}-{kind}", "handler": name + ending, "retries": 0}
            for name in ("echo", "results")
            for kind, ending in kinds.items()
        ]
        plain = 'printf \'"%s"\' "$CARILLON_ITEM" >&3; [ "$CARILLON_ITEM" != bad ]'
        by_host = [
            {"name": "who", "on": "role = balancer", "command": "jq -n env.CARILLON_HOST >&3"},
            {"name": "each", "job": "echo-py", "forEach": "/payload/one", "on": "role = balancer"},
        ]
        steps = [
            {"name": "list", "command": """echo '{"items": ["5", {"n": 5}]}' >&3"""},
            *(
                {
                    "name": kind,
                    "job": f"echo-{kind}",
                    "forEach": "/results/list/items",
                    "on": "host = lb",
                }
                for kind in kinds
            ),
            {"name": "plain", "forEach": "/payload/words", "command": plain, "allowFailure": True},
            {"name": "none", "forEach": "/payload/none", "command": "false"},
            {"name": "fleet"},
        ]
        needs = [step["name"] for step in steps[1:]]
        steps += [{"name": f"results-{kind}", "needs": needs} for kind in kinds]
        web = {"placement": {"required": "role = web"}, "target": {"mode": "all"}}
        jobs += [{"name": "fleet", "steps": by_host} | web, {"name": "all", "steps": steps}]
        self.apply(jobs, ECHOES)
        for name, role in ("lb", "balancer"), ("web1", "web"), ("web2", "web"):
            self.host(name, role)
        payload = {"words": ["a b", "bad", "", 7], "none": [], "one": [1]}
        self.ctl("run", "all", "--payload", json.dumps(payload), "--wait")
        expected = {kind: [["lb", "5"], ["lb", {"n": 5}]] for kind in kinds} | {
            "plain": ["a b", "bad", "", "7"],
            "none": [],
            "fleet": {"web1": None, "web2": None},
            "fleet/who": {"web1": "web1", "web2": "web2"},
            "fleet/each": {"web1": [["web1", 1]], "web2": [["web2", 1]]},
        }
        for kind in kinds:
            self.assertEqual(self.result_of(f"results-{kind}"), expected, kind)

    def test_cleanup_steps_follow_a_success_a_failure_and_a_cancellation(self):
        trace = self.folder / "trace"
        work = f"""
            echo work >> {trace}
            case $(cat) in
              *fail*) echo 'disk full' >&2; exit 1 ;;
              *hang*) trap 'sleep 0.3; echo stopped >> {trace}; exit 1' TERM
                echo hanging >> {trace}; sleep 60 & wait ;;
            esac
        """
        alert = f"""jq -r '.[] | select(.exit_code == 1).error' "$CARILLON_CHILDREN" >> {trace}"""
        steps = [
            {"name": "work", "command": work},
            {"name": "next", "needs": ["work"], "command": f"echo next >> {trace}"},
            {"name": "alert", "when": "failure", "undoes": "all", "command": alert},
            {
                "name": "tidy",
                "when": "always",
                "undoes": "all",
                "needs": ["alert"],
                "command": f"echo tidy $CARILLON_OUTCOME >> {trace}",
            },
        ]
        self.apply([{"name": "flow", "steps": steps}])
        self.host("hv1")
        for payload, state, lines in [
            ("pass", "COMPLETED", ["work", "next"]),
            ("fail", "FAILED", ["work", "disk full"]),
            ("hang", "CANCELLED", ["work", "hanging", "stopped", "cancelled"]),
        ]:
            with self.subTest(payload):
                trace.write_text("")
                run = self.execute("flow", payload)
                if state == "CANCELLED":
                    eventually("the first step", lambda: "hanging" in trace.read_text())
                    self.ctl("execution", "cancel", run)
                self.assertEqual(self.ended(run)["state"], state)
                self.assertEqual(trace.read_text().splitlines(), [*lines, f"tidy {state}"])


class Fleet(FlowCase):
    size = 3

    def journal(self):
        return (self.folder / "journal").read_text().splitlines()

    def approve(self, lines):
        [waiting] = eventually("an approval is wanted", lambda: self.json("execution", "approvals"))
        self.assertRegex(self.ctl("execution", "flow", waiting["id"]).stdout, "hv7 +PLANNED")
        self.assertEqual(len(self.journal()), lines)
        self.ctl("execution", "approve", waiting["id"])

    def test_the_example_patches_each_host_once_in_waves_while_the_leader_is_killed(self):
        hosts = [f"hv{number}" for number in range(1, 8)]
        write(self.folder, {"install": INSTALL, "journal": "", "hv3.hold": "", "hv6.full": ""})
        for name in hosts:
            self.host(name)
        self.ctl("module", "apply", ROOT / "cluster/examples/fleet")
        config = json.dumps({"command": [str(self.folder / "install")]})
        self.ctl("job", "update", "patch-host", "--config", config, "--wave-pause", "100ms")

        run = self.follow("run", "rollout", "--payload", '{"packages": ["openssl"]}')
        self.approve(lines=0)
        middle = {"begin hv3 openssl", "end hv4 openssl"}
        eventually("the middle of the second wave", lambda: middle <= set(self.journal()))
        self.cluster.nodes[self.json("status")[0]["leader"]].kill()
        # The new leader answers, and knows that the wave has not ended.
        self.assertRegex(
            self.ctl("execution", "flow", "rollout").stdout,
            r"(?s)rollout +RUNNING +\w+ +\d.*hv3 +RUNNING.*hv5 +PLANNED",
        )
        (self.folder / "hv3.hold").unlink()
        said = run.communicate(timeout=60)[0]
        self.assertEqual(run.returncode, 1, said)
        self.assertEqual(
            re.findall("patch: (wave .*)", said),
            [
                "wave 1 of 4  ✓ hv1 ✓ hv2",
                "wave 2 of 4  ✓ hv3 ✓ hv4",
                "wave 3 of 4  ✓ hv5 ✗ hv6 the installation ended with exit code 100",
            ],
        )
        logged = re.findall(r"patch/(hv\d) \| (\w+ \1 openssl)", said)
        self.assertEqual(sorted(text for _, text in logged), sorted(self.journal()))
        self.assertRegex(said, "(?s)end hv3 openssl.*wave 2 of 4.*begin hv5 openssl")

        (self.folder / "hv6.full").unlink()
        run = self.follow(
            *re.search("to run those again: clusterctl execution (.*)", said)[1].split()
        )
        self.approve(lines=10)
        said = run.communicate(timeout=60)[0]
        self.assertEqual(run.returncode, 0, said)
        once = [f"{what} {host} openssl" for what in ("begin", "end") for host in hosts]
        self.assertEqual(sorted(self.journal()), once)
        wave = dict(zip(hosts, (1, 1, 2, 2, 3, 4, 4), strict=True))
        order = [wave[line.split()[1]] for line in self.journal()]
        self.assertEqual(order, sorted(order))
        self.assertEqual(self.result_of("report-patch"), {"packages": ["openssl"], "hosts": hosts})
        self.assertEqual(len(self.json("execution", "list", "--job", "plan-patch")), 1)
