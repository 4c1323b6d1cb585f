"""Follows the console's links without a browser, and notes what each page costs."""

import gzip
import html
import re
import time
from collections import Counter, deque
from dataclasses import dataclass
from urllib.parse import parse_qs, urlsplit

from nodes import ROOT

CONSOLE = ROOT / "Sources/4-Runtime/Console"
ROUTES = dict(
    re.findall(r'\(\s*"([^"]*)",\s*\.(\w+)\(', (CONSOLE / "Server/Routes.swift").read_text())
)


def route_of(path):
    return next((r for r in ROUTES if re.fullmatch(r.replace("*", "(?!-(/|$))[^/]+"), path)), None)


@dataclass
class Fetched:
    address: str
    status: int
    text: str
    sent_bytes: int
    milliseconds: float

    @property
    def links(self):
        """Each attribute that has a path, so also those that scripts read."""
        found = re.findall(r'\s(?:href|src|\w*action|data-[\w-]+)="(/[^"#]*)', self.text)
        return [html.unescape(link) for link in found]

    @property
    def targets(self):
        """Where one can go from here. The buttons for ticked rows lead nowhere without rows."""
        return [link for link in self.links if f'formaction="{link}"' not in self.text]


class Walk:
    def __init__(self, connection, cookie, base=""):
        self.connection, self.base = connection, base
        self.headers = {"Cookie": cookie, "Accept-Encoding": "gzip"}

    def fetch(self, address):
        start = time.monotonic()
        self.connection.request("GET", address, headers=self.headers)
        response = self.connection.getresponse()
        sent = response.read()
        milliseconds = (time.monotonic() - start) * 1000
        body = gzip.decompress(sent) if response.headers["Content-Encoding"] else sent
        return Fetched(address, response.status, body.decode(), len(sent), milliseconds)

    def pages(self, *starts, each=1):
        """`starts`, and `each` of the pages and forms with the same route and parameter names."""
        waiting = deque(self.base + start for start in starts)
        seen, kinds = set(waiting), Counter()
        while waiting:
            page = self.fetch(waiting.popleft())
            yield page
            for link in page.targets:
                parts = urlsplit(link)
                route = route_of(parts.path.removeprefix(self.base + "/"))
                names = sorted(parse_qs(parts.query))
                # The combinations of a list's parameters are many, and cost no more than each alone.
                own = [(route, name) for name in names or [""]]
                is_new = link not in seen and any(kinds[kind] < each for kind in own)
                if is_new and ROUTES.get(route) in ("page", "form"):
                    seen.add(link)
                    kinds.update(own)
                    waiting.append(link)

    def asset_bytes(self):
        """Of the styles, the icon and all scripts, which is more than any one page loads."""
        linked = {link for link in self.fetch(self.base + "/").links if "/-/assets/" in link}
        folder = min(linked).rpartition("/")[0]
        scripts = {f"{folder}/{path.name}" for path in CONSOLE.glob("Assets/*.js")}
        files = [self.fetch(address) for address in linked | scripts]
        missing = [file.address for file in files if file.status != 200]
        assert not missing, missing
        return sum(file.sent_bytes for file in files)
