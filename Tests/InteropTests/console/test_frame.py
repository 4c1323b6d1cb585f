"""What all pages share: holding still, the header, menus and ticks."""

import datetime
import re

from browser import PHONE, WIDE, ConsoleTest, photograph, violations
from estate_case import EstateTest
from playwright.sync_api import expect


class Holding(ConsoleTest):
    def setUp(self):
        super().setUp()
        # The status line may still show the previous test's freeze, whose end would move the page.
        self.open("/queues")
        expect(self.page.get_by_role("banner")).not_to_contain_text("frozen")

    def paused_queue(self, name):
        self.site.job(name, queue=name)
        self.site.post(f"/queues/{name}:pause")

    def resume_button(self, prefix):
        """That of the queue PREFIX-b, above which PREFIX-a would come."""
        self.paused_queue(f"{prefix}-b")
        self.open(f"/queues?filter={prefix}")
        return self.control("Resume…", self.row(f"{prefix}-b"))

    def is_held(self, why):
        expect(self.page.locator("#held")).to_be_visible()
        self.sees(why, within=self.page.locator("#held"))

    def test_a_click_hits_the_row_that_was_pointed_at(self):
        self.resume_button("mouse").hover()
        self.paused_queue("mouse-a")
        self.is_held("while you hover")
        self.assertEqual(violations(self.page), [])
        self.page.mouse.down()
        self.page.mouse.up()
        self.sees("Resume queue mouse-b")

    def test_growth_above_waits_until_the_pointer_leaves(self):
        button = self.resume_button("above")
        button.hover()
        place = button.bounding_box()
        self.site.ctl("freeze", "--note", "a power test")
        self.addCleanup(self.site.ctl, "unfreeze")
        self.is_held("Everything is frozen")
        self.assertEqual(button.bounding_box(), place)
        self.page.mouse.move(0, 0)
        self.sees("a power test", within=self.page.get_by_role("banner"))
        expect(self.page.locator("#held")).to_be_hidden()

    def test_the_focus_holds_only_what_would_move_it(self):
        button = self.resume_button("keys")
        button.focus()
        self.paused_queue("keys-c")
        self.sees("keys-c")
        self.site.post("/queues/keys-b:resume")
        self.is_held("while an item has focus")
        expect(button).to_be_focused()

    def test_a_touch_screen_holds_the_buttons_in_view(self):
        self.page = self.profile(viewport=PHONE, has_touch=True, is_mobile=True).new_page()
        expect(self.resume_button("touch")).to_be_in_viewport()
        self.paused_queue("touch-a")
        self.is_held("to keep buttons in place")
        expect(self.row("touch-a")).to_have_count(0)
        self.control("Update", self.page.locator("#held")).tap()
        self.sees("touch-a")

    def test_ticks_stay_with_their_rows(self):
        self.site.job("ticked", queue="unserved")
        first, _, last = ids = [self.site.enqueue("ticked") for _ in range(3)]
        self.open('/executions?filter=job="ticked"')
        self.field(f"Select {first}").check()
        self.field(f"Select {last}").click(modifiers=["Shift"])
        new = self.site.enqueue("ticked")
        self.control("1 new").click()
        expect(self.field(f"Select {new}")).not_to_be_checked()
        for execution in ids:
            expect(self.field(f"Select {execution}")).to_be_checked()
        self.sees("3 selected")
        self.field("Select all rows").check()
        self.sees("4 selected")

    def test_a_column_comes_with_its_first_value(self):
        self.site.job("quiet", queue="quiet")
        self.open("/queues?filter=quiet")
        title = self.main.get_by_role("columnheader", name="Waiting reasons")
        expect(title).to_have_count(0)
        self.site.post("/queues/quiet:pause")
        expect(title).to_be_visible()

    def test_the_zone_is_named_and_remembered(self):
        day = datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days=3)
        self.site.ctl("freeze", "--until", f"{day}T12:00:07Z")
        self.addCleanup(self.site.ctl, "unfreeze")
        self.page = self.profile(timezone_id="Asia/Tokyo").new_page()
        self.open("/freezes")
        switch, end = self.page.locator("#page-zone"), self.row("Active").locator("time").last
        expect(switch).to_have_value("Asia/Tokyo")
        expect(end).to_have_text(re.compile(" 21:00$"))
        zones = self.page.evaluate("Intl.supportedValuesOf('timeZone')")
        self.assertLessEqual({*zones, "UTC"}, set(switch.locator("option").all_text_contents()))
        self.choose("Time zone", "America/Lima")
        expect(end).to_have_text(re.compile(" 07:00$"))
        self.page.reload()
        expect(switch).to_have_value("America/Lima")
        expect(end).to_have_text(re.compile(" 07:00$"))


