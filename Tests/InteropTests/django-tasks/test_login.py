"""A Django project without connection settings uses the saved login."""

import sys
import unittest

from nodes import ROOT, Cluster
from test_worker import SETTINGS, TASKS

ENQUEUE = """
import time
from app.tasks import work
result = work.enqueue("a")
while not result.is_finished:
    time.sleep(0.1)
    result.refresh()
print(result.return_value)
"""


class SavedLogin(unittest.TestCase):
    def test_a_task_runs_on_a_cluster_with_tls_and_access_control(self):
        cluster = self.enterContext(Cluster(1, "--workers", 0, tls=True)).start()
        cluster.ctl("access", "enable")
        folder = cluster.directory
        (folder / "app").mkdir()
        files = {"settings.py": SETTINGS % "login", "app/__init__.py": "", "app/tasks.py": TASKS}
        for name, text in files.items():
            (folder / name).write_text(text)
        variables = f"HOME={folder}", f"PYTHONPATH={ROOT}/proto/python"
        django = (
            "env",
            "-i",
            *variables,
            "DJANGO_SETTINGS_MODULE=settings",
            sys.executable,
            "-Bm",
            "django",
        )
        cluster.run(*django, "migrate")
        cluster.run(*django, "carillon_apply")
        cluster.spawn("worker", *django, "carillon_worker")
        self.assertIn("first version", cluster.run(*django, "shell", "-c", ENQUEUE).stdout)
