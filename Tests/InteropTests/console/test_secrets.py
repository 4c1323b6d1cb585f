"""The pages of secrets."""

from browser import ConsoleTest


class Secrets(ConsoleTest):
    def test_the_life_of_a_secret(self):
        self.open("/cluster/secrets")
        self.press("New secret…")
        self.fill({"Name": "db/password", "Value": "s3cr3t7", "Allowed modules": "billing"})
        self.press("Create", "Update value…")
        self.fill({"Value": "hunter3"})
        self.press("Save", "Edit…")
        self.assertNotIn("hunter", self.page.content())
        self.field("Available to jobs").uncheck()
        self.press("Save")
        self.assertIn("hooks of billing", self.page.inner_text("main"))
        self.press("Delete…", "Delete", "Rotate key…", "Rotate")
        self.is_told("encrypted with the newest key")
        self.assertFalse(self.site.has("/secrets/db/password"))
