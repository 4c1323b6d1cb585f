"""The command `carillon_worker`, in processes of its own."""

import signal
import subprocess
import sys

from django_case import Case
from library_case import run
from nodes import ROOT, eventually

SETTINGS = """
INSTALLED_APPS = ["carillon.django", "app"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "db", "OPTIONS": {"timeout": 60}}}
TASKS = {"default": {"BACKEND": "carillon.django.backend.CarillonBackend",
                     "OPTIONS": {"NAME": "%s", "TIMEOUT": 30}}}
"""
TASKS = """
import os, time
from django.tasks import task
from carillon.django import job

@job(concurrency_per_key=1, concurrency_pointer="/args/0", retry={"on_lost": "fail"})
@task
def work(name, waits=False, then=None):
    while waits and not os.path.exists("go"):
        time.sleep(0.05)
    if then:
        work.enqueue(then)
    return "first version"
"""
END_BACKOFF = "work.get_backend().outbox.rows.update(next_try='2000-01-01 00:00Z')"


class Worker(Case):
    def setUp(self):
        super().setUp()
        name = f"worker{self.folder.name.replace('_', '')}"
        self.job = f"{name}.app.tasks.work"
        (self.folder / "app").mkdir()
        self.write({"settings.py": SETTINGS % name, "app/__init__.py": "", "app/tasks.py": TASKS})
        self.env = {
            "CARILLON_ENDPOINTS": self.cluster.endpoints,
            "DJANGO_SETTINGS_MODULE": "settings",
            "PYTHONPATH": str(ROOT / "proto/python"),
            "PYTHONDONTWRITEBYTECODE": "1",
        }

    def script(self, text, **env):
        """Runs statements in the project, and returns what they print."""
        start = (
            "import django; django.setup(); from app.tasks import work; import io\n"
            "from django.core.management import call_command\n"
            "def manage(*words): call_command(*words, stdout=io.StringIO())\n"
        )
        options = {"cwd": self.folder, "env": self.env | env}
        return run(sys.executable, "-c", start + text, **options).strip()

    def start(self, *flags, **options):
        command = sys.executable, "-m", "django", "carillon_worker", *flags
        return self.spawn(*command, env=self.env, stdout=subprocess.DEVNULL, **options)

    def count(self, state):
        return len(list(self.client.executions(job=self.job, state=state)))

    def test_a_burst_runs_all_ready_tasks_unless_it_reaches_max_tasks(self):
        self.script(
            "manage('migrate'); manage('carillon_apply')\n"
            "work.enqueue('a'), work.enqueue('b'), work.enqueue('c', then='d')\n"
            "manage('carillon_worker', '--max-tasks', '2')\n"
            f"work.get_backend().outbox.send_on_commit = id; work.enqueue('unsent'); {END_BACKOFF}"
        )
        self.assertEqual(self.count("COMPLETED"), 2)
        self.assertEqual(self.start("--burst").wait(60), 0)
        self.assertEqual((self.count("COMPLETED"), self.count("PENDING")), (5, 0))

    def test_a_reload_drains_and_survives_broken_code(self):
        self.script("manage('migrate'); manage('carillon_apply')")
        log = self.folder / "log"
        worker = self.start("--reload", stderr=self.enterContext(log.open("w")))
        self.addCleanup(lambda: worker.terminate() or worker.wait(60))
        slow = self.client.enqueue(self.job, {"args": ["slow", True]})
        eventually("the start", lambda: self.count("RUNNING"), 60)
        self.write({"app/tasks.py": "def broken("})
        eventually("the drain", lambda: "has changed" in log.read_text(), 60)
        self.write({"go": ""})
        self.assertEqual(self.client.result(slow, 60), "first version")
        eventually("the failure", lambda: "has failed" in log.read_text(), 60)
        (self.folder / "go").unlink()
        self.write({"app/tasks.py": TASKS.replace("first", "second")})
        slow = self.client.enqueue(self.job, {"args": ["slow", True]})
        eventually("the start", lambda: self.count("RUNNING"), 60)
        worker.send_signal(signal.SIGTERM)
        self.assertRaises(subprocess.TimeoutExpired, worker.wait, 0.5)
        self.write({"go": ""})
        self.assertEqual((worker.wait(60), self.client.result(slow, 60)), (0, "second version"))

    def test_a_lost_attempt_names_its_worker(self):
        self.addCleanup(self.cluster.ctl, "settings", "set", "session_ttl=10s")
        self.cluster.ctl("settings", "set", "session_ttl=3s")
        id = self.script(
            "manage('migrate'); manage('carillon_apply'); print(work.enqueue(1, True).id)"
        )
        worker = self.start()
        eventually("the start", lambda: self.count("RUNNING"), 60)
        worker.kill()
        eventually("the loss", lambda: self.count("FAILED"), 60)
        text = self.script(f"print(*[one.traceback for one in work.get_result('{id}').errors])")
        self.assertRegex(text, f"^attempt 1 was lost with its worker .*-{worker.pid}")
