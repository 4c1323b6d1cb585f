"""The pages of secrets."""

from browser import ConsoleTest


class Secrets(ConsoleTest):
    def test_the_life_of_a_secret(self):
        self.open("/cluster/secrets")
        self.press("New secret…")
        self.fill({"Name": "db/password", "Value": "hunter2", "Modules that may use it": "billing"})
        self.press("Create", "New value…")
        self.fill({"Value": "hunter3"})
        self.press("Save", "Edit…")
        self.assertNotIn("hunter", self.page.content())
        self.field("Jobs get it").uncheck()
        self.press("Save")
        self.assertIn("the hooks of billing", self.page.inner_text("main"))
        self.press("Delete…", "Delete", "Rotate the key…", "Rotate")
        self.is_told("seals all secrets")
        self.assertFalse(self.site.has("/secrets/db/password"))
