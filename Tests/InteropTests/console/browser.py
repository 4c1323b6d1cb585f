"""Debian's Chromium, and a test case that uses the console as a person does."""

import atexit
import functools
import os
import re
import shutil
import unittest
from pathlib import Path

from axe_playwright_python.sync_playwright import Axe
from datacenter import Datacenter
from nodes import ROOT
from playwright.sync_api import expect, sync_playwright

SCREENSHOTS = Path(os.environ.get("CARILLON_SCREENSHOTS", ROOT / ".build/screenshots"))
WIDE, PHONE = {"width": 1280, "height": 800}, {"width": 390, "height": 844}
# Names that lead to loopback: one as after DNS rebinding, and the proxy's. No other name resolves.
FOREIGN_HOST, PROXY_HOST = "rebound.test", "ops.test"
PATIENCE = 20_000
AXE_TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]
# A form's script comes after the page has loaded, and a test types sooner than anybody could.
FORM_SCRIPT_HAS_RUN = """async () => {
  if (!document.querySelector("[data-form]")) return;
  for (let tries = 0; tries < 2000; tries += 1) {
    const script = performance.getEntriesByType("resource").find((r) => r.name.includes("forms.js"));
    if (script) return void (await import(script.name));
    await new Promise((wake) => setTimeout(wake, 10));
  }
  throw new Error("the page did not load forms.js");
}"""
expect.set_options(timeout=PATIENCE)


@functools.cache
def chromium():
    playwright = sync_playwright().start()
    atexit.register(playwright.stop)
    names = "".join(f"MAP {host} 127.0.0.1, " for host in (FOREIGN_HOST, PROXY_HOST))
    names += "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"
    browser = playwright.chromium.launch(
        # The full browser spends more time on each profile's invisible window than on our pages.
        executable_path=shutil.which("chromium-headless-shell"),
        args=["--no-sandbox", "--no-proxy-server", f"--host-resolver-rules={names}"],
    )
    atexit.register(browser.close)
    return browser


def violations(page):
    """What axe finds, a line for each rule."""
    if not page.evaluate("() => 'axe' in window"):
        page.evaluate(Axe().axe_script)
    # To preload styles, axe would fetch them in a way that the page's policy refuses.
    options = {"runOnly": AXE_TAGS, "resultTypes": ["violations"], "preload": False}
    found = page.evaluate("async (options) => (await axe.run(options)).violations", options)
    return [
        f"{rule['id']} ({len(rule['nodes'])} times): {rule['nodes'][0]['html'][:200]} "
        + " ".join(rule["nodes"][0]["failureSummary"].split())
        for rule in found
    ]


def overflow(page):
    """By how many pixels the page scrolls sideways."""
    return page.evaluate(
        "() => (({scrollWidth: s, clientWidth: c}) => s - c)(document.documentElement)"
    )


def clutter(page):
    """How the page breaks the rule for actions: it has one main action, its heading and each callout
    have at most two others, Delete is in the heading's menu, and a row has at most two buttons."""
    return page.evaluate(
        """() => {
          const buttons = (part, kind = "") =>
            [...part.querySelectorAll(`:is(button, .button)${kind}:not(.menu *, .arrivals, .ticks *)`)]
              .map((button) => button.textContent);
          const bars = "main .heading:has(h1), main .callout";
          const rules = [
            ["main", ".main", 1, "several main actions"],
            [bars, ":not(.main)", 2, "more than two other actions"],
            ["main .heading:has(h1)", ".destructive", 0, "a destructive action outside the menu"],
            ["main tbody tr", "", 2, "more than two buttons in a row"],
          ];
          return rules.flatMap(([parts, kind, limit, fault]) =>
            [...document.querySelectorAll(parts)]
              .map((part) => buttons(part, kind))
              .filter((found) => found.length > limit)
              .map((found) => `${fault}: ${found.join(", ")}`));
        }"""
    )


def count_lines(page):
    return page.evaluate(
        "() => document.getElementById('lines').getElementsByTagName('time').length"
    )


def photograph(page, name):
    # Hiding the caret takes a style that the page's policy refuses.
    page.screenshot(path=SCREENSHOTS / f"{name}.png", full_page=True, caret="initial")


