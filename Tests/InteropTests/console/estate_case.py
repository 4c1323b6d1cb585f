"""Tests against the estate of tools/estate, which a run makes once."""

import atexit
import functools
import http.client
import json
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from urllib.parse import urlsplit

from browser import ConsoleTest
from datacenter import Site
from nodes import BIN, CONSOLE_OFFSET, ROOT, free_port
from rest_api import API
from samples import SAMPLE
from walk import Walk

# What a page of the estate may cost, with an empty cache.
MAX_KIBIBYTES, MAX_MILLISECONDS = 100, 500
# The overview, and large pages that no link leads to.
STARTS = ["/", "/search?q=report", "/executions?filter=quota", "/jobs/refund-sync", "/freezes"]


class Estate(Site):
    def __init__(self, directory):
        facts = json.loads((Path(directory) / "estate.json").read_text())
        self.url, self.tokens, self.modules = facts["url"], facts["tokens"], facts["modules"]
        self.failing, self.recovered = facts["failing"], facts["recovered"]
        self.stuck, self.disabled = facts["stuck"], facts["disabled"]
        bearer = {"Authorization": f"Bearer {self.tokens['admin']}"}
        self.api = API(urlsplit(self.url).port, headers=bearer)

    def walk(self, role):
        connection = http.client.HTTPConnection("127.0.0.1", self.api.port, timeout=60)
        return Walk(connection, f"__Host-carillon={self.tokens[role]}")

    def sign_in(self, context, role):
        cookie = {"name": "__Host-carillon", "value": self.tokens[role], "secure": True}
        context.add_cookies([cookie | {"domain": "127.0.0.1", "path": "/", "httpOnly": True}])


@functools.cache
def shared_estate():
    """CARILLON_ESTATE names the directory of one that is being served already."""
    if directory := os.environ.get("CARILLON_ESTATE"):
        return Estate(directory)
    directory = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, directory)
    port = free_port((0, CONSOLE_OFFSET))
    command = [ROOT / "tools/estate", "--dir", directory, "--bin", BIN, "--port", str(port)]
    if SAMPLE is not None:
        command.append("--thin")
    process = subprocess.Popen(command, stdout=subprocess.PIPE)
    atexit.register(process.communicate)
    atexit.register(process.terminate)
    assert process.stdout.readline(), "tools/estate has failed"
    return Estate(directory)


class EstateTest(ConsoleTest):
    """Signed in as the admin. The estate is shared, so a test undoes what it changes."""

    @classmethod
    def setUpClass(cls):
        cls.site = shared_estate()

    def profile(self, **options):
        context = super().profile(**options)
        self.site.sign_in(context, "admin")
        return context

    def become(self, role):
        self.site.sign_in(self.page.context, role)
