"""A host that stops answering while it runs an attempt with `without_contact`."""

import json
import os
import signal
import urllib.parse
import urllib.request

from modules import NodeCase
from nodes import HOST, eventually


class AbsentHosts(NodeCase):
    def page(self, path, **form):
        address = f"http://{HOST}:{self.node.console_port}"
        data = urllib.parse.urlencode(form).encode() if form else None
        request = urllib.request.Request(address + path, data, {"Origin": address})
        with urllib.request.urlopen(request, timeout=30) as answer:
            return answer.read().decode()

    def execution(self, execution):
        return self.api.ok("GET", f"/executions/{execution}")

    def test_a_drained_host_gets_no_work_after_a_restart(self):
        labels = "--label", "host=app1", "--label", "role=app"
        worker = self.worker("app1", *labels)
        options = "--command", "true", "--on", "role=app", "--schedule", "@every 20h"
        self.ctl("job", "create", "vacuum", *options)
        preview = self.ctl("host", "drain", "app1", "--for", "2d", "--dry-run")
        self.assertIn("vacuum", preview.stdout)
        self.assertIn("vacuum", self.ctl("schedule", "forecast", "--host", "app1,app2").stdout)
        self.assertNotIn("vacuum", self.ctl("job", "list", "--host", "app2").stdout)
        self.assertIn("/schedules/vacuum", self.page("/schedules/-/coming?filter=app1"))
        self.page("/hosts/app1/drain", _key="drain", duration="45m", note="new kernel")
        self.assertIn("and is safe to stop", self.ctl("host", "drain", "app1", "--wait").stdout)
        worker.stop()
        self.worker("app1-new", *labels)
        eventually("it is back", lambda: self.api.ok("GET", "/hosts/app1")["state"] == "ONLINE")
        execution = self.execute("vacuum")
        self.assertIn("in maintenance", self.execution(execution)["waiting"]["detail"])
        self.assertIn("new kernel", self.page("/hosts/app1"))
        self.ctl("host", "resume", "app1")
        self.assertEqual(self.ended(execution)["state"], "COMPLETED")

    def test_hosts_are_imported_edited_exported_and_applied_again(self):
        def host(*words):
            return self.ctl("host", *words).stdout

        # No worker matches, so nothing connects to the host.
        inventory, file = self.folder / "inventory.json", self.folder / "hosts.yaml"
        variables = {"_meta": {"hostvars": {"far": {"ansible_host": HOST, "ansible_port": 1}}}}
        inventory.write_text(json.dumps(variables | {"web": {"hosts": ["far"]}}), "utf-16")
        form = {"host": "far", "connection.launcher": "ssh", "connection.worker_selector": "nobody"}
        self.page("/hosts/-/add", _key="add", labels="rack=b4", **form)
        self.page("/hosts/-/add?edit=far", _key="edit", labels="rack=b5\ngroup.old=true", **form)
        host("import", str(inventory), "--with", "port=2", "--no-wait")
        found = self.api.ok("GET", "/hosts/far")
        labels = {"group.all": "true", "group.web": "true", "import.source": "inventory"}
        self.assertEqual(found["labels"], labels | {"import.port": "2", "rack": "b5"})
        self.assertEqual(found["connection"]["options"], {"host": HOST, "port": "1"})
        # The flags of earlier imports remain, but the values that have left the inventory do not.
        for own, flags, expected in [
            ({"ansible_user": "a"}, ["--with", "become=b"], {"user": "a", "become": "b"}),
            ({}, [], {"become": "b"}),
            ({"ansible_become": False}, [], {}),
            ({}, ["--with", "become="], {}),
        ]:
            hosts = {"far": {"ansible_host": HOST} | own}
            inventory.write_text(json.dumps({"_meta": {"hostvars": hosts}}))
            host("import", str(inventory), *flags, "--no-wait")
            options = self.api.ok("GET", "/hosts/far")["connection"]["options"]
            self.assertEqual(options, {"host": HOST, "port": "2"} | expected)
        host("import", str(inventory), "--with", "become=root", "--no-wait")
        file.write_text(host("export").replace(" become: root", " become: app"))
        host("apply", "-f", str(file), "--no-wait")
        refusal = self.ctl("host", "import", str(inventory), "--no-wait", status=65).stderr
        self.assertIn("does not have become=root", refusal)
        for become in {"become": "app"}, {}:
            host("import", str(inventory), "--with", "become=root", "--no-wait")
            host("update", "far", "--with", f"become={become.get('become', '')}", "--no-wait")
            host("import", str(inventory), "--no-wait")
            options = self.api.ok("GET", "/hosts/far")["connection"]["options"]
            self.assertEqual(options, {"host": HOST, "port": "2"} | become)

        exported = host("export")
        file.write_text(exported)
        self.assertEqual(host("apply", "-f", str(file)), "host far unchanged\n")
        host("remove", "far")
        self.assertIn("would be added", host("apply", "-f", str(file), "--dry-run"))
        file.write_text(exported + "---\nhosts: [{name: bad, launcher: ../sh}]\n")
        self.assertIn("host 'bad'", self.ctl("host", "apply", "-f", str(file), status=65).stderr)
        self.assertNotIn("far", host("export"))
        file.write_text(exported)
        self.assertIn(
            "no connected worker", self.ctl("host", "apply", "-f", str(file), status=1).stderr
        )
        self.assertEqual(host("export"), exported)
        host("remove", "far")

    def test_an_operator_moves_a_job_away_from_a_silent_host(self):
        self.api.ok("PUT", "/settings?updateMask=sessionTtl", {"sessionTtl": "2s"})
        self.api.ok("PUT", "/settings?updateMask=killGrace", {"killGrace": "1s"})
        db1 = self.worker("db1", "--label", "host=db1")
        self.worker("db2", "--label", "host=db2")
        pid_file = self.folder / "pid"
        command = f"[ -e {pid_file} ] || {{ echo $$ >{pid_file}; exec sleep 600; }}"
        options = "--on", "host=db1", "--without-contact", "1h", "--on-lost", "repeat"
        self.ctl("job", "create", "backup", "--command", command, *options)
        execution = self.execute("backup")
        pid = int(eventually("it starts", lambda: pid_file.exists() and pid_file.read_text()))

        db1.send_signal(signal.SIGSTOP)
        try:
            eventually("it is away", lambda: self.execution(execution).get("workerLostTime"))
            self.assertEqual(self.api.ok("GET", "/hosts/db1")["awayReason"], "SILENT")
            self.assertIn("host db1 is AWAY since", self.ctl("worker", "list").stdout)
            for line in self.ctl("worker", "list", "-o", "json").stdout.splitlines():
                self.assertIn("id", json.loads(line))
            away = self.ctl("host", "list", "--state", "away", "-o", "name")
            self.assertIn("db1", away.stdout.split())
            running = self.ctl("execution", "list", "--host", "db1", "-o", "name")
            self.assertEqual(running.stdout.split(), [execution])
            workers = self.page("/workers")
            self.assertIn("Offline hosts", workers)
            self.assertGreaterEqual(workers.count("</svg>Offline"), 2, "its worker and its host")
            self.assertIn(f"/executions/{execution}/abandon", self.page("/hosts/db1"))
            self.assertIn("abandon", self.ctl("host", "forget", "db1", status=65).stderr)

            moved = self.ctl("job", "update", "backup", "--on", "host=db2")
            self.assertIn("1 running attempt continues", moved.stderr)
            asked = self.ctl("execution", "abandon", execution, status=64)
            self.assertIn("may still be running", asked.stderr)
            self.assertEqual(self.execution(execution)["attempt"], 1)
            self.ctl("execution", "abandon", execution, "--yes", "--reason", "no power")
            end = self.ended(execution)
            first, last = end["attempts"][0], end["attempts"][-1]
            self.assertEqual((first["host"], first["outcome"]), ("db1", "LOST"))
            self.assertEqual((last["host"], last["outcome"]), ("db2", "COMPLETED"))
            self.assertIn("no power", self.ctl("audit", "--method", "AbandonExecution").stdout)
            self.assertIn(f"/executions/{execution}", self.page("/hosts/db2"))

            self.page("/hosts/db1/forget", _key="forget")
            self.ctl("host", "get", "db1", status=66)
        finally:
            db1.send_signal(signal.SIGCONT)

        eventually("the worker kills the attempt", lambda: not os.path.exists(f"/proc/{pid}"))
        online = "host", "list", "--state", "online", "-o", "name"
        eventually("it is listed again", lambda: "db1" in self.ctl(*online).stdout.split())