class Menus(ConsoleTest):
    def open_queue(self, name):
        self.site.job(name, queue=name)
        self.page.goto(f"{self.site.url}/queues/{name}")
        return self.main.locator(".menu summary"), self.control("Purge…")

    def test_a_menu_follows_the_keyboard_and_survives_a_refresh(self):
        button, purge = self.open_queue("keys")
        button.focus()
        self.page.keyboard.press("ArrowUp")
        expect(purge).to_be_focused()
        self.site.api.ok("PUT", "/queues/keys?updateMask=depthLimit", {"depthLimit": 4321})
        self.sees("4,321")
        expect(purge).to_be_focused()
        self.page.keyboard.press("Escape")
        expect(purge).to_be_hidden()
        expect(button).to_be_focused()
        for leave in self.heading.click, self.control("Edit…").focus:
            button.click()
            expect(purge).to_be_visible()
            leave()
            expect(purge).to_be_hidden()

    def test_a_menu_fits_the_screen_without_scripts(self):
        self.page = self.profile(java_script_enabled=False).new_page()
        button, purge = self.open_queue("plain")
        button.click()
        for name, size in ("wide", WIDE), ("phone", PHONE):
            self.page.set_viewport_size(size)
            expect(purge).to_be_in_viewport(ratio=1)
            photograph(self.page, f"menu-{name}")
        purge.click()
        expect(self.heading).to_contain_text("Purge")

    def test_the_header_leads_to_the_preferences(self):
        self.open("/queues")
        theme = self.page.locator("#page-theme")
        expect(theme).to_be_hidden()
        preferences = self.action("Shortcuts and preferences", self.page.get_by_role("banner"))
        photograph(self.page, "header-menu")
        preferences.click()
        expect(self.page.get_by_label("Disable keyboard shortcuts")).to_be_focused()
        expect(theme).to_be_hidden()


class Frame(EstateTest):
    def test_the_module_is_remembered_and_leaves_other_pages_alone(self):
        def refreshed(page):
            text = page.evaluate(
                "fetch(location, {headers: {'Carillon-Refresh': '1'}}).then((r) => r.text())"
            )
            return set(re.findall(r'<tr data-key="([^"]+)"', text))

        jobs = self.site.get("/jobs", filter='module = "billing"', pageSize=200)["jobs"]
        billing = {job["name"] for job in jobs}
        other = self.profile().new_page()
        other.goto(self.site.url + "/jobs")
        self.open("/jobs")
        switch = self.page.locator("#module-switch")
        switch.locator("summary").click()
        # The open menu covers parts of the links below it.
        self.assertEqual([v for v in violations(self.page) if "target-size" not in v], [])
        self.press("billing", within=switch)
        own = refreshed(self.page)
        self.assertTrue(own and own <= billing, own)
        self.assertTrue(refreshed(other) - billing)
        self.open("/schedules")
        self.sees("Module: billing", within=switch)

    def test_a_narrowed_operator_meets_no_dead_end(self):
        job = self.site.get("/jobs", filter='module = "billing"')["jobs"][0]["name"]
        execution = self.site.executions('module = "billing"')[0]["id"]
        self.become("operator")
        for path in "/", f"/jobs/{job}", f"/executions/{execution}", "/modules/billing", "/workers":
            with self.subTest(path):
                self.open(path)
                queues = self.main.locator("[href^='/queues/'], [action^='/queues/']")
                self.assertEqual(queues.count(), 0)
        expect(self.main).not_to_contain_text("…")

    def test_the_navigation_of_a_phone_is_one_row(self):
        self.page.set_viewport_size(PHONE)
        self.open("/cluster")
        links = self.page.get_by_role("navigation", name="Pages").get_by_role("link")
        self.assertEqual(len({link.bounding_box()["y"] for link in links.all()}), 1)
        expect(links.last).to_be_in_viewport(ratio=1)

    def test_the_header_of_a_phone_is_compact(self):
        self.page.set_viewport_size(PHONE)
        self.open("/jobs")
        header = self.page.get_by_role("banner")
        self.assertLess(header.bounding_box()["height"], 100)
        search = header.get_by_role("searchbox")
        search.click()
        self.assertGreater(search.bounding_box()["width"], PHONE["width"] / 2)
        expect(self.control("Sign out", header)).to_be_hidden()
        for control in self.action("Sign out", header), header.locator("#page-theme"):
            expect(control).to_be_in_viewport(ratio=1)
        photograph(self.page, "header-menu-phone")
        self.assertEqual(violations(self.page), [])

    def test_the_theme_overrides_the_system_and_is_remembered(self):
        def is_dark():
            colour = self.page.evaluate("() => getComputedStyle(document.body).backgroundColor")
            return int(re.search(r"\d+", colour)[0]) < 128

        self.open("/cluster")
        for theme, system, expected in [
            ("Dark", "light", True),
            ("Light", "dark", False),
            ("System", "dark", True),
            ("System", "light", False),
        ]:
            with self.subTest(theme=theme, system=system):
                self.page.emulate_media(color_scheme=system)
                self.choose("Theme", theme)
                self.assertEqual(is_dark(), expected)
                self.page.reload()
                self.assertEqual(is_dark(), expected)

    def test_a_single_node_is_not_shown_as_safe(self):
        self.open("/")
        health = self.page.locator("#strip .health")
        expect(health.locator(".badge.warning")).to_have_text("No redundancy")
        expect(health.locator(".badge.done")).to_have_count(0)
