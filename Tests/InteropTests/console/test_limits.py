"""The pages of pools, and the limits in the forms of queues."""

from browser import ConsoleTest


class Limits(ConsoleTest):
    def test_the_life_of_a_pool(self):
        self.open("/pools")
        self.press("New pool…")
        self.fill({"Name": "tapes", "Units": "2"})
        self.press("Create", "Edit…")
        self.fill({"Units": "3"})
        self.press("Save")
        self.assertIn("0 of 3", self.page.inner_text("main"))
        self.press("Delete…", "Delete")
        self.assertFalse(self.site.has("/pools/tapes"))

    def test_another_rate_of_a_queue_keeps_its_burst(self):
        self.open("/queues/mail/pause")
        self.press("Pause", "Edit…")
        self.fill({"Rate": "10/s", "Burst": "5"})
        self.press("Save", "Edit…")
        self.fill({"Rate": "100/5m"})
        self.press("Save")
        self.assertIn("100/5m, burst 5", self.page.inner_text("main"))
