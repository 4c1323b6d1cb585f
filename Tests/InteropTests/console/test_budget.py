"""What the estate has, and the size of its pages. figures.py judges their times."""

import unittest
from urllib.parse import urlsplit

from estate_case import MAX_KIBIBYTES, STARTS, shared_estate
from walk import ROUTES, route_of


class Budget(unittest.TestCase):
    maxDiff = None

    def walk(self, role):
        walk = shared_estate().walk(role)
        self.addCleanup(walk.connection.close)
        return walk

    def test_the_estate_is_as_described(self):
        site = shared_estate()
        self.assertEqual((site.get("/jobs:summarize")["total"], len(site.failing)), ("500", 40))
        for kind in "failing", "stuck", "disabled":
            jobs = site.get("/jobs:summarize", only=kind.upper(), pageSize=100)["jobs"]
            self.assertEqual([job["name"] for job in jobs], getattr(site, kind), kind)
        self.assertGreaterEqual(len(site.get("/jobs:days")["days"]), 30)

    def test_each_page_is_small(self):
        walk = self.walk("admin")
        assets, pages = walk.asset_bytes(), list(walk.pages(*STARTS, "/self-service"))
        sizes = {page.address: (assets + page.sent_bytes) / 1024 for page in pages}
        print(f"\n{len(pages)} pages of at most {max(sizes.values()):.0f} KiB; the slowest:")
        for page in sorted(pages, key=lambda page: -page.milliseconds)[:8]:
            print(f"{page.milliseconds:6.0f} ms {sizes[page.address]:4.0f} KiB {page.address}")
        self.assertEqual({a: size for a, size in sizes.items() if size > MAX_KIBIBYTES}, {})
        self.assertEqual([(p.status, p.address) for p in pages if p.status >= 400], [])
        visited = {route_of(urlsplit(address).path[1:]) for address in sizes}
        self.assertEqual({r for r, kind in ROUTES.items() if kind == "page"} - visited, set())

    def test_no_link_leads_a_narrowed_operator_to_a_refusal(self):
        pages = list(self.walk("operator").pages("/"))
        self.assertGreater(len(pages), 20)
        self.assertEqual([(p.status, p.address) for p in pages if p.status >= 400], [])