class ConsoleTest(unittest.TestCase):
    """A cluster for the class and a fresh browser profile for each test. A test fails if the
    browser's console says anything that it did not `tolerate`."""

    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.site = cls.enterClassContext(Datacenter())

    def setUp(self):
        self.said, self.tolerated = [], []
        self.addCleanup(self.assert_silence)
        self.page = self.profile().new_page()

    def _callTestMethod(self, method):
        try:
            method()
        except Exception:
            photograph(self.page, f"failed-{self.id()}")
            raise

    def profile(self, **options):
        defaults = {"viewport": WIDE, "timezone_id": "Europe/Berlin", "locale": "en-GB"}
        context = chromium().new_context(**defaults | options)
        self.addCleanup(context.close)
        context.set_default_timeout(PATIENCE)
        context.on("console", lambda said: self.said.append(f"{said.text} {said.location['url']}"))
        context.on("weberror", lambda error: self.said.append(f"uncaught: {error.error.stack}"))
        return context

    def tolerate(self, *statuses):
        """Chromium reports each request that is refused (`409`) or fails (`ERR_`)."""
        self.tolerated += [f"Failed to load resource: .*(status of |net::){s}" for s in statuses]

    def assert_silence(self):
        said, self.said = self.said, []
        # Chromium takes the forms of secrets for logins.
        said = [
            one
            for one in said
            if not re.match(r"\[DOM\] .*username.*/(secrets|jobs|notices)/", one)
        ]
        unwanted = [line for line in said if not any(re.match(p, line) for p in self.tolerated)]
        self.assertEqual(unwanted, [], "the browser's console is not silent")

    @property
    def main(self):
        return self.page.get_by_role("main")

    @property
    def heading(self):
        return self.page.get_by_role("heading", level=1)

    @property
    def last_name(self):
        """The end of the page's path, such as the id of an execution."""
        return self.page.url.partition("?")[0].rpartition("/")[2]

    def settle(self):
        self.page.wait_for_load_state()
        self.page.evaluate(FORM_SCRIPT_HAS_RUN)

    def open(self, path):
        response = self.page.goto(self.site.url + path)
        self.settle()
        return response

    def control(self, name, within=None):
        """Finds a button or link, even in a closed menu."""
        within = within or self.main
        found = [
            scope.get_by_role(role, name=name, exact=True, include_hidden=scope is not within)
            for scope in (within, within.locator(".menu"))
            for role in ("button", "link")
        ]
        return functools.reduce(lambda one, other: one.or_(other), found)

    def action(self, name, within=None):
        """Finds a button or link, and opens its menu if it is in one."""
        control = self.control(name, within)
        if control.evaluate("(control) => !!control.closest('.menu:not([open])')"):
            control.locator("xpath=ancestor::details[1]/summary").click()
        return control

    def press(self, *names, within=None):
        """Clicks buttons or links, each of which leads to a page. The first one is `within`."""
        for name in names:
            with self.page.expect_navigation():
                self.action(name, within).click()
            self.settle()
            within = None

    def choose(self, setting, value):
        """Sets the time zone or the theme in the header's menu."""
        menu = self.page.locator("#page-menu")
        menu.locator("summary").click()
        menu.get_by_label(setting).select_option(label=value)
        menu.locator("summary").click()

    def press_twice(self, name):
        """Sends a form, and then the same again. Returns where the second answer led."""
        with self.page.expect_request(lambda request: request.is_navigation_request()) as sent:
            self.press(name)
        again = """async ([address, fields]) =>
          (await fetch(address, { method: "POST", body: new URLSearchParams(fields) })).url"""
        return self.page.evaluate(again, [sent.value.url, sent.value.post_data])

    def field(self, label):
        return self.main.get_by_label(re.compile(rf"^\s*{re.escape(label)}( required)?$"))

    def fill(self, values):
        for label, value in values.items():
            self.field(label).fill(value)

    def unfold(self, title):
        summary = self.main.locator("summary", has_text=title)
        outer = summary.locator("xpath=../parent::details[not(@open)]/summary")
        if outer.count():
            outer.click()
        summary.click()

    def row(self, text, table=""):
        return self.main.locator(f"{table} tbody tr").filter(has_text=text)

    def sees(self, *texts, within=None):
        for text in texts:
            expect(within or self.main).to_contain_text(text, use_inner_text=True)

    def is_told(self, text):
        expect(self.page.locator("#notice")).to_contain_text(text)

    def is_refused(self, *texts):
        self.sees(*texts, within=self.main.get_by_role("alert"))

    def download(self, within=None):
        with self.page.expect_download() as download:
            self.action("Download", within).click()
        return download.value.path().read_bytes()
