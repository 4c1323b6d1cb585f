"""A private server of Debian's PostgreSQL, which listens only on a Unix socket in its own directory."""

import atexit
import functools
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

import psycopg
from library_case import run
from nodes import eventually


class Postgres:
    def __init__(self):
        self.programs = max(Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent
        # The path of a socket must be short, and the server's user must be able to reach it.
        self.folder = tempfile.mkdtemp(prefix="carillon-postgres-", dir="/tmp")
        atexit.register(shutil.rmtree, self.folder)
        self.options = {"cwd": self.folder, "env": {}}
        if os.getuid() == 0:  # PostgreSQL refuses to run as root.
            shutil.chown(self.folder, "postgres")
            self.options["user"] = "postgres"
        flags = "--no-sync --auth trust --username test --encoding UTF8 data".split()
        run(self.programs / "initdb", *flags, **self.options)
        for name in [name for name in os.environ if name.startswith("PG")]:
            del os.environ[name]
        os.environ.update(PGHOST=self.folder, PGUSER="test")
        atexit.register(self.stop)
        self.start()

    def start(self):
        flags = "-D", "data", "-F", "-h", "", "-k", self.folder, "--log-min-messages=panic"
        self.process = subprocess.Popen([self.programs / "postgres", *flags], **self.options)
        probe = self.programs / "pg_isready", "-q", "-d", "postgres"
        eventually("PostgreSQL's start", lambda: subprocess.call(probe) == 0, 60)

    def stop(self):
        self.process.send_signal(signal.SIGINT)
        self.process.wait(60)

    def sql(self, statement, database="postgres"):
        """Returns the first value of the result, if there is one."""
        with psycopg.connect(dbname=database, autocommit=True) as connection:
            cursor = connection.execute(statement)
            return cursor.fetchone()[0] if cursor.description else None


server = functools.cache(Postgres)
