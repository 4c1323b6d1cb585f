"""The application of docs/guides/django.md loses no task, whatever is restarted under it."""

import contextlib
import http.client
import json
import re
import subprocess
import sys

import postgres
import psycopg
from library_case import Case, guide, run
from nodes import ROOT, eventually, free_port, wait_for_port

from carillon import api

PAGE = (ROOT / "docs/guides/django.md").read_text()
CHARGE, COUNT, SHIP = (f"mysite.shop.tasks.{name}" for name in ("charge", "count_receipts", "ship"))


class Shop(Case):
    def setUp(self):
        super().setUp()
        self.database, self.ids = postgres.server(), []
        self.database.sql("create database shop")
        # Nothing else is inherited, so the application can reach only this test's servers.
        self.env = {
            "CARILLON_ENDPOINTS": self.cluster.endpoints,
            "PGHOST": self.database.folder,
            "PGUSER": "test",
            "PYTHONPATH": str(ROOT / "proto/python"),
            "PYTHONDONTWRITEBYTECODE": "1",
        }
        run(sys.executable, "-m", "django", "startproject", "mysite", self.folder, env=self.env)
        start, *commands, self.worker_command = re.findall("python manage.py (.*)", PAGE)
        self.manage(start)
        files, settings = guide("django"), "mysite/settings.py"
        self.write({**files, settings: (self.folder / settings).read_text() + files[settings]})
        for command in commands:
            self.manage(command)
        self.addCleanup(self.cluster.start)

    def manage(self, line):
        return run(sys.executable, "manage.py", *line.split(), cwd=self.folder, env=self.env)

    def start(self, line, **options):
        command = sys.executable, "manage.py", *line.split()
        return self.spawn(*command, env=self.env, stdout=subprocess.DEVNULL, **options)

    def start_web(self):
        self.port = free_port()
        web = self.start(f"runserver --noreload 127.0.0.1:{self.port}", stderr=subprocess.DEVNULL)
        wait_for_port(self.port)
        return web

    def request(self, path, body=None):
        headers = {"Cookie": f"csrftoken={'a' * 32}", "X-CSRFToken": "a" * 32}
        headers["Content-Type"] = "application/x-www-form-urlencoded"
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, 90)) as web:
            web.request("POST" if body else "GET", path, body, headers)
            response = web.getresponse()
            text = response.read()
        self.assertEqual(response.status, 200, text[:600])
        return json.loads(text)

    def order(self):
        self.ids += [self.request("/orders", "amount=7")["id"] for _ in range(4)]

    def count(self, rows):
        return self.database.sql(f"select count(*) from {rows}", "shop")

    def states(self, job):
        return [api.Execution.State.Name(one.state) for one in self.client.executions(job=job)]

    def settle(self):
        done = ["COMPLETED"] * len(self.ids)
        eventually("one execution for each order", lambda: self.states(CHARGE) == done, 120)
        self.assertEqual(self.count("shop_receipt"), len(self.ids))

    @contextlib.contextmanager
    def tasks_in_a_query(self):
        """Holds four regular tasks and an async one at a lock, and then waits for their success."""
        with contextlib.closing(psycopg.connect(dbname="shop")) as holder:
            holder.execute("lock table shop_receipt")
            self.order()
            counting = self.client.enqueue(COUNT)
            eventually("five queries", lambda: self.count("pg_locks where not granted") >= 5, 90)
            yield counting
        self.client.result(counting, 120)
        self.settle()

    def test_no_task_is_lost(self):
        worker, web = self.start(self.worker_command), self.start_web()
        with self.tasks_in_a_query() as counting:
            # The waiting sessions end first, so that none gets the lock during the shutdown.
            self.count(
                "(select pg_terminate_backend(pid, 30000) from pg_locks where not granted) t"
            )
            self.database.stop()
            self.database.start()
        self.assertIn("OperationalError", self.client.execution(counting).attempts[0].error)

        with self.tasks_in_a_query():
            self.cluster.nodes[self.cluster.leader()].kill()
            self.order()

        # The cluster loses its majority, and the web server dies before it can send its tasks.
        self.cluster.nodes[self.cluster.leader()].kill()
        self.order()
        self.assertEqual(self.request(f"/orders/{self.ids[-1]}"), {"status": "READY"})
        self.assertGreaterEqual(self.count("carillon_unsenttask"), 4)
        web.kill()
        self.cluster.start()

        # A deploy adds a task. The web server comes first, then the job, and the worker last.
        files = guide("django")
        urls = files["mysite/urls.py"].replace("import charge", "import charge, ship")
        urls = urls.replace("    return", "    ship.enqueue()\n    return", 1)
        tasks = files["shop/tasks.py"] + "@task\ndef ship(): pass\n"
        self.write({"mysite/urls.py": urls, "shop/tasks.py": tasks})
        self.start_web()
        self.settle()
        with self.tasks_in_a_query():
            self.assertIn(f"{SHIP}: created\n1 changed, 2 unchanged", self.manage("carillon_apply"))
            eventually("the new tasks", lambda: self.states(SHIP) == ["PENDING"] * 4, 90)
            worker.terminate()
        self.assertEqual(worker.wait(60), 0)
        self.assertEqual([one.attempt for one in self.client.executions(job=SHIP)], [0] * 4)
        self.order()
        self.start(self.worker_command)
        eventually("the shipments", lambda: self.states(SHIP) == ["COMPLETED"] * 8, 90)
        self.settle()
        eventually("no unsent task", lambda: self.count("carillon_unsenttask") == 0, 90)
        for id in self.ids:
            self.assertEqual(self.request(f"/orders/{id}"), {"status": "SUCCESSFUL"})
