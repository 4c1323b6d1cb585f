"""A browser without JavaScript, which is fast enough to submit hundreds of forms."""

import html
import http.client
import re
from html.parser import HTMLParser
from urllib.parse import unquote, urlencode


class Form(HTMLParser):
    """The page at `path`, with the values that a browser would send for its form."""

    def __init__(self, port, path, body=None, cookie=""):
        super().__init__()
        self.port, self.cookie = port, cookie
        self.fields, self.action, self.control = {}, None, None
        headers = {"Sec-Fetch-Site": "same-origin", "Origin": f"http://127.0.0.1:{port}"}
        headers |= {"Cookie": cookie, "Content-Type": "application/x-www-form-urlencoded"}
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
        connection.request("GET" if body is None else "POST", path, body, headers)
        response = connection.getresponse()
        self.status, self.html = response.status, response.read().decode()
        connection.close()
        self.location = response.headers["Location"]
        self.notice = unquote(response.headers["Set-Cookie"] or "")
        main = "".join(re.findall(r"<main.*</main>", self.html, re.S))
        self.feed(main)
        self.text = html.unescape(re.sub(r"<textarea.*?</textarea>|<[^>]*>", "", main, flags=re.S))

    def handle_starttag(self, tag, attributes):
        given = dict(attributes)
        if tag == "form" and "data-form" in given:
            self.action = given["action"]
        is_sent = given.get("type") != "checkbox" or "checked" in given
        if tag == "input" and "name" in given and is_sent:
            self.fields[given["name"]] = given.get("value") or ""
        if tag in ("textarea", "select"):
            self.control = (tag, given["name"])
        if tag == "option" and self.control:
            if "selected" in given or self.control[1] not in self.fields:
                self.fields[self.control[1]] = given.get("value") or ""

    def handle_data(self, data):
        if self.control and self.control[0] == "textarea":
            self.fields[self.control[1]] = data.removeprefix("\n")

    def handle_endtag(self, tag):
        if tag in ("textarea", "select"):
            self.control = None

    def submit(self, **changes):
        """Like a browser, this sends each line break as CR LF."""
        sent = {k: re.sub(r"\r?\n", "\r\n", v) for k, v in (self.fields | changes).items()}
        return Form(self.port, self.action, urlencode(sent), self.cookie)

    def replace(self, old, new, **changes):
        """Submits the YAML editor with a part of its text replaced."""
        assert old in self.fields["yaml"], self.fields["yaml"]
        return self.submit(yaml=self.fields["yaml"].replace(old, new), **changes)

    @property
    def wrong_line(self):
        found = re.search(r'id="line-(\d+)" class="failed"', self.html)
        return found and int(found[1])
